package grpcserver

import (
	"bufio"
	"context"
	"math"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/tap"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/budget"
)

// Anybody who can reach a port can make the server allocate, with or without credentials. Each stage of a call
// therefore has a share of memory. A call that does not fit gets etcd's error for an overloaded member. See also
// inbound.go and codec.go.

// shares holds the bytes in use at each stage, for all ports together.
type shares struct {
	conns    share // connections that have sent something
	streams  share // open gRPC calls and their headers
	watches  share // watches and their keys
	inbound  share // messages that are being received
	requests share // requests that are waiting for their response
	results  share // results that have been read from a member
	outbound share // encoded responses that their clients have not read yet
}

// share counts the bytes in use, up to budget.Transfer. It is safe for concurrent use.
type share struct{ used atomic.Int64 }

// charge records n more bytes and reports whether they fit. A single user may exceed the limit.
func (s *share) charge(n int64) bool {
	if now := s.used.Add(n); now > budget.Transfer && now > n {
		s.release(n)
		return false
	}
	return true
}

func (s *share) release(n int64) { s.used.Add(-n) }

// Sizes in bytes.
const (
	// smallMessage is the size up to which a request or response counts as part of its stream. Large ones thus cannot
	// crowd out the requests that renew leases or repair the cluster.
	smallMessage = 8 << 10
	connBytes    = 32 << 10 // estimated memory of the buffers and goroutines of a connection
	streamBytes  = 16 << 10 // estimated memory of an open call, mostly the stacks of its goroutines
	watchBytes   = 4 << 10  // estimated memory of a watch, besides its keys
	maxHeaders   = 32 << 10
	streamWindow = 64 << 10 // what a client may send on a stream before the handler asks for it
	connWindow   = 1 << 20
	readBuffer   = 8 << 10
)

// errOverloaded is etcd's error for a request that a member has no room for.
var errOverloaded = asStatus(apierr.ErrTooManyRequests.Error())

// limitOptions returns the gRPC options that bound the memory of connections and calls.
func (f *Server) limitOptions(maxMessage int) []grpc.ServerOption {
	return []grpc.ServerOption{
		grpc.MaxRecvMsgSize(min(maxMessage, budget.Request)), grpc.MaxSendMsgSize(math.MaxInt32),
		grpc.MaxHeaderListSize(maxHeaders), grpc.ReadBufferSize(readBuffer),
		grpc.StaticStreamWindowSize(streamWindow), grpc.StaticConnWindowSize(connWindow),
		grpc.InTapHandle(f.admitStream), grpc.ForceServerCodecV2(codec{f}),
	}
}

// admit waits for the first byte from r, and then charges c until it is closed. It reports whether c may be served.
func (c *conn) admit(r *bufio.Reader) bool {
	conns := &c.port.owner.shares.conns
	if _, err := r.Peek(1); err != nil || !conns.charge(connBytes) {
		return false
	}
	if c.charged.Store(true); !c.open() {
		c.uncharge()
	}
	return true
}

// uncharge releases everything that is charged to c, which has been closed.
func (c *conn) uncharge() {
	if c.charged.Swap(false) {
		c.port.owner.shares.conns.release(connBytes)
	}
	c.addUndecoded(0)
	c.port.owner.connClosed.Store(true)
}

// admitStream charges a new call until it ends. gRPC calls it before it starts a goroutine for the call.
func (f *Server) admitStream(ctx context.Context, info *tap.Info) (context.Context, error) {
	n := int64(streamBytes)
	for name, values := range info.Header {
		for _, v := range values {
			n += int64(len(name) + len(v))
		}
	}
	if !f.shares.streams.charge(n) {
		return nil, rpctypes.ErrGRPCRequestTooManyRequests
	}
	context.AfterFunc(ctx, func() { f.shares.streams.release(n) })
	return ctx, nil
}

// holdResult charges the result of o until the call of ctx ends. If the result does not fit, holdResult returns a
// failed operation instead. It must be called on the session's goroutine, so that results cannot pile up uncharged.
func (f *Server) holdResult(ctx context.Context, o *api.Op) *api.Op {
	switch n := o.ResponseBytes(); {
	case n <= smallMessage:
	case f.shares.results.charge(n):
		context.AfterFunc(ctx, func() { f.shares.results.release(n) })
	case o.Mutates(): // it has taken effect, and a timeout is the one error that leaves this open
		return &api.Op{Err: apierr.ErrTimeout}
	default:
		return &api.Op{Err: apierr.ErrTooManyRequests.Error()}
	}
	return o
}
