package grpcserver

import (
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/emptypb"
	"pgregory.net/rapid"

	"etcdscope/scopetest/effort"
)

// unharmed runs an attack and checks that the cluster keeps its data, still accepts writes, and leaks no goroutines or
// files.
func unharmed(t *testing.T, attack func(t *testing.T, r *rig)) {
	open := func() int {
		files, _ := os.ReadDir("/proc/self/fd") // only available on Linux
		return len(files)
	}
	must(net.Listen("tcp", "127.0.0.1:0"))(t).Close() // the runtime opens files for the first listener
	before := open()
	t.Run("attack", func(t *testing.T) {
		r := onLoopback(t)
		c := r.client()
		must(c.Put(t.Context(), "seat", "ana"))(t)
		attack(t, r)
		if got := must(r.client().Get(t.Context(), "seat"))(t); got.Header.Revision != 2 || got.Count != 1 {
			t.Errorf("after the attack: %v", got)
		}
		must(c.Put(t.Context(), "seat", "ben"))(t)
	})
	stacks := make([]byte, 1<<20)
	for _, g := range strings.Split(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		if strings.Contains(g, "front.(*Front)") || strings.Contains(g, "front.(*conn)") {
			t.Errorf("left behind: %s", g)
		}
	}
	for end := time.Now().Add(10 * time.Second); open() > before; runtime.Gosched() { // clients close asynchronously
		if time.Now().After(end) {
			t.Fatalf("%d files are open, and %d were before", open(), before)
		}
	}
}

func TestGiantRequests(t *testing.T) {
	unharmed(t, func(t *testing.T, r *rig) {
		kv := pb.NewKVClient(r.conn("n1"))
		_, err := kv.Put(t.Context(), seat(strings.Repeat("x", 1600<<10)))
		fails(t, err, "code = InvalidArgument desc = etcdserver: request is too large")
		_, err = kv.Put(t.Context(), seat(strings.Repeat("x", 50<<20)))
		fails(t, err, "code = ResourceExhausted desc = grpc: received message larger than max")
		wide, deep := &pb.TxnRequest{}, &pb.TxnRequest{}
		for range 3000 {
			wide.Success = append(wide.Success, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: seat("x")}})
			deep = &pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestTxn{RequestTxn: deep}}}}
		}
		for _, txn := range []*pb.TxnRequest{wide, deep} {
			_, err = kv.Txn(t.Context(), txn)
			fails(t, err, "code = InvalidArgument desc = etcdserver: too many operations in txn request")
		}
		token := metadata.AppendToOutgoingContext(t.Context(), "token", strings.Repeat("t", maxHeaders/2))
		must(kv.Range(token, &pb.RangeRequest{Key: []byte("seat")}))(t) // etcd also ignores the token while auth is disabled
		token = metadata.AppendToOutgoingContext(t.Context(), "token", strings.Repeat("t", 8<<20))
		_, err = kv.Range(token, &pb.RangeRequest{Key: []byte("seat")})
		fails(t, err, "header list size")
	})
}

// opened starts a call with raw HTTP/2 frames.
func opened(t *testing.T, r *rig, method string) (net.Conn, *http2.Framer) {
	c := must(r.dial(t.Context(), "n1"))(t)
	t.Cleanup(func() { c.Close() })
	must(io.WriteString(c, http2.ClientPreface))(t)
	f := http2.NewFramer(c, c)
	f.AllowIllegalWrites = true
	var block bytes.Buffer
	fields := hpack.NewEncoder(&block)
	for _, h := range [][2]string{
		{":method", "POST"},
		{":scheme", "http"},
		{":path", method},
		{":authority", "n1"},
		{"content-type", "application/grpc"},
	} {
		ok(t, fields.WriteField(hpack.HeaderField{Name: h[0], Value: h[1]}))
	}
	ok(t, f.WriteSettings())
	ok(t, f.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: block.Bytes(), EndHeaders: true}))
	return c, f
}

// rejected reads until the member ends the call or the connection.
func rejected(t *testing.T, c net.Conn, f *http2.Framer) {
	t.Helper()
	ok(t, c.SetDeadline(time.Now().Add(time.Minute)))
	for {
		frame, err := f.ReadFrame()
		if os.IsTimeout(err) {
			t.Fatal("no response from the member")
		}
		switch frame.(type) {
		case nil, *http2.HeadersFrame, *http2.RSTStreamFrame, *http2.GoAwayFrame:
			return
		}
	}
}

func TestMalformedFrames(t *testing.T) {
	unharmed(t, func(t *testing.T, r *rig) {
		for _, message := range []string{
			"\x00\x00\x00\x00\x03\xff\xff\xff", // invalid protobuf
			"\x00\x7f\xff\xff\xff",             // announces 2 GiB
			"\x01\x00\x00\x00\x01x",            // claims to be compressed
			"\x00\x00\x00\x00\x09\x0a\x04se",   // truncated
		} {
			c, f := opened(t, r, "/etcdserverpb.KV/Put")
			ok(t, f.WriteData(1, true, []byte(message)))
			rejected(t, c, f)
		}
		c, f := opened(t, r, "/etcdserverpb.KV/Put")
		ok(t, f.WriteRawFrame(http2.FrameSettings, 0, 1, []byte("nonsense")))
		rejected(t, c, f)
		c, f = opened(t, r, "/etcdserverpb.KV/Nothing")
		rejected(t, c, f)
		c = must(r.dial(t.Context(), "n1"))(t)
		defer c.Close()
		must(io.WriteString(c, "GET /\x1b[2J HTTP/1.1\r\nHost: n1\r\n\r\n"))(t)
		rejected(t, c, http2.NewFramer(c, c))
	})
}

