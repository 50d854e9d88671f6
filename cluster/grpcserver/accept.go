package grpcserver

import (
	"bufio"
	"context"
	"crypto/tls"
	"net"
	"time"

	"golang.org/x/net/http2"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/peer"
)

// gRPC and HTTP share a member's client port. The first bytes of a connection decide which server gets it, so requests
// cost nothing extra. etcd does the same with cmux, which cannot keep a connection waiting as hold does.

const (
	// handshakeTimeout is how long a client may take to complete TLS and send its first bytes, and again for HTTP/2.
	handshakeTimeout = 20 * time.Second
	// httpWriteTimeout is how long an HTTP client may refuse to read. Until then its response occupies memory.
	httpWriteTimeout = time.Minute
	// acceptRetry is the delay after a failure to accept a connection, such as for lack of file descriptors.
	acceptRetry = 100 * time.Millisecond
)

// serve dispatches the connections of l until it is closed.
func (l *listener) serve() {
	for l.alive() {
		c, err := l.accept()
		if err == nil {
			l.port.owner.busy.Go(c.dispatch)
			continue
		}
		select {
		case <-l.grpc.closed:
		case <-time.After(acceptRetry):
		}
	}
}

// dispatch passes c to the gRPC server or the HTTP server, or closes it.
func (c *conn) dispatch() {
	s := &sniffedConn{Conn: c, unread: bufio.NewReader(c)}
	if !c.hold(s.unread) || !c.handOver(s) {
		_ = c.Close() // the client has gone or speaks neither protocol
	}
}

// hold waits while the member is paused or has not joined the cluster yet. In both cases the kernel completes the TCP
// handshake, but no process responds, so gRPC clients use another endpoint. hold reads ahead into r only to notice a
// disconnect, and reports whether c is still open.
func (c *conn) hold(r *bufio.Reader) bool {
	defer c.held.Store(false)
	thaw := c.thaw.Load()
	if thaw == nil {
		return true
	}
	c.rpc = c.port.owner.nextRPC()
	c.held.Store(true)
	c.port.owner.queue.signal()
	read := make(chan error, 1)
	go func() {
		_, err := r.Peek(r.Size())
		read <- err
	}()
	select {
	case err := <-read:
		if err == nil { // the buffer is full
			c.wait()
		}
		return err == nil
	case <-*thaw:
		err := c.SetReadDeadline(time.Now())
		<-read //nolint:errcheck // the read ends with the deadline that was just set
		return err == nil
	}
}

// handOver performs the TLS handshake, if any, and reports whether one of the servers has taken the connection.
func (c *conn) handOver(s *sniffedConn) bool {
	if c.SetReadDeadline(time.Now().Add(handshakeTimeout)) != nil || !c.admit(s.unread) {
		return false
	}
	if c.tls != nil {
		secure := tls.Server(s, c.tls)
		if secure.Handshake() != nil {
			return false
		}
		s = &sniffedConn{Conn: secure, unread: bufio.NewReader(secure), auth: credentials.TLSInfo{
			State:          secure.ConnectionState(),
			CommonAuthInfo: credentials.CommonAuthInfo{SecurityLevel: credentials.PrivacyAndIntegrity},
		}}
	}
	const method = len("PRI ")
	first, err := s.unread.Peek(method)
	if err != nil || c.SetReadDeadline(time.Time{}) != nil {
		return false
	}
	if string(first) == http2.ClientPreface[:method] {
		return c.grpc.put(&sniffedConn{Conn: c.metered(s), auth: s.auth})
	}
	c.isHTTP = true
	return c.http.put(s)
}

// withProtocols returns a copy of config, which may be nil, that negotiates HTTP/1.1 with every client that offers it.
// That leaves HTTP/2 to gRPC clients, which offer nothing else.
func withProtocols(config *tls.Config) *tls.Config {
	if config = config.Clone(); config != nil {
		config.NextProtos = []string{"http/1.1", "h2"}
	}
	return config
}

// sniffedConn is a connection whose first bytes have already been read into a buffer.
type sniffedConn struct {
	net.Conn
	unread *bufio.Reader        // nil once it is empty
	auth   credentials.AuthInfo // the result of the TLS handshake, or nil
}

func (s *sniffedConn) Read(b []byte) (int, error) {
	if s.unread != nil && s.unread.Buffered() > 0 {
		return s.unread.Read(b)
	}
	s.unread = nil
	return s.Conn.Read(b)
}

// peerOf describes an HTTP connection as gRPC describes its own.
func peerOf(c net.Conn) *peer.Peer {
	return &peer.Peer{Addr: c.RemoteAddr(), LocalAddr: c.LocalAddr(), AuthInfo: c.(*sniffedConn).auth}
}

// handshakeDone is the transport credentials of a gRPC server whose connections have already been through TLS.
type handshakeDone struct {
	credentials.TransportCredentials
}

func afterHandshake() credentials.TransportCredentials {
	return handshakeDone{insecure.NewCredentials()}
}

func (handshakeDone) ServerHandshake(c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	return c, c.(*sniffedConn).auth, nil
}

// backlog is a net.Listener for the connections of one protocol.
type backlog struct {
	addr   net.Addr
	conns  chan net.Conn
	closed <-chan struct{}
	shut   func()
}

func newBacklog(addr net.Addr) *backlog {
	ctx, cancel := context.WithCancel(context.Background())
	return &backlog{addr: addr, conns: make(chan net.Conn), closed: ctx.Done(), shut: cancel}
}

// put waits until the server accepts c, and reports whether it did.
func (b *backlog) put(c net.Conn) bool {
	select {
	case b.conns <- c:
		return true
	case <-b.closed:
		return false
	}
}

func (b *backlog) Accept() (net.Conn, error) {
	select {
	case c := <-b.conns:
		return c, nil
	case <-b.closed:
		return nil, net.ErrClosed
	}
}

func (b *backlog) Close() error {
	b.shut()
	return nil
}

func (b *backlog) Addr() net.Addr { return b.addr }
