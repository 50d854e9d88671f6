package grpcserver

import (
	"fmt"
	"math"
	"net"
	"strconv"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Ports listens on a host: member 1 on port first, the others on the ports that etcd's examples give them, 22379, 32379
// and so on, or, behind another first port, on the next ones. With first 0 the system chooses, once for each member.
func Ports(host string, first int) func(raft.ID) (net.Listener, error) {
	chosen := map[raft.ID]int{}
	return func(id raft.ID) (net.Listener, error) {
		n := chosen[id]
		if first != 0 {
			n = portNumber(first, int(id))
		}
		l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(n)))
		if err == nil {
			chosen[id] = l.Addr().(*net.TCPAddr).Port
		}
		return l, err
	}
}

// EtcdPort is where etcdctl looks for etcd when it is told nothing.
const EtcdPort = 2379

func portNumber(first, member int) int {
	switch {
	case first != EtcdPort || member == 1:
		return first + member - 1
	case member*10_000+EtcdPort <= 32379: // systems give higher ports to outgoing connections
		return member*10_000 + EtcdPort
	}
	return 22379 + member
}

// port is where one member listens: not while it is down, and in silence while it is paused.
type port struct {
	front *Server
	id    raft.ID
	addr  atomic.Pointer[net.Addr] // nil: it was never open

	// The rest is the owner's.
	listener *listener // nil: closed
	server   *grpc.Server
	inc      uint32    // of the process that listens
	failed   time.Time // when it could not be opened
}

// againAfter is how long a port that somebody else has is left alone.
const againAfter = 200 * time.Millisecond

// follow lets the port be as the member's process is. That it cannot be opened is said once.
func (p *port) follow(now state.Process) error {
	if !now.Up || now.Incarnation != p.inc {
		p.close()
	}
	if now.Up && p.listener == nil && (p.failed.IsZero() || time.Since(p.failed) >= againAfter) {
		known := !p.failed.IsZero()
		p.failed, p.inc = time.Time{}, now.Incarnation
		if err := p.open(); err != nil {
			if p.failed = time.Now(); !known {
				return fmt.Errorf("%s: %w", api.MemberName(p.id), err)
			}
		}
	}
	if p.listener != nil {
		p.listener.freeze(now.Paused)
	}
	return nil
}

func (p *port) open() error {
	f := p.front
	inner, err := f.options.Listen(p.id)
	if err != nil {
		return err
	}
	p.addr.Store(new(inner.Addr()))
	largest := f.s.View().Config.Flags.MaxMessage()
	l, server := newListener(inner, p, largest), grpc.NewServer(f.serverOptions(largest)...)
	f.register(server)
	p.listener, p.server = l, server
	f.busy.Go(func() { _ = server.Serve(l) }) // it ends when the port is closed
	return nil
}

// serverOptions are etcd's defaults, but for the time that a connection has to say what it is.
func (f *Server) serverOptions(largest int) []grpc.ServerOption {
	options := []grpc.ServerOption{
		grpc.MaxRecvMsgSize(largest), grpc.MaxSendMsgSize(math.MaxInt32), grpc.WaitForHandlers(true),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 5 * time.Second}),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: 2 * time.Hour, Timeout: 20 * time.Second}),
		grpc.ConnectionTimeout(20 * time.Second),
	}
	if f.options.TLS != nil {
		options = append(options, grpc.Creds(credentials.NewTLS(f.options.TLS)))
	}
	return options
}

// close breaks the connections at once, as the death of a process does. Their handlers end soon after.
func (p *port) close() {
	if p.listener == nil {
		return
	}
	p.listener.breakAll()
	p.front.busy.Go(p.server.Stop)
	p.listener, p.server = nil, nil
}

// url is where the member is found by a program that has reached this machine at an address; that may be nil.
func (p *port) url(reached net.Addr) string {
	addr := p.addr.Load()
	if addr == nil {
		return ""
	}
	at, scheme := *addr, "http://"
	if p.front.options.TLS != nil {
		scheme = "https://"
	}
	if own, ok := at.(*net.TCPAddr); ok && own.IP.IsUnspecified() {
		here := net.IPv4(127, 0, 0, 1)
		if r, ok := reached.(*net.TCPAddr); ok {
			here = r.IP
		}
		at = &net.TCPAddr{IP: here, Port: own.Port}
	}
	return scheme + at.String()
}
