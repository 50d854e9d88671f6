package server

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// equal fails the test unless got and want are deeply equal.
func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%s = %+v, want %+v", what, got, want)
	}
}

// fakeHost records everything that a component does to its Host.
type fakeHost struct {
	now          clock.Time
	tasks        []clock.Item[event.Task]
	sent         []*transport.Message
	peerTasks    map[raft.ID][]event.Task
	responses    map[api.OpID][]*api.Response
	slowClient   bool
	disconnected []raft.ID
}

func newFakeHost() *fakeHost {
	return &fakeHost{peerTasks: map[raft.ID][]event.Task{}, responses: map[api.OpID][]*api.Response{}}
}

func (h *fakeHost) Now() clock.Time                                     { return h.now }
func (h *fakeHost) Send(msg *transport.Message, _ *event.Event)         { h.sent = append(h.sent, msg) }
func (h *fakeHost) ClientReady(api.OpID) bool                           { return !h.slowClient }
func (h *fakeHost) RequestOf(raft.Term, raft.Index) api.OpID            { return 0 }
func (h *fakeHost) Trace([]raft.TraceEvent, []raft.Entry, *event.Event) {}

func (h *fakeHost) Schedule(at clock.Time, task event.Task) {
	h.tasks = append(h.tasks, clock.Item[event.Task]{At: at, Value: task})
}

func (h *fakeHost) SendToPeer(to raft.ID, task event.Task) bool {
	h.peerTasks[to] = append(h.peerTasks[to], task)
	return true
}

func (h *fakeHost) Respond(to api.OpID, resp *api.Response, _ uint64) {
	h.responses[to] = append(h.responses[to], resp)
}

func (h *fakeHost) ActiveSince(to raft.ID) (clock.Time, bool) { return 0, h.ConnectedSince(to, 0) }

func (h *fakeHost) ConnectedSince(to raft.ID, _ clock.Time) bool {
	return !slices.Contains(h.disconnected, to)
}

// fakeRaft records the requests that a component makes to Raft.
type fakeRaft struct {
	view        raft.View
	inactive    bool
	proposals   [][]byte
	confChanges []raft.ConfChange // proposed
	applied     []raft.ConfChange
	readIndexes []uint64
	transferee  raft.ID
}

func (r *fakeRaft) status() raft.View         { return r.view }
func (r *fakeRaft) leader() raft.ID           { return r.view.Lead }
func (r *fakeRaft) isLeader() bool            { return r.view.Lead == 1 }
func (r *fakeRaft) hasLeader() bool           { return r.view.Lead != raft.None }
func (r *fakeRaft) isActive() bool            { return !r.inactive }
func (r *fakeRaft) readIndex(id uint64)       { r.readIndexes = append(r.readIndexes, id) }
func (r *fakeRaft) processReady(*event.Event) {}

func (r *fakeRaft) propose(data []byte) error {
	r.proposals = append(r.proposals, data)
	return nil
}

func (r *fakeRaft) proposeConfChange(cc raft.ConfChange) error {
	r.confChanges = append(r.confChanges, cc)
	return nil
}

func (r *fakeRaft) applyConfChange(cc raft.ConfChange) (raft.ConfState, error) {
	r.applied = append(r.applied, cc)
	return raft.ConfState{}, nil
}

func (r *fakeRaft) transferLeadership(to raft.ID) error {
	r.transferee = to
	return nil
}

// readState returns the response to the most recent ReadIndex request.
func (r *fakeRaft) readState(index raft.Index) raft.ReadState {
	return raft.ReadState{Context: r.readIndexes[len(r.readIndexes)-1], Index: index}
}

// fixture provides the dependencies for testing one component without a Server. The member is n1, the leader of three.
// The Host and Raft are fakes; the data directory, the state machine and the proposer are real.
type fixture struct {
	t        *testing.T
	host     *fakeHost
	raft     *fakeRaft
	env      *env
	dir      *DataDir
	state    *stateMachine
	lock     *backendLock
	proposer *proposer
	handled  []api.OpID // requests that were passed to the fixture in its role as a handler
}

