package grpcserver

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
)

// nearlyFull leaves room for only n more bytes in s until the test ends.
func nearlyFull(t *testing.T, s *share, n int64) {
	taken := budget.Transfer - n - s.used.Load()
	s.used.Add(taken)
	t.Cleanup(func() { s.release(taken) })
}

// TestSharesAreReleased makes every kind of large call and checks that nothing stays charged.
func TestSharesAreReleased(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		conn, large := r.conn("n1"), strings.Repeat("x", 100<<10)
		ctx, cancel := context.WithCancel(t.Context())
		w := must(pb.NewWatchClient(conn).Watch(ctx))(t)
		create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("seat")}}
		ok(t, w.Send(&pb.WatchRequest{RequestUnion: create}))
		must(w.Recv())(t)
		must(pb.NewKVClient(conn).Put(t.Context(), seat(large)))(t)
		must(pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("seat")}))(t)
		must(w.Recv())(t)
		cancel()
		synctest.Wait()
		s := &r.shares
		for i, s := range []*share{&s.streams, &s.watches, &s.inbound, &s.requests, &s.results, &s.outbound} {
			if n := s.used.Load(); n != 0 {
				t.Errorf("share %d still has %d bytes", i, n)
			}
		}
	})
}

// TestOverload checks that each stage refuses large calls when it is full, and still serves small ones.
func TestOverload(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		kv, large := pb.NewKVClient(r.conn("n1")), seat(strings.Repeat("x", 100<<10))
		must(kv.Put(t.Context(), large))(t)
		nearlyFull(t, &r.shares.requests, 0)
		_, err := kv.Put(t.Context(), large)
		fails(t, err, "etcdserver: too many requests")
		nearlyFull(t, &r.shares.outbound, 0)
		_, err = kv.Range(t.Context(), &pb.RangeRequest{Key: large.Key})
		fails(t, err, "too many responses have not been read")
		synctest.Wait()
		nearlyFull(t, &r.shares.results, 0)
		_, err = kv.Range(t.Context(), &pb.RangeRequest{Key: large.Key})
		fails(t, err, "etcdserver: too many requests")
		_, err = kv.Put(t.Context(), &pb.PutRequest{Key: large.Key, PrevKv: true})
		fails(t, err, "etcdserver: request timed out") // it took effect, so it must not be reported as rejected
		must(kv.Range(t.Context(), &pb.RangeRequest{Key: large.Key}))(t)
		nearlyFull(t, &r.shares.watches, 0)
		w := must(pb.NewWatchClient(r.conn("n1")).Watch(t.Context()))(t)
		create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: large.Key}}
		ok(t, w.Send(&pb.WatchRequest{RequestUnion: create}))
		_, err = w.Recv()
		fails(t, err, "etcdserver: too many requests")
		synctest.Wait()
		nearlyFull(t, &r.shares.streams, 0)
		_, err = kv.Put(t.Context(), seat("ana"))
		fails(t, err, "etcdserver: too many requests")
	})
}

// TestUnfinishedMessages sends part of a message, and checks that only this connection is closed.
func TestUnfinishedMessages(t *testing.T) {
	unharmed(t, func(t *testing.T, r *rig) {
		bystander := r.watch("n1", "seat")
		nearlyFull(t, &r.shares.inbound, 20<<10)
		c, f := opened(t, r, "/etcdserverpb.KV/Put")
		ok(t, f.WriteData(1, false, binary.BigEndian.AppendUint32([]byte{0}, 1<<20)))
		for range 2 {
			ok(t, f.WriteData(1, false, make([]byte, 12<<10)))
		}
		rejected(t, c, f)
		progress := &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}
		ok(t, bystander.Send(&pb.WatchRequest{RequestUnion: progress}))
		must(bystander.Recv())(t)
	})
}

