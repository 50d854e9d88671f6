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

// stopWhole is how many events a run has that is stopped at every one.
const stopWhole = 480

// TestStopAtEveryEvent: many short runs of puts, transactions, deletions, leases, users, compactions, defragmentations,
// snapshots, saved databases and changes of the membership, each stopped as a whole at each of its events, once by
// kill -9 and once by cutting the power. Afterwards every member starts, all of them hold the same, and everything that
// a client had been told is there. At every fourth stop porcupine judges what the clients saw, and now and then a
// database that was saved begins another cluster.
func TestStopAtEveryEvent(t *testing.T) {
	const shards = 4
	runs, events := effort.Pick(8, 200, 200), effort.Pick(20, 40, stopWhole)
	var met [shards]map[string]int
	for shard := range shards {
		met[shard] = map[string]int{}
		t.Run(fmt.Sprint(shard), func(t *testing.T) {
			t.Parallel()
			for seed := shard; seed < runs; seed += shards {
				r := newStopRun(t, effort.Seed()+uint64(seed), nil)
				if events < stopWhole {
					for range r.draw(300) { // so that the stops find everything in the middle of something
						r.step()
					}
				}
				for range events {
					r.step()
					r.tally(met[shard])
					for _, kind := range []opcode.Code{opcode.Crash, opcode.Poweroff} {
						if err := r.stop(kind); err != nil {
							t.Fatalf("seed %d, event %d, %v: %v", effort.Seed()+uint64(seed), r.c.events, kind, err)
						}
					}
				}
			}
		})
	}
	t.Cleanup(func() {
		for _, what := range []string{
			"batch commit", "compaction", "defragmentation", "snapshot", "fsync", "lease", "stream of a database",
			"member to be started", "learner", "judged history", "restored database",
		} {
			n := 0
			for _, m := range met {
				n += m[what]
			}
			if n == 0 && !effort.Quick() {
				t.Errorf("nothing was ever stopped in a %s: the runs show less than they say", what)
			}
		}
	})
}

// tally counts what the members are in the middle of.
func (r *stopRun) tally(met map[string]int) {
	met["judged history"], met["restored database"] = met["judged history"]+r.judged, met["restored database"]+r.restored
	r.judged, r.restored = 0, 0
	r.c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		if it.What.Response != nil && it.What.Response.Backup != nil {
			met["stream of a database"]++
		}
	})
	for _, m := range r.c.members {
		if !m.Up() {
			if r.c.waits(m) {
				met["member to be started"]++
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
				met[what]++
			}
		}
	}
}

// TestStopFindsLostWrites: without the rules to wait for the disk, the same stops find acknowledged writes gone.
func TestStopFindsLostWrites(t *testing.T) {
	r := newStopRun(t, 4, []string{"apply-after-fsync", "ack-after-fsync", "own-ack-after-fsync"})
	for range 2000 {
		r.step()
		if err := r.stop(opcode.Poweroff); err != nil {
			t.Log(err)
			return
		}
	}
	t.Error("acknowledged before it was written, and yet nothing was lost")
}

// TestStopJudges: a read of what nobody wrote, and a database with other keys than were saved, are found.
func TestStopJudges(t *testing.T) {
	r := newStopRun(t, 5, nil)
	for r.saved == nil || r.c.leader() == raft.None {
		r.step()
	}
	if err := errors.Join(r.judge(r.c), r.restore()); err != nil {
		t.Fatal(err)
	}
	r.seen.add(&api.Op{
		Request: api.Request{Body: &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("k1")}}}, State: api.OpDone,
		KVs: []mvcc.KeyValue{{Value: []byte("of nobody")}},
	})
	if err := r.judge(r.c); err == nil {
		t.Error("a value that nobody wrote was read, and that is linearizable")
	}
	r.saved.keys += "one more"
	if err := r.restore(); err == nil {
		t.Error("a key is missing, and nobody noticed")
	}
}

// stopRun is one seeded run.
type stopRun struct {
	t     *testing.T
	c     *Cluster
	seed  uint64
	draws uint64
	busy  int // requests without an answer
	n     int // requests so far
	acks  []told
	seen  histories
	saved *savedDB // the newest database that a client has

	turn             int // stops so far
	judged, restored int
}

// told is a write that was acknowledged.
type told struct {
	rev        int64
	key, value string
}

