package command

import (
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
	"etcdscope/watch"
)

// fakeEnv is a predicate.Env with fixed contents.
type fakeEnv struct {
	view       *state.View
	events     []*event.Event
	commands   map[string]int
	answers    map[string]string
	violations []string
}

func (w *fakeEnv) View() *state.View { return w.view }

func (w *fakeEnv) Count(name string) int {
	n := 0
	for _, e := range w.events {
		for _, have := range e.Names(nil) {
			if have == name {
				n++
			}
		}
	}
	return n
}

func (w *fakeEnv) EventsNamed(name string) []*event.Event {
	var out []*event.Event
	for _, e := range w.events {
		for _, have := range e.Names(nil) {
			if have == name { // one element per occurrence, as in a session
				out = append(out, e)
			}
		}
	}
	return out
}

func (w *fakeEnv) Commands(name string) int   { return w.commands[name] }
func (w *fakeEnv) Answer(id string) string    { return w.answers[id] }
func (w *fakeEnv) Violations(uint64) []string { return w.violations }
func (w *fakeEnv) LatestEvent() *event.Event  { return nil }

// putEntry returns the Raft entry for a put request.
func putEntry(t testing.TB, index, term int, key, value string) raft.Entry {
	t.Helper()
	data, err := proto.Marshal(&etcdserverpb.InternalRaftRequest{
		Header: &etcdserverpb.RequestHeader{ID: 7 << 40},
		Put:    &etcdserverpb.PutRequest{Key: []byte(key), Value: []byte(value)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return raft.Entry{Index: raft.Index(index), Term: raft.Term(term), Data: data}
}

func deleteEntry(t testing.TB, index, term int, key, end string) raft.Entry {
	t.Helper()
	data, err := proto.Marshal(&etcdserverpb.InternalRaftRequest{
		DeleteRange: &etcdserverpb.DeleteRangeRequest{Key: []byte(key), RangeEnd: []byte(end)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return raft.Entry{Index: raft.Index(index), Term: raft.Term(term), Data: data}
}

var fiveVoters = raft.ConfState{Voters: []raft.ID{1, 2, 3, 4, 5}}

// raftView returns the view of a node with the given log. The caller sets the remaining fields.
func raftView(t testing.TB, id raft.ID, entries ...raft.Entry) raft.View {
	t.Helper()
	node, err := raft.New(raft.Config{ID: id, ElectionTick: 15, HeartbeatTick: 5}, raft.Persisted{
		HardState: raft.HardState{Term: 9}, Snapshot: raft.SnapshotMeta{Conf: fiveVoters}, Entries: entries,
	})
	if err != nil {
		t.Fatal(err)
	}
	return node.View()
}

// storeView returns a store at revision 5, in which x was put twice and y was put and deleted.
func storeView(t testing.TB) *mvcc.View {
	t.Helper()
	backend, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = backend.Close() })
	store, err := mvcc.Open(backend)
	if err != nil {
		t.Fatal(err)
	}
	for _, change := range []string{"x1", "x2", "y1"} {
		txn := store.Write()
		txn.Put([]byte(change[:1]), []byte(change[1:]), 0, false)
		txn.End()
	}
	txn := store.Write()
	txn.DeleteRange([]byte("y"), nil, false)
	txn.End()
	store.SetConsistentIndex(4, 3)
	return store.View()
}

// fiveMembers returns a cluster in which n1 is the leader of term 3, n2 is up to date, n3 lags, n4 is a partitioned
// candidate in term 4, and n5 is down.
func fiveMembers(t testing.TB) *fakeEnv {
	t.Helper()
	config, err := config.Config{Nodes: 5, Off: []string{"prevote"}}.Complete()
	if err != nil {
		t.Fatal(err)
	}
	log := []raft.Entry{
		{Index: 1, Term: 1}, putEntry(t, 2, 1, "x", "1"), putEntry(t, 3, 3, "x", "2"), deleteEntry(t, 4, 3, "y", ""),
	}
	conflict := []raft.Entry{log[0], log[1], putEntry(t, 3, 2, "lost", "v")}
	logs := [][]raft.Entry{log, log, log[:2], conflict, log[:2]}
	store := storeView(t)
	v := &state.View{At: 500 * clock.Millisecond, Config: &config, Event: 77}
	for i, entries := range logs {
		m := &state.MemberView{ID: raft.ID(i + 1), Up: i != 4, Raft: raftView(t, raft.ID(i+1), entries...)}
		m.Auth = &auth.View{Revision: 1}
		m.Raft.Term, m.Raft.Vote, m.Raft.Lead, m.Raft.Conf = 3, 1, 1, fiveVoters
		m.Raft.Commit, m.Raft.Applied, m.Raft.Timeout, m.Raft.Elapsed = 2, 2, 20, 4+i
		m.Disk.Durable = raft.Index(len(entries))
		if i < 4 {
			m.Store = store
		}
		v.Members = append(v.Members, m)
	}
	n1, n4 := v.Members[0], v.Members[3]
	n1.Raft.Role, n1.Raft.Commit, n1.Raft.Applied = raft.Leader, 4, 3
	n1.Raft.Progress = []raft.Progress{
		{ID: 1, Match: 4, Next: 5, State: raft.StateReplicate},
		{ID: 2, Match: 4, Next: 5, State: raft.StateReplicate},
		{ID: 3, Match: 2, Next: 3},
		{ID: 4, State: raft.StateSnapshot, Next: 1},
		{ID: 5, Match: 2, Next: 3},
	}
	n1.Watchers = []watch.Watcher{{ID: 6, NextRev: 4, Position: 3, State: watch.Unsynced}}
	n4.Raft.Role, n4.Raft.Term, n4.Raft.Vote, n4.Raft.Lead = raft.Candidate, 4, 4, 0
	v.Links = links(5, [][2]int{{4, 1}, {1, 4}, {4, 2}, {2, 4}, {4, 3}, {3, 4}, {4, 5}, {5, 1}})
	addTraffic(t, v)
	return &fakeEnv{
		view: v, events: fiveEvents(t), violations: []string{"durability"},
		commands: map[string]int{"step": 30, "crash": 2, "drop-branch": 1},
		answers:  map[string]string{"": "3", "who": "n2", "word": "impossible"},
	}
}

// addTraffic adds messages in flight and client operations.
func addTraffic(t testing.TB, v *state.View) {
	t.Helper()
	for i, kind := range []raft.MessageType{raft.MsgApp, raft.MsgApp, raft.MsgVote} {
		m := &transport.Message{ID: uint64(11 + i), Message: raft.Message{Type: kind, From: 1, To: raft.ID(i + 2)}}
		v.InFlight = append(v.InFlight, transport.InFlight{Message: m, Held: i == 1})
	}
	request := func(id api.OpID, tag string, body api.Body) api.Request {
		return api.Request{ID: id, Caller: &api.Caller{Tag: tag}, Body: body}
	}
	put, get := &api.Put{PutOp: mvcc.PutOp{Key: []byte("x")}}, &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("x")}}
	watch := &api.Watch{Key: []byte("x")}
	v.Ops = []*api.Op{
		{
			Request: request(1, "failed", put),
			State:   api.OpFailed,
			Err:     "etcdserver: no leader",
		},
		{Request: request(1, "w", put), State: api.OpUnknown},
		{
			Request: request(2, "w", put),
			State:   api.OpDone, CallTime: 100_000, ReturnTime: 250_000, Rev: 3,
		},
		{
			Request: request(3, "g", get),
			State:   api.OpDone, KVs: []mvcc.KeyValue{{Value: []byte("2")}}, Count: 1,
		},
		{
			Request:  request(4, "p", put),
			State:    api.OpPending,
			CallTime: 400_000,
		},
		{Request: request(5, "u", put), State: api.OpUnknown},
		{
			Request: request(6, "wx", watch),
			Via:     1, Watch: 6, State: api.OpPending, Received: make([]mvcc.Event, 2), Batches: 1,
		},
		{Request: request(7, "new", watch), Via: 2, State: api.OpPending},
	}
}

// fiveEvents returns a short history.
func fiveEvents(t testing.TB) []*event.Event {
	t.Helper()
	rules := raft.AllRules()
	rule := func(id string) *raft.Rule {
		for _, r := range rules {
			if r.ID == id {
				return r
			}
		}
		t.Fatalf("no rule %s", id)
		return nil
	}
	app := func(to raft.ID) *transport.Message {
		return &transport.Message{Message: raft.Message{
			Type: raft.MsgApp, From: 1, To: to, Term: 3, Entries: []raft.Entry{putEntry(t, 3, 3, "x", "2")},
		}}
	}
	return []*event.Event{
		{
			ID: 1, At: 100_000, Kind: event.UserCommand, Payload: &control.Command{Kind: opcode.Crash, Text: "crash n5"},
			Changes: []fault.Change{{Kind: fault.Killed, Members: []raft.ID{5}}},
		},
		{
			ID: 2, At: 150_000, Kind: event.Handle, Member: 3,
			Msg:   &transport.Message{Message: raft.Message{Type: raft.MsgVote, From: 4, To: 3}},
			Trace: []raft.TraceEvent{{Kind: raft.TraceVoteRejected, Peer: 4, Term: 4, Rule: rule("vote-log-length")}},
		},
		{
			ID: 3, At: 460_000, Kind: event.ClientRequest, Member: 1, Trace: []raft.TraceEvent{{
				Kind: raft.TraceProposed,
				Term: 3, Index: 3,
			}},
			Sent: []*transport.Message{app(2), app(3)},
		},
		{
			ID: 4, At: 480_000, Kind: event.Handle, Member: 2, Msg: app(2),
			Trace: []raft.TraceEvent{{Kind: raft.TraceAppended, Peer: 1, Index: 3, Term: 3}},
		},
		{ID: 5, At: 490_000, Kind: event.UserCommand, Payload: &control.Command{
			Kind: opcode.ClientPut,
			Text: "put x 1", ClientAction: &control.ClientAction{Caller: api.Caller{Via: 1}},
		}},
	}
}

func links(n int, cut [][2]int) *transport.Links {
	all := make([]transport.Link, n*n)
	for _, c := range cut {
		all[(c[0]-1)*n+c[1]-1].Cut = true
	}
	return transport.NewLinks(n, all)
}

// leaderless is like fiveMembers, but only n2 and n3 are up and both are candidates in term 5.
func leaderless(t testing.TB) *fakeEnv {
	w := fiveMembers(t)
	for _, m := range w.view.Members {
		m.Up = m.ID == 2 || m.ID == 3
		if m.Up {
			m.Raft.Role, m.Raft.Term, m.Raft.Vote, m.Raft.Lead = raft.Candidate, 5, m.ID, 0
		}
	}
	w.view.Links = links(5, nil)
	w.answers, w.violations = nil, nil
	return w
}

// allDown is like fiveMembers, but every member is down.
func allDown(t testing.TB) *fakeEnv {
	w := fiveMembers(t)
	for _, m := range w.view.Members {
		m.Up, m.Store = false, nil
	}
	return w
}
