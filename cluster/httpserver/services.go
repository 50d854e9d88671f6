package httpserver

import (
	"context"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
)

// Services is a grpc.ServiceRegistrar that registers each service with a gRPC server and also makes it available to the
// gateway. It counts the calls from both for /metrics. All services must be registered before the first call.
type Services struct {
	server     grpc.ServiceRegistrar
	maxMessage int
	unary      map[string]func(ctx context.Context, decode func(any) error) (any, error) // by full method name
	streams    map[string]func(grpc.ServerStream) error

	started, handled *prometheus.CounterVec
}

// NewServices returns a registrar for server. maxMessage is the size in bytes of the largest request that it accepts.
func NewServices(server grpc.ServiceRegistrar, maxMessage int) *Services {
	labels := []string{"grpc_type", "grpc_service", "grpc_method"}
	return &Services{
		server: server, maxMessage: maxMessage,
		unary:   map[string]func(context.Context, func(any) error) (any, error){},
		streams: map[string]func(grpc.ServerStream) error{},
		started: counterVec("grpc_server_started_total", "Number of RPCs that have started.", labels...),
		handled: counterVec("grpc_server_handled_total", "Number of RPCs that have ended, by status code.",
			append(labels, "grpc_code")...),
	}
}

// RegisterService implements grpc.ServiceRegistrar.
func (s *Services) RegisterService(desc *grpc.ServiceDesc, impl any) {
	counted := *desc
	counted.Methods, counted.Streams = slices.Clone(desc.Methods), slices.Clone(desc.Streams)
	for i, m := range desc.Methods {
		handle := func(v any, ctx context.Context, decode func(any) error, f grpc.UnaryServerInterceptor) (any, error) {
			s.started.WithLabelValues("unary", desc.ServiceName, m.MethodName).Inc()
			response, err := m.Handler(v, ctx, decode, f)
			s.handled.WithLabelValues("unary", desc.ServiceName, m.MethodName, codeOf(err)).Inc()
			return response, err
		}
		counted.Methods[i].Handler = handle
		s.unary["/"+desc.ServiceName+"/"+m.MethodName] = func(ctx context.Context, decode func(any) error) (any, error) {
			return handle(impl, ctx, decode, nil)
		}
	}
	for i, m := range desc.Streams {
		kind := "server_stream"
		if m.ClientStreams {
			kind = "bidi_stream"
		}
		handle := func(v any, stream grpc.ServerStream) error {
			s.started.WithLabelValues(kind, desc.ServiceName, m.StreamName).Inc()
			err := m.Handler(v, stream)
			s.handled.WithLabelValues(kind, desc.ServiceName, m.StreamName, codeOf(err)).Inc()
			return err
		}
		counted.Streams[i].Handler = handle
		s.streams["/"+desc.ServiceName+"/"+m.StreamName] = func(ss grpc.ServerStream) error { return handle(impl, ss) }
	}
	s.server.RegisterService(&counted, impl)
}

// codeOf returns the name of the status code that gRPC sends for a handler's error.
func codeOf(err error) string {
	s, ok := status.FromError(err)
	if !ok {
		s = status.FromContextError(err)
	}
	return s.Code().String()
}
