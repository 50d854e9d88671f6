package grpcserver

import (
	"context"
	"crypto/tls"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/peer"

	"etcdscope/cluster/api"
	"etcdscope/cluster/control"
)

// listener accepts connections for one incarnation of a member.
type listener struct {
	net.Listener
	port       *port
	maxMessage int                           // maximum message size in bytes
	thaw       atomic.Pointer[chan struct{}] // closed when the member responds again; nil while it does
	tls        *tls.Config                   // nil without TLS
	grpc, http *backlog

	mu     sync.Mutex
	conns  map[*conn]bool
	broken bool
}

func newListener(inner net.Listener, p *port, maxMessage int) *listener {
	return &listener{
		Listener: inner, port: p, maxMessage: maxMessage, tls: withProtocols(p.owner.options.TLS),
		grpc: newBacklog(inner.Addr()), http: newBacklog(inner.Addr()), conns: map[*conn]bool{},
	}
}

// accept returns the next connection. It closes connections that exceed the limit.
func (l *listener) accept() (*conn, error) {
	for {
		inner, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if c := l.keep(inner); c != nil {
			l.port.owner.queue.signal()
			return c, nil
		}
		// The connection was never used, so an error from closing it does not matter.
		_ = inner.Close()
	}
}

func (l *listener) keep(inner net.Conn) *conn {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.broken {
		return nil
	}
	if !l.port.owner.callers.acquire() {
		return nil
	}
	c := &conn{Conn: inner, listener: l, closed: make(chan struct{}), accepted: time.Now()}
	l.conns[c] = true
	return c
}

// freeze blocks or unblocks writes on all connections of the listener. This models a process that is paused or not
// ready to serve clients, which sends nothing while the kernel still accepts connections and data for it.
func (l *listener) freeze(silent bool) {
	switch thaw := l.thaw.Load(); {
	case silent && thaw == nil:
		l.thaw.Store(new(make(chan struct{})))
	case !silent && thaw != nil:
		l.thaw.Store(nil)
		close(*thaw)
	}
}

// closeAll closes the listener and all its connections. Errors are ignored because the member is down.
func (l *listener) closeAll() {
	_ = l.Close()
	l.mu.Lock()
	conns := l.conns
	l.conns, l.broken = nil, true
	l.mu.Unlock()
	l.grpc.shut()
	l.http.shut()
	for c := range conns {
		l.port.owner.callers.cut()
		_ = c.Close()
	}
}

// alive reports whether the member incarnation behind l is still running.
func (l *listener) alive() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.broken
}

// conn is the connection of an external client.
type conn struct {
	net.Conn
	*listener
	membership
	closed chan struct{}
	once   sync.Once
	// rpc identifies the connection in the list of pending calls while it is held.
	rpc      api.RPC
	accepted time.Time

	held      atomic.Bool  // whether the connection is waiting in hold; rpc is set first
	charged   atomic.Bool  // whether it counts in shares.conns
	undecoded atomic.Int64 // bytes received that no handler has decoded; see inbound.go
	isHTTP    bool         // set before the connection is passed to a server
}

// Write blocks while the member is paused. Reads continue, so that requests wait visibly in the simulation.
func (c *conn) Write(b []byte) (int, error) {
	c.wait()
	if c.isHTTP {
		if err := c.SetWriteDeadline(time.Now().Add(httpWriteTimeout)); err != nil {
			return 0, err
		}
	}
	return c.Conn.Write(b)
}

// heldConnections returns the new connections that are waiting for the member to respond.
func (l *listener) heldConnections(now time.Time) (out []control.PendingCall) {
	if l == nil || l.thaw.Load() == nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		if c.held.Load() {
			by := api.Caller{Via: l.port.id, Client: l.port.owner.programs.guess(c), RPC: c.rpc}
			out = append(out, control.PendingCall{
				ClientAction: &control.ClientAction{Caller: by}, Waited: virtual(now.Sub(c.accepted)),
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

// Close closes the connection.
func (c *conn) Close() error {
	c.once.Do(func() {
		close(c.closed)
		c.uncharge()
		c.mu.Lock()
		delete(c.conns, c)
		c.mu.Unlock()
		c.port.owner.programs.release(c, !c.alive())
		c.port.owner.callers.release()
		c.port.owner.queue.signal()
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

// RemoteAddr returns an address that carries c, which is the only way to pass the connection through gRPC to a handler.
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
	// maxConnections leaves memory and file descriptors for the members.
	maxConnections = 12_000

	// reconnectWindow is how long a disconnected client may take to reconnect. It is gRPC's maximum backoff.
	reconnectWindow = 2 * time.Minute
)

// callers counts connections.
type callers struct {
	mu    sync.Mutex
	n     int
	cutAt time.Time // when a member last closed a connection
}

// acquire counts a new connection and reports whether it is within the limit.
func (c *callers) acquire() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.n >= maxConnections {
		return false
	}
	c.n++
	return true
}

func (c *callers) release() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.n--
}

func (c *callers) cut() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cutAt = time.Now()
}

func (c *callers) count() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.n
}

// active reports whether a client is connected or is likely to be reconnecting.
func (c *callers) active() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.n > 0 || !c.cutAt.IsZero() && time.Since(c.cutAt) < reconnectWindow
}