func newStopRun(t *testing.T, seed uint64, off []string) *stopRun {
	flags := frequent
	flags.CompactionBatchLimit, flags.InitialCorruptCheck = 3, seed%5 == 0
	r := &stopRun{t: t, seed: seed}
	r.c = start(t, config.Config{
		Seed: seed, Nodes: []int{1, 3, 3, 2}[seed%4], Profile: config.ProfileNames()[seed/4%2], Flags: flags, Off: off,
	})
	var e event.Event
	for r.c.leader() == raft.None {
		r.c.Step(&e)
	}
	return r
}

func (r *stopRun) draw(n int) int {
	r.draws++
	return int(clock.Rand(r.seed, 77, 0, 0, r.draws) % uint64(n))
}

// step makes one event happen: a request while few are on their way, else the next one.
func (r *stopRun) step() {
	r.t.Helper()
	var e event.Event
	if r.draw(8) == 0 {
		r.startNew(r.c)
	}
	if r.busy < 2 && r.draw(6) == 0 && r.c.leader() != raft.None {
		if err := r.c.Do(r.request(), &e); err == nil {
			r.busy++
			return
		}
	}
	if !r.c.Step(&e) {
		r.t.Fatalf("seed %d: nothing happens any more", r.seed)
	}
	if e.Kind != event.ClientResponse && e.Kind != event.ClientTimeout {
		return
	}
	r.busy--
	if o, _ := r.c.clients.Op(e.Op); o != nil {
		r.seen.add(o)
		if o.State == api.OpDone {
			r.note(o)
		}
	}
}

func (r *stopRun) note(o *api.Op) {
	switch b := o.Body.(type) {
	case *api.Put:
		r.acks = append(r.acks, told{o.Rev, string(b.Key), string(b.Value)})
	case *api.Txn:
		for _, op := range b.Success {
			r.acks = append(r.acks, told{o.Rev, string(op.Put.Key), string(op.Put.Value)})
		}
	case *api.SnapshotSave:
		r.keep(o)
	}
}

func (r *stopRun) request() control.Command {
	r.n++
	write := fmt.Sprintf("k%d %d", r.draw(5), r.n)
	key, value, _ := strings.Cut(write, " ")
	switch r.draw(15) {
	case 0:
		return Line("del " + key)
	case 1:
		return Line("txn then put " + write + "; put twin " + value)
	case 2:
		return Line("lease grant 60 --tag lease")
	case 3: // the end of the lease is a change that no client asks for by key
		return Line(fmt.Sprintf("put 'leased %s' %s --lease lease", key, value))
	case 4:
		return Line("lease revoke lease")
	case 5:
		return Line(fmt.Sprintf("compact %d", max(1, r.c.member(r.c.leader()).Store().Revision()-2)))
	case 6:
		return Line(fmt.Sprintf("defrag n%d", r.draw(len(r.c.members))+1))
	case 7:
		return Line("snapshot save x")
	case 8:
		return r.change()
	case 9: // a change of the users
		return Line([]string{"user add alice --no-password", "user delete alice", "user add bob:secret"}[r.n%3])
	case 10:
		return Line("get " + key)
	}
	return Line("put " + write)
}

// stop stops a copy of the world, starts it again and looks.
func (r *stopRun) stop(kind opcode.Code) error {
	r.t.Helper()
	d, err := r.c.Clone()
	if err != nil {
		r.t.Fatal(err)
	}
	defer closeCluster(r.t, d)
	if err := r.startAgain(d, kind); err != nil {
		return err
	}
	for end := d.now + 30*clock.Second; d.now < end && !settled(d); r.startNew(d) {
		var e event.Event
		d.Step(&e)
	}
	if !settled(d) {
		return fmt.Errorf("not settled at %v", d.now)
	}
	if err := r.look(d); err != nil {
		return err
	}
	if r.turn++; r.turn%4 == 0 {
		if err := r.judge(d); err != nil {
			return err
		}
	}
	if r.turn%40 == 0 && r.saved != nil {
		return r.restore()
	}
	return nil
}

// look compares the members' stores with each other and with what clients were told.
func (r *stopRun) look(d *Cluster) error {
	members := belonging(d)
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
				return fmt.Errorf("n%d at revision %d: %s is %v, %v; a client was told %q",
					m.ID(), x.rev, x.key, res.KVs, err, x.value)
			}
		}
	}
	return nil
}
