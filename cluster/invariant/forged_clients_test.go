package invariant_test

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// changed applies a second write, so that key k has revisions 2 and 3.
func (f *forger) changed(t *testing.T) {
	b, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	s, err := mvcc.Open(b)
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		txn := s.Write()
		txn.Put([]byte("k"), []byte("v"), 0, false)
		txn.End()
	}
	v := *f.view.Members[0]
	v.Store = s.View()
	f.view.Members[0] = &v
	f.secondEntry()
	f.apply(1, 1, 2, 3, 1)
}

// watched delivers the given revisions of k to a watch that starts at revision 2.
func (f *forger) watched(t *testing.T, revs ...int64) {
	f.changed(t)
	op := api.Op{
		Request: api.Request{ID: 9, Caller: &api.Caller{}, Body: &api.Watch{Key: []byte("k"), Rev: 2}}, Watch: 1,
	}
	f.view.Ops = append(f.view.Ops, &op)
	f.feed(event.Event{Kind: event.ClientResponse, Op: 9, Err: "told"})
	for _, rev := range revs {
		op.Received = append(op.Received, mvcc.Event{KV: mvcc.KeyValue{Key: []byte("k"), ModRevision: rev}})
	}
	f.feed(event.Event{Kind: event.WatchEvent, Op: 9, Payload: &event.ClientResult{N: len(revs)}})
}

// reads responds to a read of k at one revision (0 for the latest) with its value at another (0 for none).
func (f *forger) reads(t *testing.T, at, got int64) {
	f.changed(t)
	get := &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("k"), Options: mvcc.RangeOptions{Rev: at}}}
	op := api.Op{
		Request: api.Request{ID: 9, Caller: &api.Caller{}, Body: get},
		State:   api.OpDone, Rev: 3, CallEvent: 21,
	}
	if got > 0 {
		op.KVs = []mvcc.KeyValue{{Key: []byte("k"), ModRevision: got}}
	}
	f.view.Ops = append(f.view.Ops, &op)
	f.feed(event.Event{Kind: event.ClientResponse, Op: 9})
}

func put(key string) mvcc.Op { return mvcc.Op{Put: &mvcc.PutOp{Key: []byte(key)}} }

func del(key, end string) mvcc.Op {
	return mvcc.Op{Delete: &mvcc.DeleteOp{Key: []byte(key), End: []byte(end)}}
}

func txn(ops ...mvcc.Op) *api.Txn { return &api.Txn{TxnRequest: mvcc.TxnRequest{Success: ops}} }

// puts applies entries for one put by alice, who may only write the key "mine".
func (f *forger) puts(key string, entries ...raft.Index) {
	f.writes(&api.Put{PutOp: *put(key).Put}, entries...)
}

// writes is like puts for any request by alice.
func (f *forger) writes(body api.Body, entries ...raft.Index) {
	f.view.Ops = append(f.view.Ops, &api.Op{Request: api.Request{
		ID: 9, Caller: &api.Caller{User: "alice"}, Body: body,
	}})
	v := *f.view.Members[0]
	v.Auth = &auth.View{
		Enabled: true, Users: []auth.User{{Name: "alice", Roles: []string{"writer"}}},
		Roles: []auth.Role{{Name: "writer", Permissions: []auth.Permission{{Access: auth.Write, Key: []byte("mine")}}}},
	}
	f.view.Members[0] = &v
	f.log(1, 1, 1, 1)
	f.propose(1, 1, 2)
	f.propose(1, 1, 3)
	f.log(2, 1, 1, 1)
	f.store(2, 1, 1, 2, 3)
	f.commit(1, 1, 3, 3)
	for _, i := range entries {
		f.feed(event.Event{Kind: event.Apply, Member: 1, Op: 9, Payload: &event.Applied{
			Term: 1, Index: i, Rev: int64(i) + 1, N: 1, AuthHash: 1,
		}})
	}
}

// transacts acknowledges a write transaction with the given revision.
func (f *forger) transacts(called, returned clock.Time, rev int64, does mvcc.Op, did mvcc.OpResult) {
	op := &api.Op{
		Request: api.Request{ID: 2, Caller: &api.Caller{}, Body: txn(does)}, State: api.OpDone,
		CallEvent: uint64(called), ReturnEvent: uint64(returned), Rev: rev,
		Result: api.Result{Txn: &mvcc.TxnResult{Succeeded: true, Results: []mvcc.OpResult{did}}},
	}
	f.view.Ops = append(f.view.Ops, op)
	f.feed(event.Event{Kind: event.ClientResponse, At: returned, Op: op.ID, Payload: &event.ClientResult{Rev: rev}})
}

// removed acknowledges the removal of n3 and then returns a member list of the given length.
func (f *forger) removed(members uint64) {
	list := &api.Op{
		Request: api.Request{ID: 10, Caller: &api.Caller{}, Body: &api.MemberList{}}, State: api.OpDone, CallEvent: 50,
	}
	for id := range members {
		list.Members = append(list.Members, mvcc.Member{ID: id + 1})
	}
	f.view.Ops = append(f.view.Ops, &api.Op{
		Request: api.Request{
			ID: 9, Caller: &api.Caller{}, Body: &api.MemberRemove{ID: 3},
		}, State: api.OpDone, ReturnEvent: 40,
	}, list)
	f.feed(event.Event{Kind: event.ClientResponse, Op: 9})
	f.feed(event.Event{Kind: event.ClientResponse, Op: 10})
}

// failsToStart makes n3 fail to restart although its disk has an entry, optionally after a disk fault.
func (f *forger) failsToStart(damage fault.DiskOp) {
	f.log(3, 1)
	f.store(3, 1, 1, 1, 1)
	n3 := []raft.ID{3}
	f.intervene(fault.Change{Kind: fault.DiskFaulty, Members: n3, Disk: damage})
	v := *f.view.Members[2]
	v.Incarnation, v.Up, v.DownReason = v.Incarnation+1, false, "WAL: it is empty"
	f.view.Members[2] = &v
	f.intervene(fault.Change{Kind: fault.Started, Members: n3})
}
