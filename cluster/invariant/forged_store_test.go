package invariant_test

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// leases gives a member leases with the given TTLs in seconds, with IDs from 1, starting at time 0.
func (f *forger) leases(id raft.ID, ttls ...int64) *lease.Lessor {
	r := lease.New(lease.Config{})
	for i, ttl := range ttls {
		if _, _, err := r.Grant(lease.ID(i+1), ttl, 0); err != nil {
			f.t.Fatal(err)
		}
	}
	r.Promote(0, 0)
	f.holds(id, r)
	return r
}

func (f *forger) holds(id raft.ID, r *lease.Lessor) {
	v := *f.view.Members[id-1]
	v.Leases = r.View()
	v.Clock.Rate = clock.NominalRate
	f.view.Members[id-1] = &v
}

// leasedKey gives a member's store a key with a lease.
func (f *forger) leasedKey(t *testing.T, id raft.ID, key string, of int64) {
	b, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	s, err := mvcc.Open(b)
	if err != nil {
		t.Fatal(err)
	}
	txn := s.Write()
	txn.Put([]byte(key), []byte("v"), of, false)
	txn.End()
	v := *f.view.Members[id-1]
	v.Store = s.View()
	f.view.Members[id-1] = &v
}

// grantTTL delivers a response at the given time with a TTL for lease 1.
func (f *forger) grantTTL(at clock.Time, seconds int64) {
	op := &api.Op{
		Request: api.Request{ID: api.OpID(len(f.view.Ops) + 1), Caller: &api.Caller{}, Body: &api.LeaseKeepAlive{}},
		State:   api.OpDone, Result: api.Result{Lease: &api.LeaseResult{ID: 1, TTL: seconds, RenewedAt: at}},
	}
	f.view.Ops = append(f.view.Ops, op)
	f.feed(event.Event{Kind: event.ClientResponse, At: at, Op: op.ID, Err: "told"})
}

// applied applies an entry on a member.
func (f *forger) applied(id raft.ID, a event.Applied) {
	f.feed(event.Event{Kind: event.Apply, Member: id, Payload: &a})
}

// second applies entry 2 on n1.
func (f *forger) second(at clock.Time, a event.Applied, leases ...lease.ID) {
	f.secondEntry()
	a.Term, a.Index, a.Rev = 1, 2, 2
	f.feed(event.Event{Kind: event.Apply, At: at, Member: 1, Leases: leases, Payload: &a})
}

// ends returns the expiry of lease 1.
func (f *forger) ends(at clock.Time) { f.second(at, event.Applied{LeasesExpired: true}, 1) }

