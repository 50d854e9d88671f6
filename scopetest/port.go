package scopetest

import (
	"context"
	"net"
	"syscall"

	"google.golang.org/grpc/test/bufconn"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// port is a member's in-memory listener.
type port struct {
	*bufconn.Listener
	at address
}

// socketBytes is the buffer size of a connection.
const socketBytes = 256 << 10

func (c *Cluster) listen(id raft.ID) (net.Listener, error) {
	p := &port{bufconn.Listen(socketBytes), addressOf(api.MemberName(id))}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ports[string(p.at)] = p
	return p, nil
}

// Addr returns the address that the member advertises to clients.
func (p *port) Addr() net.Addr { return p.at }

func (p *port) dial(ctx context.Context) (net.Conn, error) {
	conn, err := p.DialContext(ctx)
	if err != nil && ctx.Err() == nil {
		err = &net.OpError{Op: "dial", Net: p.at.Network(), Addr: p.at, Err: syscall.ECONNREFUSED}
	}
	return conn, err
}

// address is a host and a port, such as n1:2379.
type address string

func addressOf(member string) address { return address(member + ":2379") }

// Network returns "tcp", like a real address.
func (address) Network() string { return "tcp" }

func (a address) String() string { return string(a) }
