package cluster

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// fullRunEvents is the length of a run at full effort.
const fullRunEvents = 480

// TestCrashAtEveryEvent runs short random workloads of KV, lease, auth, maintenance and membership requests. At each
// event it crashes all members of a clone, once with kill -9 and once with a power loss. Every member must then
// restart, converge to the same state, and have every acknowledged write. After every fourth crash it also checks
// linearizability, and occasionally it restores a saved snapshot.
func TestCrashAtEveryEvent(t *testing.T) {
	const shards = 4
	runs, events := effort.Pick(8, 200, 200), effort.Pick(20, 40, fullRunEvents)
	var seen [shards]map[string]int
	for shard := range shards {
		seen[shard] = map[string]int{}
		t.Run(fmt.Sprint(shard), func(t *testing.T) {
			t.Parallel()
			for seed := shard; seed < runs; seed += shards {
				r := newCrashRun(t, effort.Seed()+uint64(seed), nil)
				if events < fullRunEvents {
					for range r.intn(300) { // skip ahead so that the crashes interrupt work in progress
						r.step()
					}
				}
				for range events {
					r.step()
					r.countActivities(seen[shard])
					for _, kind := range []opcode.Code{opcode.Crash, opcode.Poweroff} {
						if err := r.crash(kind); err != nil {
							t.Fatalf("seed %d, event %d, %v: %v", effort.Seed()+uint64(seed), r.c.events, kind, err)
						}
					}
				}
			}
		})
	}
	t.Cleanup(func() {
		for _, what := range []string{
			"batch commit", "compaction", "defragmentation", "snapshot", "fsync", "lease", "snapshot transfer",
			"member to be started", "learner", "linearizability check", "restored database",
		} {
			n := 0
			for _, m := range seen {
				n += m[what]
			}
			if n == 0 && !effort.Quick() {
				t.Errorf("the runs never covered: %s", what)
			}
		}
	})
}

// countActivities counts the activities that a crash at this point would interrupt.
func (r *crashRun) countActivities(seen map[string]int) {
	seen["linearizability check"] += r.checked
	seen["restored database"] += r.restored
	r.checked, r.restored = 0, 0
	r.c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		if it.Value.Response != nil && it.Value.Response.Backup != nil {
			seen["snapshot transfer"]++
		}
	})
	for _, m := range r.c.members {
		if !m.Up() {
			if r.c.awaitsFirstStart(m) {
				seen["member to be started"]++
			}
			continue
		}
		v, self := m.View(), m.Member(m.ID())
		for what, is := range map[string]bool{
			"batch commit": v.BackendBusy, "compaction": m.Store().Compacting(), "defragmentation": v.Defrag.Total > 0,
			"snapshot": v.PendingSnapshot > 0, "fsync": v.Disk.Syncing, "lease": v.Leases.Len > 0,
			"learner": self != nil && self.IsLearner, "removal": len(v.Removed) > 0,
		} {
			if is {
				seen[what]++
			}
		}
	}
}

// TestCrashRunDetectsLostWrites checks that the crash test finds lost writes when members acknowledge before fsync.
func TestCrashRunDetectsLostWrites(t *testing.T) {
	r := newCrashRun(t, 4, []string{"apply-after-fsync", "ack-after-fsync", "own-ack-after-fsync"})
	for range 2000 {
		r.step()
		if err := r.crash(opcode.Poweroff); err != nil {
			t.Log(err)
			return
		}
	}
	t.Error("no lost write was detected, although writes were acknowledged before fsync")
}

// TestCrashRunDetectsAnomalies checks that the crash test finds a read of a value that was never written, and a restore
// with the wrong keys.
func TestCrashRunDetectsAnomalies(t *testing.T) {
	r := newCrashRun(t, 5, nil)
	for r.saved == nil || r.c.leader() == raft.None {
		r.step()
	}
	if err := errors.Join(r.checkLinearizable(r.c), r.restore()); err != nil {
		t.Fatal(err)
	}
	r.seen.add(&api.Op{
		Request: api.Request{Body: &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("k1")}}}, State: api.OpDone,
		KVs: []mvcc.KeyValue{{Value: []byte("of nobody")}},
	})
	if err := r.checkLinearizable(r.c); err == nil {
		t.Error("a read of a value that was never written passed as linearizable")
	}
	r.saved.keys += "one more"
	if err := r.restore(); err == nil {
		t.Error("a missing key was not detected")
	}
}

// crashRun is one seeded run of the crash test.
type crashRun struct {
	t         *testing.T
	c         *Cluster
	seed      uint64
	randCalls uint64
	busy      int // number of pending requests
	n         int // number of requests so far
	acks      []ack
	seen      histories
	saved     *savedDB // latest snapshot that a client received

	crashes           int // number of crashes so far
	checked, restored int
}

// ack is an acknowledged write.
type ack struct {
	rev        int64
	key, value string
}

func newCrashRun(t *testing.T, seed uint64, off []string) *crashRun {
	flags := frequentSnapshots
	flags.CompactionBatchLimit, flags.InitialCorruptCheck = 3, seed%5 == 0
	r := &crashRun{t: t, seed: seed}
	r.c = start(t, config.Config{
		Seed: seed, Nodes: []int{1, 3, 3, 2}[seed%4], Profile: config.ProfileNames()[seed/4%2], Flags: flags, Off: off,
	})
	var e event.Event
	for r.c.leader() == raft.None {
		r.c.Step(&e)
	}
	return r
}

