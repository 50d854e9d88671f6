package grpcserver

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"etcdscope/cluster/api"
	"etcdscope/cluster/httpserver"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Ports returns a function for Options.Listen that listens on host. The parameter first is the port of member 1. If it
// is EtcdPort, members 2 and 3 use 22379 and 32379 as in etcd's examples; otherwise ports are consecutive. If first is
// 0, the system picks a port for each member, and the member keeps that port across restarts.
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

// EtcdPort is etcd's default client port.
const EtcdPort = 2379

func portNumber(first, member int) int {
	switch {
	case first != EtcdPort || member == 1:
		return first + member - 1
	case member*10_000+EtcdPort <= 32379: // higher ports are in the ephemeral range
		return member*10_000 + EtcdPort
	}
	return 22379 + member
}

// port is a member's client port. It is closed while the member is down, and unresponsive while the member is paused or
// has not joined the cluster yet.
type port struct {
	owner   *Server
	id      raft.ID
	addr    atomic.Pointer[net.Addr] // nil until first opened
	current atomic.Pointer[listener] // the latest listener, for other goroutines

	// The remaining fields belong to the session's goroutine.
	listener    *listener // nil while closed
	server      *grpc.Server
	incarnation uint32    // incarnation that the listener belongs to
	failed      time.Time // when opening last failed
}

// listenRetry is the interval between attempts to open a port that is in use.
const listenRetry = 200 * time.Millisecond

// sync opens, closes or freezes the port to match the member's process. A failure to open it is reported only once.
func (p *port) sync(now state.Process) error {
	if !now.Up || now.Incarnation != p.incarnation {
		p.close()
	}
	if now.Up && p.listener == nil && (p.failed.IsZero() || time.Since(p.failed) >= listenRetry) {
		known := !p.failed.IsZero()
		p.failed, p.incarnation = time.Time{}, now.Incarnation
		if err := p.open(now); err != nil {
			if p.failed = time.Now(); !known {
				return fmt.Errorf("%s: %w", api.MemberName(p.id), err)
			}
		}
	}
	if p.listener != nil {
		p.listener.freeze(isSilent(now))
	}
	return nil
}

// isSilent reports whether a running member leaves its clients waiting. etcd binds its client port at once, but accepts
// connections only when it has joined the cluster (server/embed/serve.go).
func isSilent(p state.Process) bool { return p.Paused || !p.Serving }

func (p *port) open(now state.Process) error {
	f := p.owner
	inner, err := f.options.Listen(p.id)
	if err != nil {
		return err
	}
	p.addr.Store(new(inner.Addr()))
	maxMessage := f.s.View().Config.Flags.MaxMessage()
	l, server := newListener(inner, p, maxMessage), grpc.NewServer(f.serverOptions(maxMessage)...)
	services := httpserver.NewServices(server, maxMessage)
	f.register(services)
	web, err := httpserver.New(httpserver.Config{
		Member: p, Services: services, Routes: lockRoutes(), Budget: f.httpBudget, Peer: peerOf,
	})
	if err != nil {
		return errors.Join(err, inner.Close())
	}
	l.freeze(isSilent(now))
	p.listener, p.server = l, server
	p.current.Store(l)
	// All three return when the port is closed.
	f.busy.Go(l.serve)
	f.busy.Go(func() { _ = server.Serve(l.grpc) })
	f.busy.Go(func() { web.Serve(l.http) })
	return nil
}

// serverOptions returns etcd's default gRPC options, plus a shorter handshake timeout and limits on memory.
func (f *Server) serverOptions(maxMessage int) []grpc.ServerOption {
	options := []grpc.ServerOption{
		grpc.WaitForHandlers(true),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 5 * time.Second}),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: 2 * time.Hour, Timeout: 20 * time.Second}),
		grpc.ConnectionTimeout(handshakeTimeout),
	}
	if f.options.TLS != nil {
		options = append(options, grpc.Creds(afterHandshake()))
	}
	return append(options, f.limitOptions(maxMessage)...)
}

// close closes all connections immediately, as a process crash does. Their handlers return soon after.
func (p *port) close() {
	if p.listener == nil {
		return
	}
	p.listener.closeAll()
	p.owner.busy.Go(p.server.Stop)
	p.listener, p.server = nil, nil
}

// url returns the member's client URL. reached is the local address through which the requesting client connected to
// this machine, or nil if unknown.
func (p *port) url(reached net.Addr) string {
	addr := p.addr.Load()
	if addr == nil {
		return ""
	}
	at, scheme := *addr, "http://"
	if p.owner.options.TLS != nil {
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