func newFixture(t *testing.T, cfg config.Config) *fixture {
	t.Helper()
	cfg.Nodes = 3
	cfg, err := cfg.Complete()
	must(t, err)
	f := &fixture{
		t: t, host: newFakeHost(), raft: &fakeRaft{view: raft.View{Lead: 1, Role: raft.Leader, Term: 1}},
		state: &stateMachine{}, lock: &backendLock{}, proposer: &proposer{},
	}
	f.env = &env{host: f.host, config: &cfg, id: 1, incarnation: 1, clock: clock.NominalClock()}
	f.dir = &DataDir{env: f.env, path: t.TempDir(), disk: disk.New()}
	must(t, f.dir.create())
	t.Cleanup(func() { must(t, f.dir.close()) })
	f.state.inject(f.env, f.dir)
	must(t, f.state.open(0))
	f.proposer.inject(f.env, f.raft, f.state, f)
	return f
}

func (f *fixture) serve(req *api.Request, _ *event.Event)          { f.handled = append(f.handled, req.ID) }
func (f *fixture) submit(p proposal, e *event.Event)               { f.serve(p.Request, e) }
func (f *fixture) authenticate(req *api.Request, e *event.Event)   { f.serve(req, e) }
func (f *fixture) reauthenticate(req *api.Request, e *event.Event) { f.serve(req, e) }

func (f *fixture) defragFinished(blocked []*api.Request, e *event.Event) {
	for _, req := range blocked {
		f.serve(req, e)
	}
}

// put writes a key directly to the state machine.
func (f *fixture) put(key, value string) {
	txn := f.state.kv.Write()
	txn.Put([]byte(key), []byte(value), 0, false)
	f.state.notify(txn.End(), newEvent())
}

// takeTask removes the oldest scheduled task of a kind, and advances the clock to its time.
func (f *fixture) takeTask(kind event.Kind) *event.Task {
	f.t.Helper()
	i := f.taskIndex(kind)
	if i < 0 {
		f.t.Fatalf("no %v task is scheduled", kind)
	}
	item := f.host.tasks[i]
	f.host.tasks, f.host.now = slices.Delete(f.host.tasks, i, i+1), max(f.host.now, item.At)
	return &item.Value
}

func (f *fixture) taskIndex(kind event.Kind) int {
	return slices.IndexFunc(f.host.tasks, func(item clock.Item[event.Task]) bool { return item.Value.Kind == kind })
}

func (f *fixture) hasTask(kind event.Kind) bool { return f.taskIndex(kind) >= 0 }

// response returns the only response that the client op has received.
func (f *fixture) response(op api.OpID) *api.Response {
	f.t.Helper()
	equal(f.t, fmt.Sprint("number of responses to request ", op), len(f.host.responses[op]), 1)
	return f.host.responses[op][0]
}

func (f *fixture) wantNoResponse(op api.OpID) {
	f.t.Helper()
	equal(f.t, fmt.Sprint("number of responses to request ", op), len(f.host.responses[op]), 0)
}

// proposed decodes the only proposal since the last call.
func (f *fixture) proposed() *pb.InternalRaftRequest {
	f.t.Helper()
	equal(f.t, "number of proposals", len(f.raft.proposals), 1)
	var r pb.InternalRaftRequest
	must(f.t, proto.Unmarshal(f.raft.proposals[0], &r))
	f.raft.proposals = nil
	return &r
}

// newEvent returns an event that is suitable for any step, including the application of an entry.
func newEvent() *event.Event { return &event.Event{ID: 1, Payload: &event.Applied{}} }

func request(op api.OpID, body api.Body) *api.Request {
	return &api.Request{ID: op, Caller: &api.Caller{}, Body: body}
}

func putBody(key, value string) *api.Put {
	return &api.Put{PutOp: mvcc.PutOp{Key: []byte(key), Value: []byte(value)}}
}

func getBody(key string) *api.Get { return &api.Get{RangeOp: mvcc.RangeOp{Key: []byte(key)}} }
