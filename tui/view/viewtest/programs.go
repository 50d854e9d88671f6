package viewtest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Random is a reproducible source of random numbers.
type Random struct {
	Seed  uint64
	drawn uint64
}

// IntN returns a number in [0, n).
func (r *Random) IntN(n int) int {
	r.drawn++
	return int(clock.Rand(r.Seed, clock.ForFuzz, 0, 0, r.drawn) % uint64(n))
}

// Program is an external client that follows a standard recipe for a lock or an election.
type Program struct {
	Client int
	Name   string
	Lock   string // name of the lock or election
	Format string // of its key, with the lock's name and the lease ID as arguments
	Value  string
	Lease  int64 // its latest lease, or 0
	Lost   bool  // whether that lease has expired
}

// The key formats of the recipes.
const (
	HexQueue     = "%s/%x" // etcdctl and clientv3
	DecimalQueue = "%s/%d" // the npm package etcd3
	SingleKey    = "%[1]s" // Patroni
)

// Key returns the program's key in the lock or election.
func (p *Program) Key() string { return fmt.Sprintf(p.Format, p.Lock, p.Lease) }

// Send sends a request of the program to a member.
func (r *Run) Send(p *Program, via raft.ID, m proto.Message) {
	r.t.Helper()
	by := api.Caller{Via: via, Client: p.Client, Program: p.Name, RPC: api.RPC{ID: r.MaxCallID() + 1}, RequireLeader: true}
	c, err := command.FromExternal(by, m)
	if err == nil {
		err = r.Do(c)
	}
	if err != nil {
		r.t.Fatal(err)
	}
}

// Campaign makes the program get a new lease and try to create its key.
func (r *Run) Campaign(p *Program, via raft.ID, ttl int64) {
	r.t.Helper()
	p.Lease, p.Lost = 1000+int64(r.Pos()), false
	r.Send(p, via, &pb.LeaseGrantRequest{ID: p.Lease, TTL: ttl})
	r.Script("run 150ms")
	put := &pb.PutRequest{Key: []byte(p.Key()), Value: []byte(p.Value), Lease: p.Lease}
	r.Send(p, via, &pb.TxnRequest{
		Compare: []*pb.Compare{{Key: put.Key, Target: pb.Compare_CREATE}},
		Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: put}}},
	})
	r.Script("run 150ms")
}

// RunPrograms is like RunRandom for runs in which up to nine external programs compete for locks and elections, renew
// or neglect their leases, and are rejected. The programs are passed to check in order of client number.
func RunPrograms(t *testing.T, runs int, check func(t *testing.T, in *view.Input, programs []*Program, w, h int)) {
	t.Helper()
	recipes := []Program{
		{Lock: "job", Format: HexQueue},
		{Lock: "选举/a", Format: DecimalQueue, Value: "\x1b[2J"},
		{Lock: "/db/lead", Format: SingleKey, Value: "pg"},
	}
	for seed := range uint64(runs) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			random, programs := &Random{Seed: seed}, []*Program(nil)
			for i := range 9 - int(seed%3)*3 {
				p := recipes[random.IntN(len(recipes))]
				p.Client, p.Name = i+2, fmt.Sprintf("app%c", 'A'+i)
				programs = append(programs, &p)
			}
			r := Start(t, config.Config{Nodes: 3, Seed: seed + 1}, "campaign n1\nrun 1s")
			for range 40 {
				r.act(programs[random.IntN(len(programs))], random)
				in := r.Input()
				in.Lang = i18n.Lang(random.IntN(2))
				if check(t, in, programs, 80+random.IntN(2)*random.IntN(121), 18+random.IntN(38)); t.Failed() {
					t.Fatalf("at event %d", in.Pos)
				}
			}
		})
	}
}

