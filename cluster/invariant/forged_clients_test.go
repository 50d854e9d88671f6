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

// changed applies a second write: key k has revisions 2 and 3 then.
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

// watched lets a watch from revision 2 on deliver these revisions of k.
func (f *forger) watched(t *testing.T, revs ...int64) {
	f.changed(t)
	op := api.Op{
		Request: api.Request{ID: 9, Caller: &api.Caller{}, Body: &api.Watch{Key: []byte("k"), Rev: 2}}, Watch: 1,
	}
	f.view.Ops = append(f.view.Ops, &op)
	f.happen(event.Event{Kind: event.ClientResponse, Op: 9, Err: "told"})
	for _, rev := range revs {
		op.Received = append(op.Received, mvcc.Event{KV: mvcc.KeyValue{Key: []byte("k"), ModRevision: rev}})
	}
	f.happen(event.Event{Kind: event.WatchEvent, Op: 9, Payload: &event.ClientResult{N: len(revs)}})
}

// reads lets a client that asks for k at a revision (0: now) get what it had at another one (0: nothing).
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
	f.happen(event.Event{Kind: event.ClientResponse, Op: 9})
}

func put(key string) mvcc.Op { return mvcc.Op{Put: &mvcc.PutOp{Key: []byte(key)}} }

func del(key, end string) mvcc.Op {
	return mvcc.Op{Delete: &mvcc.DeleteOp{Key: []byte(key), End: []byte(end)}}
}

func txn(ops ...mvcc.Op) *api.Txn { return &api.Txn{TxnRequest: mvcc.TxnRequest{Success: ops}} }

// puts lets entries do what one request asks for: alice, who may write only the key mine, wants to put another one.
func (f *forger) puts(key string, entries ...raft.Index) {
	f.writes(&api.Put{PutOp: *put(key).Put}, entries...)
}

// writes is puts for any request of alice.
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
		f.happen(event.Event{Kind: event.Apply, Member: 1, Op: 9, Payload: &event.Applied{
			Term: 1, Index: i, Rev: int64(i) + 1, N: 1, Auth: 1,
		}})
	}
}

// transacts lets a client be told that its transaction, which wrote, has a revision.
func (f *forger) transacts(called, returned clock.Time, rev int64, does mvcc.Op, did mvcc.OpResult) {
	op := &api.Op{
		Request: api.Request{ID: 2, Caller: &api.Caller{}, Body: txn(does)}, State: api.OpDone,
		CallEvent: uint64(called), ReturnEvent: uint64(returned), Rev: rev,
		Result: api.Result{Txn: &mvcc.TxnResult{Succeeded: true, Results: []mvcc.OpResult{did}}},
	}
	f.view.Ops = append(f.view.Ops, op)
	f.happen(event.Event{Kind: event.ClientResponse, At: returned, Op: op.ID, Payload: &event.ClientResult{Rev: rev}})
}

// removed lets a client be told that n3 has left, and then ask for a list of so many members.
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
	f.happen(event.Event{Kind: event.ClientResponse, Op: 9})
	f.happen(event.Event{Kind: event.ClientResponse, Op: 10})
}

// refuses lets n3 not start again, though its disk has an entry; if damage is a fault, its disk has had it.
func (f *forger) refuses(damage fault.DiskVerb) {
	f.log(3, 1)
	f.store(3, 1, 1, 1, 1)
	n3 := []raft.ID{3}
	f.intervene(fault.Change{Kind: fault.DiskFaulty, Members: n3, Disk: damage})
	v := *f.view.Members[2]
	v.Incarnation, v.Up, v.DownReason = v.Incarnation+1, false, "WAL: it is empty"
	f.view.Members[2] = &v
	f.intervene(fault.Change{Kind: fault.Started, Members: n3})
}
