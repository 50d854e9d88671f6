package grpcserver

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.etcd.io/etcd/client/v3/mirror"
	"go.etcd.io/etcd/client/v3/ordering"
	"google.golang.org/grpc/metadata"

	"etcdscope/watch"
)

// These tests use clientv3 the way applications do.

func TestLockAndSTM(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		var all sync.WaitGroup
		for range 5 {
			c := r.client()
			lock := concurrency.NewMutex(must(concurrency.NewSession(c))(t), "lock")
			all.Go(func() {
				for range 10 {
					ok(t, lock.Lock(t.Context()))
					var n []byte
					if got := must(c.Get(t.Context(), "locked"))(t); got.Count > 0 {
						n = got.Kvs[0].Value
					}
					must(c.Put(t.Context(), "locked", string(n)+"x"))(t)
					ok(t, lock.Unlock(t.Context()))
					must(concurrency.NewSTM(c, func(s concurrency.STM) error {
						s.Put("stm", s.Get("stm")+"x")
						return nil
					}))(t)
				}
			})
		}
		all.Wait()
		for _, key := range []string{"locked", "stm"} {
			if got := must(r.client().Get(t.Context(), key))(t).Kvs[0].Value; len(got) != 50 {
				t.Errorf("%s has counted to %d", key, len(got))
			}
		}
	})
}

func TestElection(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		join := func(c *clientv3.Client) *concurrency.Election {
			return concurrency.NewElection(must(concurrency.NewSession(c, concurrency.WithTTL(10)))(t), "boss")
		}
		dies := r.client()
		ana, ben := join(dies), join(r.client())
		ok(t, ana.Campaign(t.Context(), "ana"))
		seen := ben.Observe(t.Context())
		first := <-seen
		r.do("crash leader")
		time.Sleep(time.Minute)
		dies.Close()
		began := time.Now()
		ok(t, ben.Campaign(t.Context(), "ben"))
		second := <-seen
		if got := fmt.Sprintf("%s %s", first.Kvs[0].Value, second.Kvs[0].Value); got != "ana ben" {
			t.Errorf("the leaders were %s", got)
		}
		if waited := time.Since(began); waited < 6*time.Second || waited > 11*time.Second {
			t.Errorf("Ben waited %v for a lease of 10 s", waited)
		}
	})
}

func TestMirror(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client()
		for i := range 1100 { // more than one page
			must(c.Put(t.Context(), fmt.Sprint("k/", i), "v"))(t)
		}
		syncer, keys := mirror.NewSyncer(c, "k/", 0), 0
		pages, errs := syncer.SyncBase(t.Context())
		must(c.Put(t.Context(), "k/last", "v"))(t)
		for page := range pages {
			keys += len(page.Kvs)
		}
		ok(t, <-errs)
		if next := <-syncer.SyncUpdates(t.Context()); keys != 1100 || string(next.Events[0].Kv.Key) != "k/last" {
			t.Errorf("%d keys, and then %v", keys, next.Events)
		}
		stream := must(pb.NewKVClient(r.conn("n1")).RangeStream(t.Context(),
			&pb.RangeRequest{Key: []byte("k/"), RangeEnd: []byte("k0"), Limit: 100}))(t)
		var pieces []string
		for piece, err := stream.Recv(); err == nil; piece, err = stream.Recv() {
			p := piece.RangeResponse
			pieces = append(pieces, fmt.Sprint(len(p.Kvs), p.Count, p.More))
		}
		if got := strings.Join(pieces, ", "); got != "10 0 false, 20 0 false, 40 0 false, 30 1101 true" {
			t.Errorf("the range came as %s", got)
		}
	})
}

func TestOrdering(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		behind := r.follower()
		r.do("isolate " + behind)
		c := r.client(r.leader())
		kv := ordering.NewKV(c.KV, func(clientv3.Op, clientv3.OpResponse, int64) error { return ordering.ErrNoGreaterRev })
		must(c.Put(t.Context(), "seat", "ana"))(t)
		must(kv.Get(t.Context(), "seat"))(t)
		c.SetEndpoints(behind)
		time.Sleep(time.Second)
		_, err := kv.Get(t.Context(), "seat", clientv3.WithSerializable())
		fails(t, err, ordering.ErrNoGreaterRev.Error())
	})
}

