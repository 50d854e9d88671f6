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

// call is a command of a program on its way into the session.
type call struct {
	command control.Command
	hear    func(*api.Op) // is called by the owner with every answer, and must not wait; nil: there is none
	before  func() bool   // is called by the owner first; false drops the command; may be nil
	came    time.Time
	since   time.Time   // its connection is there
	due     time.Time   // when its program gives up; zero: never
	gone    atomic.Bool // nobody waits for it any more
	op      api.OpID    // the owner's: what the session calls it; 0: it has not been given yet
}

// ask lets a member answer one request.
func (f *Server) ask(ctx context.Context, m proto.Message) (*api.Op, error) {
	c, err := f.prepare(ctx, f.number(), m)
	if err != nil {
		return nil, err
	}
	answer := make(chan *api.Op, 1)
	c.hear = func(o *api.Op) { answer <- o }
	f.queue.put(c)
	select {
	case o := <-answer:
		if o.Err != "" {
			return nil, asStatus(o.Err)
		}
		return o, nil
	case <-ctx.Done():
		f.cancel(c)
		return nil, status.FromContextError(ctx.Err()).Err()
	}
}

// answer is ask for who wants etcd's message.
func answer[M proto.Message](ctx context.Context, f *Server, m proto.Message) (out M, err error) {
	o, err := f.ask(ctx, m)
	if err == nil {
		out = etcdctl.Answer(o).(M)
	}
	return out, err
}

// number is that of a new call.
func (f *Server) number() api.RPC { return api.RPC{ID: int(f.numbers.Add(1))} }

// prepare makes the command for a message that came over the connection of ctx.
func (f *Server) prepare(ctx context.Context, rpc api.RPC, m proto.Message) (*call, error) {
	from := connOf(ctx)
	by := api.Caller{Via: from.port.id, Client: from.client, RPC: rpc}
	token := cmp.Or(header(ctx, rpctypes.TokenFieldNameGRPC), header(ctx, rpctypes.TokenFieldNameSwagger))
	by.Token = strings.TrimPrefix(token, "Bearer ")
	if _, logsIn := m.(*pb.AuthenticateRequest); logsIn {
		by.Token = rand.Text() // see Asker.Salt
	}
	by.RequireLeader = header(ctx, rpctypes.MetadataRequireLeaderKey) == rpctypes.MetadataHasLeader
	if !utf8.ValidString(header(ctx, rpctypes.MetadataClientAPIVersionKey)) {
		return nil, rpctypes.ErrGRPCInvalidClientAPIVersion
	}
	made, err := command.FromOutside(by, m)
	if err != nil {
		return nil, asStatus(err.Error())
	}
	c := &call{command: made, came: time.Now(), since: from.came, before: from.open}
	c.due, _ = ctx.Deadline()
	return c, nil
}

func header(ctx context.Context, name string) string {
	if values := metadata.ValueFromIncomingContext(ctx, name); len(values) > 0 {
		return values[0]
	}
	return ""
}

// What a program does about calls that have not ended: see client.Deeds.
const (
	cancels      = "cancel"
	lags         = "slow"
	catchesUp    = "fast"
	asksProgress = "progress"
)

// deed is the command for one of them; without calls it is about all.
func deed(what string, calls ...api.RPC) control.Command {
	c := control.Command{Kind: opcode.ExternalCall, Action: &command.Outside{Deed: what, Calls: calls}}
	c.Text = command.Text(&c)
	return c
}

// cancel says that nobody waits for a call any more. The session hears of that only if it has heard of the call.
func (f *Server) cancel(c *call) {
	c.gone.Store(true)
	if f.queue.remove(c) {
		return
	}
	f.queue.put(&call{command: deed(cancels, c.command.ClientAction.RPC), before: func() bool { return f.forget(c) }})
}

// forget says whether a call was waiting for the session's answer, and lets it hear no more.
func (f *Server) forget(c *call) bool {
	if f.asked[c.op] != c {
		return false
	}
	delete(f.asked, c.op)
	return true
}

// Waiting lists the requests that have no answer yet, the oldest first. Watches are none of them.
func (f *Server) Waiting() (out []control.PendingCall) {
	calls := f.queue.look()
	for _, c := range f.asked {
		calls = append(calls, c)
	}
	calls = slices.DeleteFunc(calls, func(c *call) bool {
		return c.command.ClientAction == nil || c.command.Kind == opcode.ClientWatch || c.gone.Load()
	})
	now := time.Now()
	for _, c := range calls {
		w := control.PendingCall{
			ClientAction: c.command.ClientAction, Waited: virtual(now.Sub(c.came)), ConnectedFor: virtual(c.came.Sub(c.since)),
		}
		if !c.due.IsZero() {
			w.Timeout = max(1, virtual(c.due.Sub(c.came)))
		}
		out = append(out, w)
	}
	for _, p := range *f.ports.Load() {
		out = append(out, p.listener.ungreeted(now)...)
	}
	slices.SortFunc(out, func(a, b control.PendingCall) int { return a.RPC.ID - b.RPC.ID })
	return out
}

func virtual(d time.Duration) clock.Time { return clock.Time(d.Microseconds()) }

// queue keeps calls until the owner of the session has time for them.
type queue struct {
	lock  sync.Mutex
	calls []*call
	bell  chan struct{}
	wake  func()
}

func (q *queue) put(c *call) {
	q.lock.Lock()
	q.calls = append(q.calls, c)
	q.lock.Unlock()
	q.ring()
}

// ring lets the owner look.
func (q *queue) ring() {
	if q.wake != nil {
		q.wake()
	}
	select {
	case q.bell <- struct{}{}:
	default: // it rings already
	}
}

func (q *queue) take() (calls []*call) {
	q.lock.Lock()
	defer q.lock.Unlock()
	calls, q.calls = q.calls, nil
	return calls
}

func (q *queue) look() []*call {
	q.lock.Lock()
	defer q.lock.Unlock()
	return slices.Clone(q.calls)
}

// remove says whether a call was still there.
func (q *queue) remove(c *call) bool {
	q.lock.Lock()
	i := slices.Index(q.calls, c)
	if i >= 0 {
		q.calls = slices.Delete(q.calls, i, i+1)
	}
	q.lock.Unlock()
	q.ring() // whoever shows who waits has something new to show
	return i >= 0
}
