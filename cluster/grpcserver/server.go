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
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Options say how the members are reached.
type Options struct {
	// Listen opens the port of a member. It is called whenever the member starts; see Ports.
	Listen func(id raft.ID) (net.Listener, error)
	TLS    *tls.Config      // nil: none
	Member func(*pb.Member) // may change what programs are told of a member, from any goroutine; may be nil
	Wake   func()           // tells the owner that Serve has something to do; must not wait; Run needs none
}

// Server stands between real programs and a session. Only the owner of the session may call it, but for Do.
type Server struct {
	options Options
	queue   queue
	callers callers
	numbers atomic.Int64 // of the newest call
	busy    sync.WaitGroup
	orders  chan func()     // for Run
	ended   <-chan struct{} // there will be no Run any more
	end     func()

	ports atomic.Pointer[[]*port] // of member 1, 2, …; handlers read their addresses
	s     *session.Session
	asked map[api.OpID]*call // that the session has not answered
	past  past
	pace  pace
}

// New opens the ports of the members that run.
func New(s *session.Session, o Options) (*Server, error) {
	f := &Server{options: o, asked: map[api.OpID]*call{}, orders: make(chan func())}
	life, end := context.WithCancel(context.Background())
	f.ended, f.end = life.Done(), end
	f.queue.bell, f.queue.wake = make(chan struct{}, 1), o.Wake
	f.ports.Store(new([]*port))
	f.attach(s)
	f.past.owed = !s.ExternalHistoryIntact() // while no port was open
	err := f.keepTrue()
	if err == nil && !f.past.owed {
		err = f.follow()
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// Attach puts another session behind the ports. All connections break.
func (f *Server) Attach(s *session.Session) {
	f.hangUp()
	s.Unsubscribe(false)
	f.attach(s)
}

func (f *Server) attach(s *session.Session) {
	f.s, f.pace = s, pace{}
	s.Subscribe(f.heard)
	f.countOn()
}

// Serve gives the session what programs have asked, and lets the ports be as the members are. It lets no time pass. In
// the past it holds all requests back: who only looks changes nothing. After an error it can be called again.
func (f *Server) Serve() error {
	if err := f.keepTrue(); err != nil || f.past.owed {
		return err
	}
	f.holdBack()
	if f.s.Pos() < f.s.End() {
		return nil
	}
	err := f.follow()
	for _, c := range f.queue.take() {
		f.admit(c)
	}
	return err
}

// admit gives the session one command of a program.
func (f *Server) admit(c *call) {
	if c.gone.Load() {
		return
	}
	if c.before != nil && !c.before() {
		return
	}
	err := f.s.Do(c.command)
	switch {
	case c.hear == nil:
	case err != nil:
		c.hear(&api.Op{State: api.OpFailed, Err: refusal(err)})
	default:
		c.op = f.s.Event(f.s.Pos()).Op
		f.asked[c.op] = c
	}
}

// heard passes on what an event has brought to a request.
func (f *Server) heard(o *api.Op) {
	c := f.asked[o.ID]
	if o.State != api.OpPending {
		delete(f.asked, o.ID)
	}
	switch {
	case c != nil:
		c.hear(o)
	case o.State == api.OpPending: // a watch of a program that has left, in a run that was loaded or gone back in
		f.queue.put(&call{command: deed(cancels, o.Caller.RPC)})
	}
}

// countOn makes sure that no call gets the number of one that the session knows from elsewhere.
func (f *Server) countOn() {
	f.numbers.Add(max(0, int64(f.s.MaxCallID())-f.numbers.Load()))
}

// follow lets the ports be as the members are.
func (f *Server) follow() (err error) {
	processes, ports := f.s.Processes(), *f.ports.Load()
	for len(ports) < len(processes) {
		more := append(ports[:len(ports):len(ports)], &port{front: f, id: raft.ID(len(ports) + 1)})
		f.ports.Store(&more)
		ports = more
	}
	for i, p := range ports {
		var now state.Process
		if i < len(processes) {
			now = processes[i]
		}
		err = errors.Join(err, p.follow(now))
	}
	return err
}

// hangUp closes all ports, and forgets what was asked at them.
func (f *Server) hangUp() {
	for _, p := range *f.ports.Load() {
		p.close()
	}
	f.queue.take()
	clear(f.asked)
}

// Close breaks all connections, and returns when no goroutine is left. The session stays as it is.
func (f *Server) Close() {
	f.end()
	f.hangUp()
	f.busy.Wait()
	f.s.Unsubscribe(f.callers.there())
}

// Endpoints are the URLs of the members, in order of their IDs; "" for one that has not had a port yet.
func (f *Server) Endpoints() (urls []string) {
	for _, p := range *f.ports.Load() {
		urls = append(urls, p.url(nil))
	}
	return urls
}

// Connections is how many are open.
func (f *Server) Connections() int { return f.callers.count() }
