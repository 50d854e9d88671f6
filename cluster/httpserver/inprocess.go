package httpserver

import (
	"context"
	"io"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// inProcess is a gRPC client connection that calls the handlers of Services directly. etcd's gateway dials the member's
// own port instead, where all HTTP clients appear as one peer with the member's certificate.
type inProcess struct{ *Services }

// responseHeader returns the metadata that a gRPC server sends. The gateway turns it into an HTTP header.
func responseHeader() metadata.MD { return metadata.Pairs("content-type", "application/grpc") }

// incoming returns the context in which a handler sees the metadata that the gateway sends.
func incoming(ctx context.Context) context.Context {
	md, _ := metadata.FromOutgoingContext(ctx)
	return metadata.NewIncomingContext(ctx, md)
}

// Invoke implements grpc.ClientConnInterface.
func (c inProcess) Invoke(ctx context.Context, method string, request, reply any, options ...grpc.CallOption) error {
	handle := c.unary[method]
	if handle == nil {
		return status.Errorf(codes.Unimplemented, "unknown method %s", method)
	}
	response, err := handle(incoming(ctx), func(m any) error { return c.copyRequest(m, request) })
	if err != nil {
		return err
	}
	for _, o := range options {
		if h, ok := o.(grpc.HeaderCallOption); ok {
			*h.HeaderAddr = responseHeader()
		}
	}
	return copyResponse(ctx, reply, response)
}

func (c inProcess) copyRequest(dst, src any) error {
	if size := proto.Size(src.(proto.Message)); size > c.maxMessage {
		return status.Errorf(codes.ResourceExhausted,
			"grpc: received message larger than max (%d vs. %d)", size, c.maxMessage)
	}
	return copyMessage(dst, src)
}

func copyResponse(ctx context.Context, dst, src any) error {
	if err := accountOf(ctx).chargeResponse(ctx, proto.Size(src.(proto.Message))); err != nil {
		return status.FromContextError(err).Err()
	}
	return copyMessage(dst, src)
}

// copyMessage copies through the wire format, so that the gateway gets exactly what a gRPC client would.
func copyMessage(dst, src any) error {
	data, err := proto.Marshal(src.(proto.Message))
	if err != nil {
		return err
	}
	return proto.Unmarshal(data, dst.(proto.Message))
}

// NewStream implements grpc.ClientConnInterface. The handler runs until it fails or ctx ends.
func (c inProcess) NewStream(
	ctx context.Context, _ *grpc.StreamDesc, method string, _ ...grpc.CallOption,
) (grpc.ClientStream, error) {
	handle := c.streams[method]
	if handle == nil {
		return nil, status.Errorf(codes.Unimplemented, "unknown method %s", method)
	}
	s := &stream{
		conn: c, ctx: incoming(ctx), requests: make(chan any), responses: make(chan any),
		responded: make(chan struct{}), done: make(chan struct{}),
	}
	accountOf(ctx).handlers.Go(func() {
		defer close(s.done)
		s.err = handle(serverStream{s})
	})
	return clientStream{s}, nil
}

// stream connects the gateway to the handler of a streaming RPC. It has no buffers, so a client that does not read
// holds up the handler, as with gRPC's flow control.
type stream struct {
	conn      inProcess
	ctx       context.Context
	requests  chan any // closed by CloseSend
	responses chan any

	respond   sync.Once
	responded chan struct{} // closed when the handler has its first response
	done      chan struct{} // closed when the handler has returned
	err       error         // the handler's result
}

// Context returns the context of the HTTP request.
func (s *stream) Context() context.Context { return s.ctx }

func (s *stream) canceled() error { return status.FromContextError(s.ctx.Err()).Err() }

// clientStream is the gateway's end of a stream.
type clientStream struct{ *stream }

func (s clientStream) Header() (metadata.MD, error) {
	select {
	case <-s.responded:
		return responseHeader(), nil
	case <-s.done:
		return nil, nil // RecvMsg returns the error
	}
}

func (clientStream) Trailer() metadata.MD { return nil }

func (s clientStream) CloseSend() error {
	close(s.requests)
	return nil
}

func (s clientStream) SendMsg(m any) error {
	select {
	case s.requests <- m:
		return nil
	case <-s.done:
		return io.EOF
	}
}

func (s clientStream) RecvMsg(m any) error {
	accountOf(s.ctx).releaseResponse() // the previous one has been written
	select {
	case response := <-s.responses:
		return copyResponse(s.ctx, m, response)
	case <-s.done:
		if s.err != nil {
			return s.err
		}
		return io.EOF
	}
}

// serverStream is the handler's end of a stream. No handler sends metadata, so the methods for that do nothing.
type serverStream struct{ *stream }

func (serverStream) SetHeader(metadata.MD) error  { return nil }
func (serverStream) SendHeader(metadata.MD) error { return nil }
func (serverStream) SetTrailer(metadata.MD)       {}

func (s serverStream) SendMsg(m any) error {
	s.respond.Do(func() { close(s.responded) })
	select {
	case s.responses <- m:
		return nil
	case <-s.ctx.Done():
		return s.canceled()
	}
}

func (s serverStream) RecvMsg(m any) error {
	select {
	case request, open := <-s.requests:
		if !open {
			return io.EOF
		}
		return s.conn.copyRequest(m, request)
	case <-s.ctx.Done():
		return s.canceled()
	}
}
