// Package httpserver serves the HTTP half of a member's client port: the JSON gateway under /v3/, /version, /health,
// /livez, /readyz and /metrics. Package grpcserver accepts the connections and hands over those that speak HTTP/1.
//
// The gateway is etcd's generated code. It calls the member's gRPC handlers in the same process and with the context of
// the HTTP connection, so a JSON request is authenticated, recorded and displayed exactly like a gRPC request.
//
// The counterparts in etcd are server/embed/serve.go and server/etcdserver/api/etcdhttp.
package httpserver

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc/peer"

	"etcdscope/cluster/state"
)

// Member is the simulated member behind a Server. Its methods are called concurrently, with the context of a request.
type Member interface {
	// Status returns the member's current state. It fails if ctx ends first or the member is down.
	Status(ctx context.Context) (*Status, error)
	// Read makes the member perform a read, and returns a gRPC status error if it fails.
	Read(ctx context.Context, serializable bool) error
}

// Status is an immutable copy of the state of a running member.
type Status struct {
	*state.MemberView
	Metrics        state.Metrics
	RequestTimeout time.Duration
}

// isLearner reports whether the member has applied a membership in which it is a learner.
func (s *Status) isLearner() bool {
	for _, m := range s.Members {
		if m.ID == uint64(s.ID) {
			return m.IsLearner
		}
	}
	return false
}

// Config configures a Server. All fields but Routes are required.
type Config struct {
	Member   Member
	Services *Services // the gRPC services that the gateway calls
	Routes   []Route   // gateway routes in addition to those of etcd's rpc.proto
	Budget   *Budget   // may be shared by several servers
	// Peer describes a connection. The gRPC handlers get the result from peer.FromContext.
	Peer func(net.Conn) *peer.Peer
}

// Limits on connections. etcd allows 1 MB of headers, waits five minutes for them, and never closes an idle connection.
const (
	maxHeaderBytes = 16 << 10
	readTimeout    = 20 * time.Second // applies to the headers, and again to the body
	idleTimeout    = 2 * time.Minute  // longer than Prometheus's default scrape interval
)

// Server is the HTTP server of one incarnation of a member.
type Server struct {
	http   http.Server
	cancel context.CancelFunc
	conns  sync.WaitGroup
}

// New returns a Server that is ready to Serve.
func New(c Config) (*Server, error) {
	gateway, err := newGateway(c.Services, c.Routes)
	if err != nil {
		return nil, err
	}
	registry, mux := prometheus.NewRegistry(), http.NewServeMux()
	registry.MustRegister(c.Services.started, c.Services.handled)
	mux.Handle("/v3/", gateway)
	mux.Handle("/v3beta/", asV3(gateway))
	mux.Handle("/version", onlyGet(serveVersion))
	mux.Handle("/metrics", metricsHandler(c.Member, registry))
	newHealth(c.Member, registry).register(mux)

	ctx, cancel := context.WithCancel(context.Background())
	s := &Server{cancel: cancel}
	s.http = http.Server{
		Handler:           controlAccess(c.Budget.limit(mux, c.Services.maxMessage)),
		MaxHeaderBytes:    maxHeaderBytes,
		ReadHeaderTimeout: readTimeout,
		IdleTimeout:       idleTimeout,
		ErrorLog:          log.New(io.Discard, "", 0), // the terminal belongs to the UI
		BaseContext:       func(net.Listener) context.Context { return ctx },
		ConnContext:       func(ctx context.Context, nc net.Conn) context.Context { return peer.NewContext(ctx, c.Peer(nc)) },
		ConnState:         s.track,
	}
	return s, nil
}

func (s *Server) track(_ net.Conn, now http.ConnState) {
	switch now {
	case http.StateNew:
		s.conns.Add(1)
	case http.StateClosed:
		s.conns.Done()
	}
}

// Serve serves the connections of l until l is closed. It then closes them, and returns once their handlers have.
func (s *Server) Serve(l net.Listener) {
	_ = s.http.Serve(l) // the error only says that l was closed
	s.cancel()
	_ = s.http.Close() // can only fail to close l again
	s.conns.Wait()
}

// onlyGet rejects all methods but GET.
func onlyGet(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			w.Header().Set("Allow", http.MethodGet)
			http.Error(w, "Method Not Allowed", http.StatusMethodNotAllowed)
			return
		}
		h(w, r)
	}
}

// write sends a response body. If that fails the client has gone, and there is nobody to tell.
func write(w io.Writer, body string) { _, _ = io.WriteString(w, body) }