// storeForgeries violate the store and lease invariants. Cases that expect no violation are valid histories.
var storeForgeries = []struct {
	name, want string
	forge      func(t *testing.T, f *forger)
}{
	{"equal keys", "", func(_ *testing.T, f *forger) {
		f.second(0, event.Applied{Hash: 7})
		f.commit(2, 1, 2, 0)
		f.applied(2, event.Applied{Term: 1, Index: 2, Rev: 2, Hash: 7})
	}},
	{"other keys at the same entry", "same_state", func(_ *testing.T, f *forger) {
		f.second(0, event.Applied{Hash: 7})
		f.commit(2, 1, 2, 0)
		f.applied(2, event.Applied{Term: 1, Index: 2, Rev: 2, Hash: 8})
	}},
	{"equal users", "", func(_ *testing.T, f *forger) {
		f.second(0, event.Applied{Hash: 7, AuthHash: 1})
		f.commit(2, 1, 2, 0)
		f.applied(2, event.Applied{Term: 1, Index: 2, Rev: 2, Hash: 7, AuthHash: 1})
	}},
	{"other users at the same entry", "same_state", func(_ *testing.T, f *forger) {
		f.second(0, event.Applied{Hash: 7, AuthHash: 1})
		f.commit(2, 1, 2, 0)
		f.applied(2, event.Applied{Term: 1, Index: 2, Rev: 2, Hash: 7, AuthHash: 2})
	}},
	{"a lease that lived its time", "", func(_ *testing.T, f *forger) {
		f.grantTTL(clock.Second, 2)
		f.ends(3 * clock.Second)
	}},
	{"a lease that ends early", "lease_lifetime", func(_ *testing.T, f *forger) {
		f.grantTTL(clock.Second, 2)
		f.ends(3 * clock.Second / 2)
	}},
	{"a lease that a client ends early", "", func(_ *testing.T, f *forger) {
		f.grantTTL(clock.Second, 2)
		f.view.Ops = append(
			f.view.Ops,
			&api.Op{Request: api.Request{ID: 9, Caller: &api.Caller{}, Body: &api.LeaseRevoke{}}},
		)
		f.ends(3 * clock.Second / 2)
	}},
	{"a lease that ends early by a fast clock", "", func(_ *testing.T, f *forger) {
		f.grantTTL(clock.Second, 2)
		f.intervene(fault.Change{Kind: fault.ClockChanged})
		f.ends(3 * clock.Second / 2)
	}},
	{"keys of a lease that lives", "", func(t *testing.T, f *forger) {
		f.leases(1, 60, 60)
		f.leasedKey(t, 1, "k", 2)
		f.ends(0)
	}},
	{"a key of a lease that is gone", "lease_keys", func(t *testing.T, f *forger) {
		r := f.leases(1, 60)
		if _, _, err := r.Revoke(1); err != nil {
			t.Fatal(err)
		}
		f.holds(1, r)
		f.leasedKey(t, 1, "k", 1)
		f.secondEntry()
		applied := event.Applied{Term: 1, Index: 2, Rev: 3, N: 1, LeasesExpired: true}
		f.feed(event.Event{Kind: event.Apply, Member: 1, Leases: []lease.ID{1}, Payload: &applied})
	}},
	{"what a checkpoint left", "", func(_ *testing.T, f *forger) { f.checkpointed(100, 100) }},
	{"a write under a lock whose token is newer", "", func(_ *testing.T, f *forger) { f.guarded(4, 5) }},
	{"a write under a lock whose token is older", "lock_fencing", func(_ *testing.T, f *forger) { f.guarded(5, 4) }},
	{"more than a checkpoint left", "lease_remaining", func(_ *testing.T, f *forger) { f.checkpointed(100, 400) }},
	{"a watch that gets all", "", func(t *testing.T, f *forger) { f.watched(t, 2, 3) }},
	{"a watch without the first change", "watch_complete", func(t *testing.T, f *forger) { f.watched(t, 3) }},
	{"a read of now", "", func(t *testing.T, f *forger) { f.reads(t, 0, 3) }},
	{"a read of the past", "", func(t *testing.T, f *forger) { f.reads(t, 2, 2) }},
	{"a read of the past that gets the present", "read_values", func(t *testing.T, f *forger) { f.reads(t, 2, 3) }},
	{"a read that finds nothing", "read_values", func(t *testing.T, f *forger) { f.reads(t, 0, 0) }},
	{"a write of one's own", "", func(_ *testing.T, f *forger) { f.puts("mine", 2) }},
	{"a write without the right", "write_rights", func(_ *testing.T, f *forger) { f.puts("yours", 2) }},
	{"a transaction with a write of one's own", "", func(_ *testing.T, f *forger) { f.writes(txn(put("mine")), 2) }},
	{"a transaction whose second write lacks the right", "write_rights", func(_ *testing.T, f *forger) {
		f.writes(txn(put("mine"), del("mine", "yours")), 2)
	}},
	{"a delete without the right", "write_rights", func(_ *testing.T, f *forger) {
		f.writes(&api.Delete{DeleteOp: mvcc.DeleteOp{Key: []byte("yours")}}, 2)
	}},
	{"a write that two entries do", "write_once", func(_ *testing.T, f *forger) { f.puts("mine", 2, 3) }},
	{"a list without who has left", "", func(_ *testing.T, f *forger) { f.removed(2) }},
	{"a list with who has left", "linearizable", func(_ *testing.T, f *forger) { f.removed(3) }},
	{"a member with a damaged disk that does not start", "", func(_ *testing.T, f *forger) {
		f.failsToStart(fault.DiskFlip)
	}},
	{"a member that does not start", "wal_recovery", func(_ *testing.T, f *forger) { f.failsToStart(fault.DiskTear) }},
}

func TestForgedStore(t *testing.T) {
	for _, x := range storeForgeries {
		t.Run(x.name, func(t *testing.T) {
			f := newForger(t)
			f.view.Config = &config.Config{Timing: config.Timing{ElectionMin: 10, Tick: 100 * clock.Millisecond}}
			f.committedWrite()
			x.forge(t, f)
			switch {
			case x.want == "" && f.found != nil, x.want != "" && (len(f.found) != 1 || f.found[0] != x.want):
				t.Errorf("violated: %v, want %q", f.found, x.want)
			}
		})
	}
}

// checkpointed applies a checkpoint of lease 1 and then promotes n1's lessor with the given remaining TTL.
func (f *forger) checkpointed(left, seconds int64) {
	r := f.leases(1, 400)
	if _, err := r.Checkpoint(lease.Checkpoint{ID: 1, Remaining: left}, 0); err != nil {
		f.t.Fatal(err)
	}
	f.holds(1, r)
	f.second(0, event.Applied{}, 1)
	again := f.leases(1, seconds)
	again.Promote(0, 0)
	f.log(1, 1, 1, 1)
	f.propose(1, 1, 3)
	f.log(2, 1, 1, 1)
	f.store(2, 1, 1, 3, 3)
	f.commit(1, 1, 3, 3)
	f.holds(1, again)
	f.applied(1, event.Applied{Term: 1, Index: 3, Rev: 2, LessorPromoted: true})
}
