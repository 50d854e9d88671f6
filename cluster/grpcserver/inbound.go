package grpcserver

import (
	"net"

	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/budget"
)

// gRPC buffers a message until it is complete and has no hook for limiting how many do so at once, so a client could
// send most of a large message on each of thousands of streams. The server therefore counts the data that arrives on a
// connection until a handler has decoded it. If all connections together hold too much, it closes the worst.

// Sizes in bytes of the header of an HTTP/2 frame, and of the prefix of a gRPC message.
const (
	frameHeaderLen   = 9
	messagePrefixLen = 5
)

// meteredConn charges the DATA frames that are read from an HTTP/2 connection.
type meteredConn struct {
	net.Conn
	conn   *conn
	skip   int // bytes until the next frame header
	header [frameHeaderLen]byte
	have   int // bytes of header read so far
	isData bool
}

func (c *conn) metered(plain net.Conn) net.Conn {
	return &meteredConn{Conn: plain, conn: c, skip: len(http2.ClientPreface)}
}

func (m *meteredConn) Read(b []byte) (int, error) {
	n, err := m.Conn.Read(b)
	if data := m.countData(b[:n]); data > 0 {
		m.conn.addUndecoded(int64(data))
		m.conn.port.owner.shedInbound()
	}
	return n, err
}

// countData follows the frames in b, the next bytes of the connection, and returns how many are payload of DATA frames.
func (m *meteredConn) countData(b []byte) (data int) {
	for len(b) > 0 {
		n := min(m.skip, len(b))
		if m.skip, b = m.skip-n, b[n:]; m.isData {
			data += n
		}
		n = copy(m.header[m.have:], b)
		if m.have, b = m.have+n, b[n:]; m.have == frameHeaderLen {
			h := &m.header
			m.skip, m.have = int(h[0])<<16|int(h[1])<<8|int(h[2]), 0
			m.isData = http2.FrameType(h[3]) == http2.FrameData
		}
	}
	return data
}

// addUndecoded changes the bytes charged to c by n, but not below 0. A closed connection has none.
func (c *conn) addUndecoded(n int64) {
	for {
		before := c.undecoded.Load()
		after := max(0, before+n)
		if !c.open() {
			after = 0
		}
		if c.undecoded.CompareAndSwap(before, after) {
			c.port.owner.shares.inbound.used.Add(after - before)
			if after == 0 || c.open() {
				return
			}
		}
	}
}

// decoded releases the bytes of a message that a handler has received from c.
func (c *conn) decoded(m any) {
	if m, ok := m.(proto.Message); ok && !c.isHTTP {
		c.addUndecoded(-int64(messagePrefixLen + proto.Size(m)))
	}
}

// shedInbound closes the connection with the most undecoded data, if there is too much in total.
func (f *Server) shedInbound() {
	if f.shares.inbound.used.Load() <= budget.Transfer {
		return
	}
	var worst *conn
	for _, p := range *f.ports.Load() {
		if l := p.current.Load(); l != nil {
			worst = l.mostUndecoded(worst)
		}
	}
	if worst != nil {
		_ = worst.Close() // the client finds out by itself
	}
}

// mostUndecoded returns the connection with the most undecoded data among those of l and worst, which may be nil.
func (l *listener) mostUndecoded(worst *conn) *conn {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		if worst == nil || c.undecoded.Load() > worst.undecoded.Load() {
			worst = c
		}
	}
	return worst
}

// meteredStream releases the messages that a streaming handler receives.
type meteredStream struct{ grpc.ServerStream }

func (s meteredStream) RecvMsg(m any) error {
	err := s.ServerStream.RecvMsg(m)
	if err == nil {
		connOf(s.Context()).decoded(m)
	}
	return err
}
