package grpcserver

import (
	"context"
	"errors"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"etcdscope/cluster/etcdctl"
)

// register registers etcd's services with server. All unary methods of rpc.proto share one handler.
func (f *Server) register(server grpc.ServiceRegistrar) {
	streams := map[protoreflect.Name]func(grpc.ServerStream) error{
		"Watch": f.watch, "LeaseKeepAlive": f.keepAlive, "Snapshot": f.snapshot, "RangeStream": f.rangeStream,
	}
	services := pb.File_rpc_proto.Services()
	for i := range services.Len() {
		service := services.Get(i)
		desc := &grpc.ServiceDesc{ServiceName: string(service.FullName())}
		for j := range service.Methods().Len() {
			m := service.Methods().Get(j)
			if handle := streams[m.Name()]; handle != nil {
				desc.Streams = append(desc.Streams, streaming(string(m.Name()), m.IsStreamingClient(), handle))
			} else if request, err := protoregistry.GlobalTypes.FindMessageByName(m.Input().FullName()); err == nil {
				desc.Methods = append(desc.Methods, unary(string(m.Name()), request, f.handleUnary))
			}
		}
		server.RegisterService(desc, nil)
	}
	f.registerLocks(server)
	grpc_health_v1.RegisterHealthServer(server, health.NewServer())
}

// handler handles a unary RPC.
type handler func(ctx context.Context, request proto.Message) (proto.Message, error)

func unary(name string, request protoreflect.MessageType, handle handler) grpc.MethodDesc {
	return grpc.MethodDesc{
		MethodName: name,
		Handler: func(_ any, ctx context.Context, read func(any) error, _ grpc.UnaryServerInterceptor) (_ any, err error) {
			defer recoverHandler(&err)
			m := request.New().Interface()
			if err := read(m); err != nil {
				return nil, decodingError(err)
			}
			connOf(ctx).decoded(m)
			return handle(ctx, m)
		},
	}
}

func streaming(name string, bidi bool, handle func(grpc.ServerStream) error) grpc.StreamDesc {
	return grpc.StreamDesc{
		StreamName: name, ServerStreams: true, ClientStreams: bidi,
		Handler: func(_ any, s grpc.ServerStream) (err error) {
			defer recoverHandler(&err)
			return handle(meteredStream{s})
		},
	}
}

// handleUnary forwards a unary request to the member.
func (f *Server) handleUnary(ctx context.Context, request proto.Message) (proto.Message, error) {
	if r, ok := request.(*pb.DowngradeRequest); ok {
		return f.downgrade(ctx, r)
	}
	if err := checkPeerURLs(request); err != nil {
		return nil, err
	}
	o, err := f.roundTrip(ctx, request)
	if err != nil {
		return nil, err
	}
	m := etcdctl.GRPCResponse(o)
	if login, ok := m.(*pb.AuthenticateResponse); ok {
		login.Token = f.tokens.encrypt(login.Token)
	}
	if list, ok := m.(interface{ GetMembers() []*pb.Member }); ok {
		f.setClientURLs(connOf(ctx), list.GetMembers())
	}
	return m, nil
}

// keepAlive implements Lease.LeaseKeepAlive, handling one request at a time.
func (f *Server) keepAlive(s grpc.ServerStream) error {
	for {
		r := new(pb.LeaseKeepAliveRequest)
		if err := s.RecvMsg(r); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		m, err := f.handleUnary(s.Context(), r)
		if err == nil {
			err = s.SendMsg(m)
		}
		if err != nil {
			return err
		}
	}
}