func TestHalfOpenStreams(t *testing.T) {
	unharmed(t, func(t *testing.T, r *rig) {
		for _, method := range []string{"KV/Put", "Watch/Watch", "Lease/LeaseKeepAlive", "Maintenance/Snapshot"} {
			_, f := opened(t, r, "/etcdserverpb."+method)
			ok(t, f.WriteData(1, false, []byte("\x00\x00\x00\x10\x00 and no more")))
		}
		conn := r.conn("n2")
		for range 1000 {
			stream := must(pb.NewWatchClient(conn).Watch(t.Context()))(t)
			ok(t, stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
				CreateRequest: &pb.WatchCreateRequest{Key: []byte("door")},
			}}))
			ok(t, stream.CloseSend())
		}
		conn.Close()
		r.do("pause n1")
		must(r.dial(t.Context(), "n1"))(t).Close()
		r.do("resume n1")
		for end := time.Now().Add(time.Minute); len(r.view().Members[1].Watchers) > 0; {
			if time.Now().After(end) {
				t.Fatal("watches outlive their client")
			}
		}
	})
}

func TestTenThousandConnections(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		n := 10_000
		if testing.Short() || effort.Quick() { // the race detector limits goroutines
			n = 500
		}
		c := r.client("n1")
		must(c.Put(t.Context(), "seat", "ana"))(t)
		for range n {
			conn := must(r.dial(t.Context(), "n1"))(t)
			defer conn.Close()
		}
		must(r.client("n1").Put(t.Context(), "seat", "ben"))(t)
		if got := r.ConnectionCount(); got != n+2 {
			t.Errorf("%d connections", got)
		}
		time.Sleep(time.Minute)
		if got := r.ConnectionCount(); got != 2 {
			t.Errorf("%d connections are left that never sent anything", got-2)
		}
	})
}

// fill sets the fields of a message to unusual and boundary values.
func fill(t *rapid.T, m protoreflect.Message, depth int) {
	for i := range m.Descriptor().Fields().Len() {
		f := m.Descriptor().Fields().Get(i)
		if rapid.IntRange(0, 2).Draw(t, "leave") == 0 || f.Message() != nil && depth == 0 {
			continue
		}
		if !f.IsList() {
			m.Set(f, odd(t, f, m.NewField(f), depth))
			continue
		}
		for list := m.Mutable(f).List(); rapid.Bool().Draw(t, "more"); {
			list.Append(odd(t, f, list.NewElement(), depth))
		}
	}
}

func odd(t *rapid.T, f protoreflect.FieldDescriptor, empty protoreflect.Value, depth int) protoreflect.Value {
	text := rapid.SampledFrom([]string{
		"a", "b", "\x00", "--via", "a b", "\"", "\n", "#", "\x1b[2J", "é", "root",
		"http://10.0.0.7:2380", "then", "; crash n1",
	}).Draw(t, "text")
	n := rapid.SampledFrom([]int64{1, 2, 3, 4, 10, -1, 1<<63 - 1, -1 << 63}).Draw(t, "number")
	switch f.Kind() {
	case protoreflect.MessageKind:
		fill(t, empty.Message(), depth-1)
		return empty
	case protoreflect.BytesKind:
		return protoreflect.ValueOf([]byte(strings.ReplaceAll(text, "b", "\xff")))
	case protoreflect.StringKind:
		return protoreflect.ValueOf(text)
	case protoreflect.EnumKind:
		return protoreflect.ValueOfEnum(protoreflect.EnumNumber(n))
	case protoreflect.Uint64Kind:
		return protoreflect.ValueOf(uint64(n))
	case protoreflect.Int64Kind:
		return protoreflect.ValueOf(n)
	}
	return protoreflect.ValueOf(true)
}

// TestOddRequests checks that arbitrary requests cause no panic or violation, and that the run replays.
func TestOddRequests(t *testing.T) {
	type request struct {
		method string
		m      proto.Message
	}
	services := pb.File_rpc_proto.Services()
	requests := rapid.Custom(func(t *rapid.T) request {
		s := services.Get(rapid.IntRange(0, services.Len()-1).Draw(t, "service"))
		method := s.Methods().Get(rapid.IntRange(0, s.Methods().Len()-1).Draw(t, "method"))
		kind, _ := protoregistry.GlobalTypes.FindMessageByName(method.Input().FullName())
		m := kind.New()
		fill(t, m, 4)
		return request{"/" + string(s.FullName()) + "/" + string(method.Name()), m.Interface()}
	})
	for seed := range effort.Pick(5, 30, 30) {
		inBubble(t, func(t *testing.T, r *rig) {
			conn := r.conn("n1")
			for i := range 60 {
				q := requests.Example(seed*1000 + i)
				ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
				s, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, q.method)
				if err == nil && s.SendMsg(q.m) == nil {
					err = s.RecvMsg(new(emptypb.Empty))
				}
				if cancel(); status.Code(err) == codes.Internal { // a panic in the cluster shows up as a violation
					t.Errorf("seed %d: %s %v: %v", seed, q.method, q.m, err)
				}
			}
		})
	}
}
