package interop

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
)

// These tests compare what etcdctl and clientv3 hide: individual stream messages, and services that they do not use.

// dialogue records a server's responses.
type dialogue struct {
	t    *testing.T
	ctx  context.Context
	conn *grpc.ClientConn
	said strings.Builder
}

var (
	ownNumbers = regexp.MustCompile(`(cluster_id|member_id|raft_term):\s*\d+`)
	longValue  = regexp.MustCompile(`v{100,}`)
)

// note records a response or an error.
func (d *dialogue) note(m proto.Message, err error) {
	if err != nil {
		fmt.Fprintln(&d.said, err)
		return
	}
	text := ownNumbers.ReplaceAllString(prototext.MarshalOptions{}.Format(m), "$1")
	fmt.Fprintln(&d.said, strings.Join(strings.Fields(longValue.ReplaceAllString(text, "long")), " "))
}

func (d *dialogue) put(key, value string) {
	_, err := pb.NewKVClient(d.conn).Put(d.ctx, &pb.PutRequest{Key: []byte(key), Value: []byte(value)})
	check(d.t, err)
}

// sameAsEtcd runs the same requests against a new etcd and a new simulated member, and compares the responses.
func sameAsEtcd(t *testing.T, talk func(d *dialogue)) {
	var said []string
	for _, address := range []string{
		strings.TrimPrefix(simCluster(t, "nodes 1").Endpoints()[0], "http://"),
		startEtcdAt(t, t.TempDir(), false).Clients[0].Addr().String(),
	} {
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(64<<20)))
		check(t, err)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		d := &dialogue{t: t, ctx: ctx, conn: conn}
		talk(d)
		cancel()
		check(t, conn.Close())
		said = append(said, d.said.String())
	}
	t.Log(said[1])
	sameText(t, "ours, then etcd", said[0], said[1])
}

func parsed[M proto.Message](t *testing.T, m M, text string) M {
	check(t, prototext.Unmarshal([]byte(text), m))
	return m
}

func TestWatchStream(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		stream, err := pb.NewWatchClient(d.conn).Watch(d.ctx)
		check(t, err)
		say := func(request string, answers int) {
			check(t, stream.Send(parsed(t, &pb.WatchRequest{}, request)))
			for range answers {
				d.note(stream.Recv())
			}
		}
		say(`progress_request {}`, 0)
		say(`create_request {key: "a" prev_kv: true}`, 1)
		say(`create_request {key: "b" watch_id: 1}`, 1)
		say(`create_request {key: "c" watch_id: 1}`, 1)
		say(`create_request {key: "z" range_end: "a"}`, 1)
		say(`create_request {key: "z" start_revision: -1}`, 1)
		say(`create_request {key: "d" filters: NOPUT}`, 1)
		say(`cancel_request {watch_id: 77}`, 0)
		say(``, 0)
		for _, value := range []string{"1", "2"} {
			d.put("a", value)
			d.note(stream.Recv())
		}
		say(`progress_request {}`, 1)
		d.put("other", "1")
		say(`cancel_request {watch_id: 0}`, 1)
		for range 5 {
			d.put("large", strings.Repeat("v", 900<<10))
		}
		say(`create_request {key: "large" start_revision: 1 fragment: true}`, 4)
		_, err = pb.NewKVClient(d.conn).Compact(d.ctx, &pb.CompactionRequest{Revision: 5})
		check(t, err)
		say(`create_request {key: "a" start_revision: 2}`, 2)
		say(`cancel_request {watch_id: 4}`, 1)
		check(t, stream.CloseSend())
		d.put("b", "still heard")
		d.note(stream.Recv())
	})
}

func TestRangeStream(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		for i := range 35 {
			d.put(fmt.Sprintf("k%02d", i), "")
		}
		for _, options := range []string{
			``, `limit: 10`, `limit: 12`, `count_only: true`, `revision: 99`, `revision: 3 keys_only: true`,
			`sort_order: DESCEND`, `sort_target: VALUE`, `min_mod_revision: 3`,
		} {
			stream, err := pb.NewKVClient(d.conn).RangeStream(d.ctx,
				parsed(t, &pb.RangeRequest{}, `key: "k" range_end: "l" `+options))
			for err == nil {
				var piece *pb.RangeStreamResponse
				piece, err = stream.Recv()
				d.note(piece, err)
			}
		}
	})
}

func TestDowngradeValidate(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		downgrade := pb.NewMaintenanceClient(d.conn).Downgrade
		for d.ctx.Err() == nil { // a new etcd has no cluster version at first
			if _, err := downgrade(d.ctx, &pb.DowngradeRequest{Version: "3.6"}); err == nil {
				break
			}
		}
		for _, version := range []string{"3.6", "3.6.4", "3.5", "3.7", "three", ""} {
			d.note(downgrade(d.ctx, &pb.DowngradeRequest{Version: version}))
		}
	})
}