// act takes one random step of a program, or briefly takes the quorum away.
func (r *Run) act(p *Program, random *Random) {
	via := raft.ID(1 + random.IntN(3))
	switch n := random.IntN(12); {
	case p.Lease == 0 || p.Lost && n < 3:
		r.Campaign(p, via, 2+int64(random.IntN(4)))
	case n == 3 && !p.Lost:
		r.Send(p, via, &pb.LeaseRevokeRequest{ID: p.Lease})
		p.Lease = 0
	case n == 4:
		r.Send(p, via, &pb.RangeRequest{Key: []byte("\x1b]0;x\a"), Revision: 1 << 40})
	case n == 5:
		r.Script("crash n2 n3\nrun 1s")
		r.Send(p, 1, &pb.RangeRequest{Key: []byte("k")})
		r.Script("run 50ms\nrestart n2 n3\nrun 2s")
	default:
		r.Send(p, via, &pb.LeaseKeepAliveRequest{ID: p.Lease})
	}
	r.Script("run 300ms")
}

// Standing returns what the leader's state says about a program, without using its record in the client's view: the
// create revision of its key, which is 0 if it has none, and whether that key is the oldest of its lock. It updates
// Lost.
func (p *Program) Standing(in *view.Input) (created int64, first bool) {
	m := in.View.Leader()
	if _, alive := m.Leases.TimeToLive(lease.ID(p.Lease), 0); p.Lease != 0 && !alive {
		p.Lost = true
	}
	own, ok := m.Store.Get(p.Key(), 0)
	if !ok || own.Lease != p.Lease {
		return 0, false
	}
	for _, h := range m.Store.Keys(m.Store.Len()) {
		if kv, ok := m.Store.Get(h.Key, 0); ok && strings.HasPrefix(h.Key, p.Lock) && kv.CreateRevision < own.CreateRevision {
			return own.CreateRevision, false
		}
	}
	return own.CreateRevision, true
}

var countdown = regexp.MustCompile(`(\d+)\.\d/(\d+) s`)

// CheckPrograms reads the programs panel at the top of f and compares it with the leader's leases and keys.
func CheckPrograms(t *testing.T, f *frame.Frame, in *view.Input, programs []*Program) {
	t.Helper()
	rows := strings.Split(f.Plain(), "\n")
	if end := slices.IndexFunc(rows[1:], func(row string) bool { return strings.HasPrefix(row, "╭") }); end >= 0 {
		rows = rows[:1+end] // the next panel
	}
	shown, lost, lostShown := 0, 0, 0
	for _, p := range programs {
		created, first := p.Standing(in)
		if p.Lost {
			lost++
		}
		for _, row := range rows[1:min(len(rows), 1+(f.Bounds().H+2)/6)] {
			if !strings.HasPrefix(strings.TrimLeft(row, "│ "), p.Name+" ") {
				continue
			}
			shown++
			isLost := strings.Contains(row, "lost lease") || strings.Contains(row, "失去 Lease")
			if isLost {
				lostShown++
			}
			stale := strings.Contains(row, "✕ lost "+p.Lock) || strings.Contains(row, "✕ 失去 "+p.Lock)
			if strings.Contains(row, "★") && !first || strings.Contains(row, "↑") && (created == 0 || first) ||
				first && !strings.Contains(row, "★") && !strings.Contains(row, "✕") || p.Lost && !isLost || stale && !isLost {
				t.Errorf("%q shows %+v with create revision %d, first: %v", row, p, created, first)
			}
			checkCountdown(t, row, in, p)
		}
	}
	if lostShown < min(lost, (f.Bounds().H+2)/6) {
		t.Errorf("%d programs have lost their leases:\n%s", lost, f.Trimmed())
	}
	hidden := len(in.Programs()) - shown
	if shown > 0 && hidden > 0 && !strings.Contains(rows[0], " +"+strconv.Itoa(hidden)+" ") {
		t.Errorf("%d programs are not counted:\n%s", hidden, f.Trimmed())
	}
}

func checkCountdown(t *testing.T, row string, in *view.Input, p *Program) {
	t.Helper()
	m := in.View.Leader()
	want, alive := m.Leases.TimeToLive(lease.ID(p.Lease), lease.Time(m.Clock.At(in.Now)))
	got := countdown.FindStringSubmatch(row)
	if got == nil && alive && !strings.Contains(row, "✕") ||
		got != nil && (got[1] != fmt.Sprint(want.Remaining) || got[2] != fmt.Sprint(want.TTL)) {
		t.Errorf("%q shows the lease %+v", row, want)
	}
}
