package httpserver

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/etcdserverpb/gw"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Route maps a POST request to a gRPC method for which there is no generated gateway code.
type Route struct {
	Path              string // such as /v3/lock/lock
	Method            string // such as /v3lockpb.Lock/Lock
	Request, Response protoreflect.MessageType
	Stream            bool // whether the method has a stream of responses
}

// newGateway returns the JSON gateway, with etcd's options for the encoding.
func newGateway(services *Services, routes []Route) (http.Handler, error) {
	mux := runtime.NewServeMux(runtime.WithMarshalerOption(runtime.MIMEWildcard, &runtime.JSONPb{
		MarshalOptions:   protojson.MarshalOptions{UseProtoNames: true},
		UnmarshalOptions: protojson.UnmarshalOptions{DiscardUnknown: true},
	}))
	ctx, conn := context.Background(), inProcess{services}
	err := errors.Join(
		gw.RegisterKVHandlerClient(ctx, mux, pb.NewKVClient(conn)),
		gw.RegisterWatchHandlerClient(ctx, mux, pb.NewWatchClient(conn)),
		gw.RegisterLeaseHandlerClient(ctx, mux, pb.NewLeaseClient(conn)),
		gw.RegisterClusterHandlerClient(ctx, mux, pb.NewClusterClient(conn)),
		gw.RegisterMaintenanceHandlerClient(ctx, mux, pb.NewMaintenanceClient(conn)),
		gw.RegisterAuthHandlerClient(ctx, mux, pb.NewAuthClient(conn)),
	)
	for _, route := range routes {
		err = errors.Join(err, mux.HandlePath(http.MethodPost, route.Path, route.handler(mux, conn)))
	}
	return mux, err
}

// asV3 serves the paths of etcd 3.3, which begin with /v3beta/.
func asV3(gateway http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		r = r.Clone(r.Context())
		r.URL.Path = strings.Replace(r.URL.Path, "/v3beta/", "/v3/", 1)
		gateway.ServeHTTP(w, r)
	}
}

// handler does for the route what the generated code does for other methods.
func (route Route) handler(mux *runtime.ServeMux, conn inProcess) runtime.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request, _ map[string]string) {
		in, out := runtime.MarshalerForRequest(mux, r)
		request := route.Request.New().Interface()
		ctx, err := runtime.AnnotateContext(r.Context(), mux, r, route.Method)
		if err != nil {
			runtime.HTTPError(r.Context(), mux, out, w, r, err)
			return
		}
		answered := runtime.NewServerMetadataContext(ctx, runtime.ServerMetadata{HeaderMD: responseHeader()})
		if err = in.NewDecoder(r.Body).Decode(request); err != nil && !errors.Is(err, io.EOF) {
			err = status.Error(codes.InvalidArgument, err.Error())
		} else if route.Stream {
			var next func() (proto.Message, error)
			if next, err = route.open(ctx, conn, request); err == nil {
				runtime.ForwardResponseStream(answered, mux, out, w, r, next)
			}
		} else {
			response := route.Response.New().Interface()
			if err = conn.Invoke(ctx, route.Method, request, response); err == nil {
				runtime.ForwardResponseMessage(answered, mux, out, w, r, response)
			}
		}
		if err != nil {
			runtime.HTTPError(ctx, mux, out, w, r, err)
		}
	}
}

// open starts the route's stream, and returns a function that receives the next response.
func (route Route) open(
	ctx context.Context, conn inProcess, request proto.Message,
) (func() (proto.Message, error), error) {
	s, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, route.Method)
	if err != nil {
		return nil, err
	}
	return func() (proto.Message, error) {
		response := route.Response.New().Interface()
		return response, s.RecvMsg(response)
	}, s.SendMsg(request)
}
