package grpcserver

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/httpserver"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Options configures a Server.
type Options struct {
	// Listen opens a member's client port. It is called whenever the member starts; see Ports.
	Listen     func(id raft.ID) (net.Listener, error)
	TLS        *tls.Config      // nil disables TLS
	EditMember func(*pb.Member) // if not nil, can modify members in responses; called on any goroutine
	Wake       func()           // called when Serve has work; must not block; not needed with Run
}

// Server connects external clients to a session. Except for Do, its methods must be called on the goroutine that owns
// the session.
type Server struct {
	options  Options
	queue    queue
	callers  callers
	programs programs
	tokens   tokenCipher
	shares   shares
	lastRPC  atomic.Int64 // ID of the latest call
	busy     sync.WaitGroup
	tasks    chan func()     // functions passed to Do
	ended    <-chan struct{} // closed once Run has stopped executing tasks
	end      func()

	httpBudget  *httpserver.Budget
	connClosed  atomic.Bool  // see collectAbandoned
	collectedAt atomic.Int64 // in Unix seconds

	ports   atomic.Pointer[[]*port] // indexed by member ID minus 1; handlers read the addresses
	s       *session.Session
	pending map[api.OpID]*call // calls that await a response from the session
	rewrite rewriteState
	pace    pace
	stalls  stalls
}

// New returns a Server for s and opens the ports of all running members.
func New(s *session.Session, o Options) (*Server, error) {
	tokens, err := newTokenCipher()
	if err != nil {
		return nil, err
	}
	f := &Server{options: o, tokens: tokens, pending: map[api.OpID]*call{}, tasks: make(chan func())}
	f.httpBudget, f.stalls.behind = httpserver.NewBudget(), map[*watchStream]bool{}
	life, end := context.WithCancel(context.Background())
	f.ended, f.end = life.Done(), end
	f.queue.ready, f.queue.wake = make(chan struct{}, 1), o.Wake
	f.ports.Store(new([]*port))
	f.attach(s)
	f.rewrite.pending = !s.ExternalHistoryIntact() // history was rewritten while not serving
	err = f.handleRewrite()
	if err == nil && !f.rewrite.pending {
		err = f.syncPorts()
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// Attach replaces the session being served and closes all connections.
func (f *Server) Attach(s *session.Session) {
	f.closePorts()
	s.Unsubscribe(false)
	f.attach(s)
}

func (f *Server) attach(s *session.Session) {
	f.s, f.pace = s, pace{}
	s.Subscribe(f.onResponse)
	f.skipUsedIDs()
}

// Serve passes queued requests to the session and updates the ports to match the members. It does not advance time.
// While the session is rewound, requests stay queued, so that browsing history does not fork it. Serve can be called
// again after an error.
func (f *Server) Serve() error {
	if err := f.handleRewrite(); err != nil || f.rewrite.pending {
		return err
	}
	f.updateHorizon()
	if f.s.Pos() < f.s.End() {
		return nil
	}
	err := f.syncPorts()
	for _, c := range f.queue.take() {
		f.admit(c)
	}
	return err
}

// admit executes the command of one call in the session.
func (f *Server) admit(c *call) {
	if c.gone.Load() {
		return
	}
	if c.before != nil && !c.before() {
		return
	}
	concealed, err := f.concealPassword(c.command)
	if err == nil {
		err = f.s.Do(concealed)
	}
	switch {
	case c.onResponse == nil:
	case err != nil:
		c.onResponse(&api.Op{State: api.OpFailed, Err: rejectionMessage(err)})
	default:
		c.op = f.s.Event(f.s.Pos()).Op
		f.pending[c.op] = c
		f.stalls.noteTraffic(int64(len(c.command.Text)))
	}
}

// onResponse forwards a response from the session to the call that is waiting for it.
func (f *Server) onResponse(o *api.Op) {
	c := f.pending[o.ID]
	if o.State != api.OpPending {
		delete(f.pending, o.ID)
	}
	switch {
	case c != nil:
		c.onResponse(o)
	case o.State == api.OpPending: // a watch without a client, after a load or rewind
		f.queue.put(&call{command: externalAction(actionCancel, o.Caller.RPC)})
	}
}

// skipUsedIDs ensures that new calls do not reuse an ID that the session has already seen.
func (f *Server) skipUsedIDs() {
	f.lastRPC.Add(max(0, int64(f.s.MaxCallID())-f.lastRPC.Load()))
}

// syncPorts updates the ports to match the members' processes.
func (f *Server) syncPorts() (err error) {
	processes, ports := f.s.Processes(), *f.ports.Load()
	for len(ports) < len(processes) {
		more := append(ports[:len(ports):len(ports)], &port{owner: f, id: raft.ID(len(ports) + 1)})
		f.ports.Store(&more)
		ports = more
	}
	for i, p := range ports {
		var now state.Process
		if i < len(processes) {
			now = processes[i]
		}
		err = errors.Join(err, p.sync(now))
	}
	return err
}

// closePorts closes all ports and drops all queued and pending calls.
func (f *Server) closePorts() {
	for _, p := range *f.ports.Load() {
		p.close()
	}
	f.queue.take()
	clear(f.pending)
}

// Close closes all connections and waits for the Server's goroutines to exit. It does not close the session.
func (f *Server) Close() {
	f.end()
	f.closePorts()
	f.busy.Wait()
	f.s.Unsubscribe(f.callers.active())
}

// Endpoints returns the members' client URLs in order of ID. The URL is empty if the member's port was never opened.
func (f *Server) Endpoints() (urls []string) {
	for _, p := range *f.ports.Load() {
		urls = append(urls, p.url(nil))
	}
	return urls
}

// ConnectionCount returns the number of open connections.
func (f *Server) ConnectionCount() int { return f.callers.count() }
