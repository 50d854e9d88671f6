package grpcserver

import (
	"errors"
	"runtime"
	"sync"
	"time"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/command"
)

// codec is gRPC's protobuf codec with limits. It refuses to decode a message that would grow a hundredfold, and delays
// encoding a large response while too many others have not been read by their clients.
type codec struct{ owner *Server }

// Name implements encoding.CodecV2.
func (codec) Name() string { return "proto" }

// Unmarshal implements encoding.CodecV2.
func (codec) Unmarshal(data mem.BufferSlice, v any) error {
	whole := data.MaterializeToBuffer(mem.DefaultBufferPool())
	defer whole.Free()
	return command.UnmarshalRequest(whole.ReadOnlyData(), v.(proto.Message))
}

// Marshal implements encoding.CodecV2.
func (c codec) Marshal(v any) (mem.BufferSlice, error) {
	m := v.(proto.Message)
	size, encode := proto.Size(m), proto.MarshalOptions{UseCachedSize: true}
	if size <= smallMessage {
		data, err := encode.MarshalAppend(make([]byte, 0, size), m)
		return mem.BufferSlice{mem.SliceBuffer(data)}, err
	}
	if !c.awaitRoom(int64(size)) {
		return nil, errors.New("etcdscope: too many responses have not been read by their clients")
	}
	release := releaser(sync.OnceFunc(func() { c.owner.shares.outbound.release(int64(size)) }))
	data, err := encode.MarshalAppend(make([]byte, 0, size), m)
	if err != nil {
		release()
		return nil, err
	}
	// gRPC does not free the buffers of a connection that breaks.
	runtime.AddCleanup(&data[0], func(release releaser) { release() }, release)
	return mem.BufferSlice{mem.NewBuffer(&data, release)}, nil
}

const (
	roomTimeout = 30 * time.Second
	roomRetry   = 20 * time.Millisecond
)

// awaitRoom charges a response of n bytes and reports whether there was room for it in time. It polls, because bytes
// are also released by the garbage collector, which must not touch the channels of a synctest bubble.
func (c codec) awaitRoom(n int64) bool {
	for end := time.Now().Add(roomTimeout); !c.owner.shares.outbound.charge(n); {
		select {
		case <-c.owner.ended:
			return false
		case now := <-time.After(roomRetry):
			if now.After(end) {
				return false
			}
			c.owner.collectAbandoned()
		}
	}
	return true
}

// collectAbandoned starts the garbage collector if a connection has closed since it last did, at most once a second.
// That releases the responses that the connection had not sent.
func (f *Server) collectAbandoned() {
	last, now := f.collectedAt.Load(), time.Now().Unix()
	if now != last && f.connClosed.Load() && f.collectedAt.CompareAndSwap(last, now) {
		f.connClosed.Store(false)
		runtime.GC()
	}
}

// releaser is a mem.BufferPool for one buffer. It is called when gRPC has sent that buffer.
type releaser func()

// Get implements mem.BufferPool.
func (releaser) Get(n int) *[]byte { return new(make([]byte, n)) }

// Put implements mem.BufferPool.
func (r releaser) Put(*[]byte) { r() }
