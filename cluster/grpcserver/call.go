package grpcserver

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/opcode"
)

// call is a command from an external client, queued for the session.
type call struct {
	command     control.Command
	onResponse  func(*api.Op) // receives each response on the session's goroutine; must not block; may be nil
	before      func() bool   // if not nil, runs first on the session's goroutine; false drops the command
	received    time.Time
	connectedAt time.Time   // when the connection was opened
	deadline    time.Time   // the client's deadline, or zero
	realTime    bool        // see control.PendingCall.RealTime
	charged     int64       // bytes of shares.watches, for a watch
	gone        atomic.Bool // whether the caller has stopped waiting
	op          api.OpID    // ID in the session, or 0 while queued; session goroutine only
}

// roundTrip sends a request to the simulated member and waits for the result.
func (f *Server) roundTrip(ctx context.Context, m proto.Message) (*api.Op, error) {
	if n := 2 * int64(proto.Size(m)); n > smallMessage { // the message, and the text of its command
		if !f.shares.requests.charge(n) {
			return nil, errOverloaded
		}
		defer f.shares.requests.release(n)
	}
	c, err := f.prepare(ctx, f.nextRPC(), m)
	if err != nil {
		return nil, err
	}
	result := make(chan *api.Op, 1)
	c.onResponse = func(o *api.Op) { result <- f.holdResult(ctx, o) }
	f.queue.put(c)
	select {
	case o := <-result:
		if o.Err != "" {
			return nil, asStatus(o.Err)
		}
		f.programs.observe(connOf(ctx), o)
		return o, nil
	case <-ctx.Done():
		f.cancel(c)
		return nil, status.FromContextError(ctx.Err()).Err()
	}
}

// invoke is like roundTrip but returns the etcd response message.
func invoke[M proto.Message](ctx context.Context, f *Server, m proto.Message) (out M, err error) {
	o, err := f.roundTrip(ctx, m)
	if err == nil {
		out = etcdctl.GRPCResponse(o).(M)
	}
	return out, err
}

// nextRPC allocates the ID of a new call.
func (f *Server) nextRPC() api.RPC { return api.RPC{ID: int(f.lastRPC.Add(1))} }

// prepare converts a request received on the connection of ctx into a call.
func (f *Server) prepare(ctx context.Context, rpc api.RPC, m proto.Message) (*call, error) {
	from := connOf(ctx)
	by := api.Caller{Via: from.port.id, RPC: rpc}
	by.Client, by.Program = f.programs.identify(ctx, m)
	token := cmp.Or(header(ctx, rpctypes.TokenFieldNameGRPC), header(ctx, rpctypes.TokenFieldNameSwagger))
	by.Token = f.tokens.decrypt(strings.TrimPrefix(token, "Bearer "))
	if _, logsIn := m.(*pb.AuthenticateRequest); logsIn {
		by.Token = rand.Text() // the random salt for the token that the member issues
	}
	by.RequireLeader = header(ctx, rpctypes.MetadataRequireLeaderKey) == rpctypes.MetadataHasLeader
	if !utf8.ValidString(header(ctx, rpctypes.MetadataClientAPIVersionKey)) {
		return nil, rpctypes.ErrGRPCInvalidClientAPIVersion
	}
	made, err := command.FromExternal(by, m)
	if err != nil {
		return nil, asStatus(err.Error())
	}
	c := &call{command: made, received: time.Now(), connectedAt: from.accepted, before: from.open}
	c.deadline, _ = ctx.Deadline()
	c.realTime = needsRealTime(ctx)
	return c, nil
}

func header(ctx context.Context, name string) string {
	if values := metadata.ValueFromIncomingContext(ctx, name); len(values) > 0 {
		return values[0]
	}
	return ""
}

// Actions on pending calls; see client.ExternalActions.
const (
	actionCancel   = "cancel"
	actionSlow     = "slow"
	actionFast     = "fast"
	actionProgress = "progress"
)

// externalAction returns the command that applies an action to the given calls, or to all if none are given.
func externalAction(what string, calls ...api.RPC) control.Command {
	c := control.Command{Kind: opcode.ExternalCall, Action: &command.ExternalCall{Verb: what, Calls: calls}}
	c.Text = command.Text(&c)
	return c
}

// cancel abandons a call whose client has stopped waiting. A call that is still queued is simply removed; otherwise the
// session is told to cancel it.
func (f *Server) cancel(c *call) {
	c.gone.Store(true)
	if f.queue.remove(c) {
		return
	}
	f.queue.put(&call{
		command: externalAction(actionCancel, c.command.ClientAction.RPC),
		before:  func() bool { return f.forget(c) },
	})
}

// forget stops delivering responses to c and reports whether it was pending in the session.
func (f *Server) forget(c *call) bool {
	if f.pending[c.op] != c {
		return false
	}
	delete(f.pending, c.op)
	return true
}

// PendingCalls returns the calls that have no response yet, oldest first. It omits watches.
func (f *Server) PendingCalls() (out []control.PendingCall) {
	calls := f.queue.peek()
	for _, c := range f.pending {
		calls = append(calls, c)
	}
	calls = slices.DeleteFunc(calls, func(c *call) bool {
		return c.command.ClientAction == nil || c.command.Kind == opcode.ClientWatch || c.gone.Load()
	})
	now := time.Now()
	for _, c := range calls {
		w := control.PendingCall{
			ClientAction: c.command.ClientAction, Waited: virtual(now.Sub(c.received)),
			ConnectedFor: virtual(c.received.Sub(c.connectedAt)), RealTime: c.realTime,
		}
		if !c.deadline.IsZero() {
			w.Timeout = max(1, virtual(c.deadline.Sub(c.received)))
		}
		out = append(out, w)
	}
	for _, p := range *f.ports.Load() {
		out = append(out, p.listener.heldConnections(now)...)
	}
	for i := range out {
		out[i].Name = cmp.Or(f.s.View().ClientName(out[i].Client), out[i].Program)
	}
	slices.SortFunc(out, func(a, b control.PendingCall) int { return a.RPC.ID - b.RPC.ID })
	return out
}

func virtual(d time.Duration) clock.Time { return clock.Time(d.Microseconds()) }

// queue holds calls until the session's goroutine takes them.
type queue struct {
	mu    sync.Mutex
	calls []*call
	ready chan struct{}
	wake  func()
}

func (q *queue) put(c *call) {
	q.mu.Lock()
	q.calls = append(q.calls, c)
	q.mu.Unlock()
	q.signal()
}

// signal wakes the session's goroutine.
func (q *queue) signal() {
	if q.wake != nil {
		q.wake()
	}
	select {
	case q.ready <- struct{}{}:
	default: // already signaled
	}
}

func (q *queue) take() (calls []*call) {
	q.mu.Lock()
	defer q.mu.Unlock()
	calls, q.calls = q.calls, nil
	return calls
}

func (q *queue) peek() []*call {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.Clone(q.calls)
}

// remove removes c and reports whether it was still queued.
func (q *queue) remove(c *call) bool {
	q.mu.Lock()
	i := slices.Index(q.calls, c)
	if i >= 0 {
		q.calls = slices.Delete(q.calls, i, i+1)
	}
	q.mu.Unlock()
	q.signal() // the list of waiting calls has changed
	return i >= 0
}

// removeAll removes the given calls and returns how many of them were still queued.
func (q *queue) removeAll(among map[*call]bool) int {
	q.mu.Lock()
	defer q.mu.Unlock()
	before := len(q.calls)
	q.calls = slices.DeleteFunc(q.calls, func(c *call) bool { return among[c] })
	return before - len(q.calls)
}