func TestBadPeerURLs(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		members := pb.NewClusterClient(d.conn)
		for _, urls := range [][]string{nil, {"n4"}, {"ftp://n4:2380"}, {"http://n4"}, {"http://n4:2380/path"}} {
			d.note(members.MemberAdd(d.ctx, &pb.MemberAddRequest{PeerURLs: urls}))
		}
	})
}

// awaitRevision waits until the store reaches a revision.
func (d *dialogue) awaitRevision(revision int64) {
	for {
		r, err := pb.NewKVClient(d.conn).Range(d.ctx, &pb.RangeRequest{Key: []byte("none")})
		check(d.t, err)
		if r.Header.Revision >= revision {
			return
		}
	}
}

func (d *dialogue) leases(ids ...int64) {
	for _, id := range ids {
		d.note(pb.NewLeaseClient(d.conn).LeaseGrant(d.ctx, &pb.LeaseGrantRequest{ID: id, TTL: 600}))
	}
}

// async starts a blocking call, and returns a function that waits for and records its response.
func async[M proto.Message](d *dialogue, call func() (M, error)) (note func()) {
	done := make(chan func(), 1)
	go func() {
		m, err := call()
		done <- func() { d.note(m, err) }
	}()
	return func() { (<-done)() }
}

func TestLockService(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		locks := v3lockpb.NewLockClient(d.conn)
		lock := func(ctx context.Context, lease int64) func() {
			return async(d, func() (*v3lockpb.LockResponse, error) {
				return locks.Lock(ctx, &v3lockpb.LockRequest{Name: []byte("seat"), Lease: lease})
			})
		}
		d.leases(10, 11, 12, 13)
		lock(d.ctx, 99)()
		lock(d.ctx, 10)()
		lock(d.ctx, 10)()
		second := lock(d.ctx, 11)
		d.awaitRevision(3)
		impatient, giveUp := context.WithCancel(d.ctx)
		third := lock(impatient, 12)
		d.awaitRevision(4)
		giveUp()
		third()
		d.awaitRevision(5) // its key was deleted
		expires := lock(d.ctx, 13)
		d.awaitRevision(6)
		d.note(pb.NewLeaseClient(d.conn).LeaseRevoke(d.ctx, &pb.LeaseRevokeRequest{ID: 13}))
		d.note(locks.Unlock(d.ctx, &v3lockpb.UnlockRequest{Key: []byte("seat/a")}))
		second()
		d.note(locks.Unlock(d.ctx, &v3lockpb.UnlockRequest{Key: []byte("seat/b")}))
		expires()
		d.note(locks.Unlock(d.ctx, &v3lockpb.UnlockRequest{}))
	})
}

func TestElectionService(t *testing.T) {
	sameAsEtcd(t, func(d *dialogue) {
		elections, name := v3electionpb.NewElectionClient(d.conn), &v3electionpb.LeaderRequest{Name: []byte("boss")}
		campaign := func(text string) func() {
			return async(d, func() (*v3electionpb.CampaignResponse, error) {
				return elections.Campaign(d.ctx, parsed(t, &v3electionpb.CampaignRequest{}, `name: "boss" `+text))
			})
		}
		const ana = `leader {name: "boss" key: "boss/a" rev: 2 lease: 10} `
		d.leases(10, 11)
		d.note(elections.Leader(d.ctx, name))
		campaign(`lease: 10 value: "ana"`)()
		seen, err := elections.Observe(d.ctx, name)
		check(t, err)
		d.note(seen.Recv())
		ben := campaign(`lease: 11 value: "ben"`)
		d.awaitRevision(3)
		d.note(elections.Proclaim(d.ctx, parsed(t, &v3electionpb.ProclaimRequest{}, ana+`value: "again"`)))
		d.note(seen.Recv())
		d.note(elections.Leader(d.ctx, name))
		d.note(elections.Resign(d.ctx, parsed(t, &v3electionpb.ResignRequest{}, ana)))
		ben()
		d.note(seen.Recv())
		d.note(elections.Proclaim(d.ctx, parsed(t, &v3electionpb.ProclaimRequest{}, ana+`value: "late"`)))
		d.note(elections.Proclaim(d.ctx, &v3electionpb.ProclaimRequest{}))
		d.note(elections.Resign(d.ctx, &v3electionpb.ResignRequest{}))
		campaign(`lease: 11 value: "ben again"`)()
		d.note(seen.Recv())
	})
}