func TestWatchOverDeaths(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client()
		watch := r.client().Watch(t.Context(), "n", clientv3.WithRev(1))
		for i := range 90 {
			must(c.Put(t.Context(), "n", strconv.Itoa(i)))(t)
			if member := fmt.Sprint("n", i/10%3+1); i%10 == 9 {
				r.do([]string{"crash ", "poweroff "}[i/10%2] + member)
				time.Sleep(5 * time.Second)
				r.do("restart " + member)
				time.Sleep(20 * time.Second)
			}
		}
		for next := 0; next < 90; {
			news := <-watch
			ok(t, news.Err())
			for _, e := range news.Events {
				if string(e.Kv.Value) != strconv.Itoa(next) {
					t.Fatalf("want %d, got %s", next, e.Kv.Value)
				}
				next++
			}
		}
	})
}

// TestSlowWatcher checks that a client that stops reading is slow to the member and misses no events.
func TestSlowWatcher(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		const puts = 600
		stream := r.watch("n1", "n")
		c := r.client()
		for range puts {
			must(c.Put(t.Context(), "n", strings.Repeat("v", 4096)))(t)
		}
		w := r.view().Members[0].Watchers[0]
		if !strings.Contains(r.lines(), "outside slow 1") || w.State != watch.Victim {
			t.Errorf("the watcher is %v", w.State)
		}
		for next := int64(2); next < puts+2; {
			for _, e := range must(stream.Recv())(t).Events {
				if e.Kv.ModRevision != next {
					t.Fatalf("want revision %d, got %d", next, e.Kv.ModRevision)
				}
				next++
			}
		}
	})
}

func TestUsersAndSnapshot(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client()
		must(c.UserAdd(t.Context(), "root", "pw"))(t)
		must(c.UserGrantRole(t.Context(), "root", "root"))(t)
		must(c.AuthEnable(t.Context()))(t)
		_, err := c.Put(t.Context(), "seat", "nobody")
		fails(t, err, "user name is empty")
		rejected := <-c.Watch(t.Context(), "seat")
		fails(t, rejected.Err(), "user name is empty")

		token := must(c.Authenticate(t.Context(), "root", "pw"))(t).Token
		file := must(io.ReadAll(must(c.Snapshot(metadata.AppendToOutgoingContext(t.Context(), "token", token)))(t)))(t)
		db, sum := file[:len(file)-sha256.Size], file[len(file)-sha256.Size:]
		if want := sha256.Sum256(db); len(db)%512 != 0 || !bytes.Equal(want[:], sum) {
			t.Errorf("a snapshot of %d bytes has a wrong checksum", len(file))
		}
	})
}

// TestLeaseIDAgain checks that the late revocation of a lease on a lagging member is not attributed to a new lease with
// the same ID.
func TestLeaseIDAgain(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		leases := pb.NewLeaseClient(r.conn(r.leader()))
		must(leases.LeaseGrant(t.Context(), &pb.LeaseGrantRequest{ID: 7, TTL: 2}))(t)
		r.do("isolate " + r.follower())
		time.Sleep(4 * time.Second)
		must(leases.LeaseGrant(t.Context(), &pb.LeaseGrantRequest{ID: 7, TTL: 60}))(t)
		r.do("heal")
		time.Sleep(3 * time.Second)
	})
}

// TestLateRevoke checks that a canceled revoke that takes effect much later is not a violation.
func TestLateRevoke(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c, via := r.client(r.leader()), r.follower()
		id := must(c.Grant(t.Context(), 60))(t).ID
		r.do("hold " + via + "->" + r.leader())
		_, err := r.client(via).Revoke(within(t, 10*time.Millisecond), id)
		fails(t, err, "deadline")
		for range 300 {
			must(c.Put(t.Context(), "seat", "ana"))(t)
		}
		r.do("release")
		time.Sleep(time.Second)
		if left := must(c.TimeToLive(t.Context(), id))(t).TTL; left != -1 {
			t.Errorf("the lease has %d s left", left)
		}
	})
}

// TestListsAreNotKept checks that repeatedly listing all keys does not exhaust memory.
func TestListsAreNotKept(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client("n1")
		watch := c.Watch(t.Context(), "large", clientv3.WithRev(1))
		for range 20 {
			must(c.Put(t.Context(), "large", strings.Repeat("v", 20_000)))(t)
			<-watch
			must(c.Get(t.Context(), "large"))(t)
			must(c.Txn(t.Context()).Then(clientv3.OpGet("large")).Commit())(t)
		}
		kept := 0
		for _, o := range r.view().Ops {
			if kept += len(o.KVs) + len(o.Received); o.Txn != nil {
				kept++
			}
		}
		if kept > 2 {
			t.Errorf("%d large values are kept", kept)
		}
	})
}
