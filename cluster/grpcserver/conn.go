package grpcserver

import (
	"context"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/peer"

	"etcdscope/cluster/api"
	"etcdscope/cluster/control"
)

// listener accepts the connections of one life of a member.
type listener struct {
	net.Listener
	port    *port
	largest int                           // bytes of a message
	thaw    atomic.Pointer[chan struct{}] // is closed when the member goes on; nil: it is not paused

	lock   sync.Mutex
	conns  map[*conn]bool
	broken bool
}

func newListener(inner net.Listener, p *port, largest int) *listener {
	return &listener{Listener: inner, port: p, largest: largest, conns: map[*conn]bool{}}
}

// Accept takes the next connection for which there is room.
func (l *listener) Accept() (net.Conn, error) {
	for {
		inner, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if c := l.keep(inner); c != nil {
			l.port.front.queue.ring()
			return c, nil
		}
		_ = inner.Close() // nothing was said over it
	}
}

func (l *listener) keep(inner net.Conn) *conn {
	l.lock.Lock()
	defer l.lock.Unlock()
	if l.broken {
		return nil
	}
	client, ok := l.port.front.callers.come()
	if !ok {
		return nil
	}
	c := &conn{Conn: inner, listener: l, client: client, closed: make(chan struct{}), came: time.Now()}
	if l.thaw.Load() != nil {
		c.number = l.port.front.number()
	}
	l.conns[c] = true
	return c
}

// freeze stops, or lets go on, all answers: a paused process says nothing, and the system still takes connections and
// bytes.
func (l *listener) freeze(paused bool) {
	switch thaw := l.thaw.Load(); {
	case paused && thaw == nil:
		l.thaw.Store(new(make(chan struct{})))
	case !paused && thaw != nil:
		l.thaw.Store(nil)
		close(*thaw)
	}
}

// breakAll closes the port and all its connections. Whether that goes well helps nobody: the member is gone.
func (l *listener) breakAll() {
	_ = l.Close()
	l.lock.Lock()
	conns := l.conns
	l.conns, l.broken = nil, true
	l.lock.Unlock()
	for c := range conns {
		l.port.front.callers.cut()
		_ = c.Close()
	}
}

// lives says whether the process that listens here still does.
func (l *listener) lives() bool {
	l.lock.Lock()
	defer l.lock.Unlock()
	return !l.broken
}

// conn is the connection of a program. On the screen it is a client of its own.
type conn struct {
	net.Conn
	*listener
	client int
	closed chan struct{}
	once   sync.Once
	number api.RPC // under which it waits for the greeting
	came   time.Time

	greeted  atomic.Bool
	greeting chan struct{} // is closed when one is sent that had to wait; nil: none had
}

// Write sends once the member is not paused. Reading goes on meanwhile: requests wait in the simulation, where they are
// seen. gRPC reads nothing before its greeting is sent, so that waits aside: else nobody would notice a program leave.
func (c *conn) Write(b []byte) (int, error) {
	switch {
	case c.greeting != nil:
		<-c.greeting
	case c.thaw.Load() != nil && !c.greeted.Load():
		later := slices.Clone(b)
		c.greeting = make(chan struct{})
		c.port.front.busy.Go(func() {
			defer close(c.greeting)
			_, _ = c.send(later) // the next write finds out, too
		})
		return len(b), nil
	}
	return c.send(b)
}

func (c *conn) send(b []byte) (int, error) {
	c.wait()
	c.greeted.Store(true)
	return c.Conn.Write(b)
}

// ungreeted are the programs that wait for a paused member to say its first word.
func (l *listener) ungreeted(now time.Time) (out []control.PendingCall) {
	if l == nil || l.thaw.Load() == nil {
		return nil
	}
	l.lock.Lock()
	defer l.lock.Unlock()
	for c := range l.conns {
		if !c.greeted.Load() {
			by := api.Caller{Via: l.port.id, Client: c.client, RPC: c.number}
			out = append(out, control.PendingCall{
				ClientAction: &control.ClientAction{Caller: by}, Waited: virtual(now.Sub(c.came)),
			})
		}
	}
	return out
}

func (c *conn) wait() {
	if thaw := c.thaw.Load(); thaw != nil {
		select {
		case <-*thaw:
		case <-c.closed:
		}
	}
}

// Close frees the client's number.
func (c *conn) Close() error {
	c.once.Do(func() {
		close(c.closed)
		c.lock.Lock()
		delete(c.conns, c)
		c.lock.Unlock()
		c.port.front.callers.leave(c.client)
		c.port.front.queue.ring()
	})
	return c.Conn.Close()
}

func (c *conn) open() bool {
	select {
	case <-c.closed:
		return false
	default:
		return true
	}
}

// RemoteAddr is how a handler finds its connection: gRPC hands nothing else on.
func (c *conn) RemoteAddr() net.Addr { return remote{c.Conn.RemoteAddr(), c} }

type remote struct {
	net.Addr
	conn *conn
}

func connOf(ctx context.Context) *conn {
	p, _ := peer.FromContext(ctx)
	return p.Addr.(remote).conn
}

const (
	firstClient    = 2 // c1 stays the user's own
	lastClient     = 99
	maxConnections = 16_384 // the members need files, too

	// comesBack is how long a program whose connection broke may take to try again: gRPC's longest pause.
	comesBack = 2 * time.Minute
)

// callers counts the connections, and gives each the number of a client. Many share one only when all are taken.
type callers struct {
	lock  sync.Mutex
	uses  [lastClient + 1]int
	n     int
	cutAt time.Time // when a member last broke a connection
}

func (c *callers) come() (client int, ok bool) {
	c.lock.Lock()
	defer c.lock.Unlock()
	if c.n >= maxConnections {
		return 0, false
	}
	client = firstClient
	for i := firstClient; i <= lastClient; i++ {
		if c.uses[i] < c.uses[client] {
			client = i
		}
	}
	c.uses[client]++
	c.n++
	return client, true
}

func (c *callers) leave(client int) {
	c.lock.Lock()
	defer c.lock.Unlock()
	c.uses[client]--
	c.n--
}

func (c *callers) cut() {
	c.lock.Lock()
	defer c.lock.Unlock()
	c.cutAt = time.Now()
}

func (c *callers) count() int {
	c.lock.Lock()
	defer c.lock.Unlock()
	return c.n
}

// there says whether a program is connected, or would be if its member ran.
func (c *callers) there() bool {
	c.lock.Lock()
	defer c.lock.Unlock()
	return c.n > 0 || !c.cutAt.IsZero() && time.Since(c.cutAt) < comesBack
}