func (r *crashRun) intn(n int) int {
	r.randCalls++
	return int(clock.Rand(r.seed, 77, 0, 0, r.randCalls) % uint64(n))
}

// step executes one event: sometimes a new request if few are pending, and otherwise the next scheduled event.
func (r *crashRun) step() {
	r.t.Helper()
	var e event.Event
	if r.intn(8) == 0 {
		r.startNew(r.c)
	}
	if r.busy < 2 && r.intn(6) == 0 && r.c.leader() != raft.None {
		if err := r.c.Do(r.request(), &e); err == nil {
			r.busy++
			return
		}
	}
	if !r.c.Step(&e) {
		r.t.Fatalf("seed %d: no more events are scheduled", r.seed)
	}
	if e.Kind != event.ClientResponse && e.Kind != event.ClientTimeout {
		return
	}
	r.busy--
	if o, _ := r.c.clients.Op(e.Op); o != nil {
		r.seen.add(o)
		if o.State == api.OpDone {
			r.recordAck(o)
		}
	}
}

func (r *crashRun) recordAck(o *api.Op) {
	switch b := o.Body.(type) {
	case *api.Put:
		r.acks = append(r.acks, ack{o.Rev, string(b.Key), string(b.Value)})
	case *api.Txn:
		for _, op := range b.Success {
			r.acks = append(r.acks, ack{o.Rev, string(op.Put.Key), string(op.Put.Value)})
		}
	case *api.SnapshotSave:
		r.recordBackup(o)
	}
}

func (r *crashRun) request() control.Command {
	r.n++
	write := fmt.Sprintf("k%d %d", r.intn(5), r.n)
	key, value, _ := strings.Cut(write, " ")
	switch r.intn(15) {
	case 0:
		return Line("del " + key)
	case 1:
		return Line("txn then put " + write + "; put twin " + value)
	case 2:
		return Line("lease grant 60 --tag lease")
	case 3: // uses a separate key, because revoking the lease deletes it implicitly
		return Line(fmt.Sprintf("put 'leased %s' %s --lease lease", key, value))
	case 4:
		return Line("lease revoke lease")
	case 5:
		return Line(fmt.Sprintf("compact %d", max(1, r.c.member(r.c.leader()).Store().Revision()-2)))
	case 6:
		return Line(fmt.Sprintf("defrag n%d", r.intn(len(r.c.members))+1))
	case 7:
		return Line("snapshot save x")
	case 8:
		return r.confChange()
	case 9: // auth change
		return Line([]string{"user add alice --no-password", "user delete alice", "user add bob:secret"}[r.n%3])
	case 10:
		return Line("get " + key)
	}
	return Line("put " + write)
}

// crash crashes and restarts a clone of the cluster, then checks its state.
func (r *crashRun) crash(kind opcode.Code) error {
	r.t.Helper()
	d, err := r.c.Clone()
	if err != nil {
		r.t.Fatal(err)
	}
	defer closeCluster(r.t, d)
	if err := r.crashAndRestart(d, kind); err != nil {
		return err
	}
	for end := d.now + 30*clock.Second; d.now < end && !settled(d); r.startNew(d) {
		var e event.Event
		d.Step(&e)
	}
	if !settled(d) {
		return fmt.Errorf("not settled at %v", d.now)
	}
	if err := r.checkStores(d); err != nil {
		return err
	}
	if r.crashes++; r.crashes%4 == 0 {
		if err := r.checkLinearizable(d); err != nil {
			return err
		}
	}
	if r.crashes%40 == 0 && r.saved != nil {
		return r.restore()
	}
	return nil
}

// checkStores compares the members' stores with each other and with the acknowledged writes.
func (r *crashRun) checkStores(d *Cluster) error {
	members := leaderMembers(d)
	first, compacted, err := members[0].Store().HashKV(0)
	if err != nil {
		return err
	}
	for _, m := range members {
		if hash, rev, err := m.Store().HashKV(0); err != nil || hash != first || rev != compacted {
			return fmt.Errorf("n%d has hash %08x, compacted %d, %v; n%d has %08x, %d",
				m.ID(), hash, rev, err, members[0].ID(), first, compacted)
		}
		mine, theirs := m.View(), members[0].View()
		if a, b := mine.Leases.Len, theirs.Leases.Len; a != b {
			return fmt.Errorf("n%d has %d leases, n%d has %d", m.ID(), a, members[0].ID(), b)
		}
		if mine.AuthDigest() != theirs.AuthDigest() {
			return fmt.Errorf("n%d and n%d have different users: %v and %v",
				m.ID(), members[0].ID(), mine.Auth.Users, theirs.Auth.Users)
		}
		for _, x := range r.acks {
			res, err := m.Store().Range([]byte(x.key), nil, mvcc.RangeOptions{Rev: x.rev})
			if errors.Is(err, mvcc.ErrCompacted) {
				continue
			}
			if err != nil || len(res.KVs) != 1 || string(res.KVs[0].Value) != x.value ||
				res.KVs[0].ModRevision != x.rev {
				return fmt.Errorf("n%d at revision %d: %s is %v, %v; acknowledged value is %q",
					m.ID(), x.rev, x.key, res.KVs, err, x.value)
			}
		}
	}
	return nil
}