func TestCountData(t *testing.T) {
	var wire strings.Builder
	wire.WriteString(http2.ClientPreface)
	f := http2.NewFramer(&wire, nil)
	for _, err := range []error{
		f.WriteSettings(), f.WriteData(1, false, make([]byte, 300)), f.WritePing(false, [8]byte{}),
		f.WriteData(1, false, nil), f.WriteData(3, true, make([]byte, 7)), f.WriteWindowUpdate(0, 1),
	} {
		ok(t, err)
	}
	for size := 1; size < 40; size++ {
		m, sum := &meteredConn{skip: len(http2.ClientPreface)}, 0
		for rest := []byte(wire.String()); len(rest) > 0; rest = rest[min(size, len(rest)):] {
			sum += m.countData(rest[:min(size, len(rest))])
		}
		if sum != 307 {
			t.Errorf("in reads of %d bytes, %d count as data", size, sum)
		}
	}
}

// TestAmplifyingTransactions sends small transactions that would take gigabytes to decode or to answer.
func TestAmplifyingTransactions(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		kv := pb.NewKVClient(r.conn("n1"))
		must(kv.Put(t.Context(), seat(strings.Repeat("x", 200<<10))))(t)
		repeat := func(n int, op *pb.RequestOp) *pb.TxnRequest {
			txn := &pb.TxnRequest{}
			for range n {
				txn.Success = append(txn.Success, op)
			}
			return txn
		}
		_, err := kv.Txn(t.Context(), repeat(100_000, &pb.RequestOp{}))
		fails(t, err, "code = InvalidArgument desc = etcdserver: too many operations in txn request")
		get := &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: []byte("seat")}}}
		inner := &pb.RequestOp{Request: &pb.RequestOp_RequestTxn{RequestTxn: repeat(60, get)}}
		_, err = kv.Txn(t.Context(), repeat(60, inner))
		fails(t, err, "the response to the transaction would be too large")
		must(kv.Txn(t.Context(), repeat(10, get)))(t)
	})
}

// TestStalledWatcher checks that a client that does not read loses its stream, but no event without notice.
func TestStalledWatcher(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		conn := r.conn("n1")
		stalled, reading := r.watch("n1", "seat"), r.watch("n2", "seat")
		const puts = 20
		for i := range puts {
			must(pb.NewKVClient(conn).Put(t.Context(), seat(fmt.Sprint(i, strings.Repeat("x", 50<<10)))))(t)
			must(reading.Recv())(t)
			ok(t, r.Do(func(*session.Session) error {
				r.stalls.noteTraffic(budget.Transfer / 8)
				return nil
			}))
		}
		for next := int64(2); ; next++ {
			got, err := stalled.Recv()
			if err != nil {
				fails(t, err, "code = Unavailable desc = etcdscope: the client is not reading")
				return
			}
			if rev := got.Events[0].Kv.ModRevision; rev != next || rev == puts+1 {
				t.Fatalf("got revision %d, want %d and an error before the last", rev, next)
			}
		}
	})
}

// BenchmarkWatchers measures a put to a key with 2,000 watchers on one stream, including the client's work.
func BenchmarkWatchers(b *testing.B) {
	const watchers = 2000
	conn := served(b)
	w, err := pb.NewWatchClient(conn).Watch(b.Context())
	check := func(_ any, err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	check(w, err)
	create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("seat")}}
	for range watchers {
		check(nil, w.Send(&pb.WatchRequest{RequestUnion: create}))
		check(w.Recv())
	}
	for b.Loop() {
		check(pb.NewKVClient(conn).Put(b.Context(), seat("ana")))
		for events := 0; events < watchers; {
			r, err := w.Recv()
			check(r, err)
			events += len(r.Events)
		}
	}
}

// served runs a three-member cluster until the benchmark ends, and returns a connection to n1.
func served(b *testing.B) *grpc.ClientConn {
	s, err := session.New(config.Localhost(3, 1), session.Options{})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { s.Close() })
	err = s.AwaitLeader(10 * clock.Second)
	f, listenErr := New(s, Options{Listen: Ports("127.0.0.1", 0)})
	if err = errors.Join(err, listenErr); err != nil {
		b.Fatal(err)
	}
	target := strings.TrimPrefix(f.Endpoints()[0], "http://")
	var running sync.WaitGroup
	running.Go(func() { _ = f.Run(b.Context(), func(error) {}) })
	conn, err := grpc.NewClient(target, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		conn.Close()
		running.Wait()
		f.Close()
	})
	return conn
}
