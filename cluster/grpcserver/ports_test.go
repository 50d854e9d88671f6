package grpcserver

import (
	"context"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/health/grpc_health_v1"

	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/raft"
)

func seat(who string) *pb.PutRequest { return &pb.PutRequest{Key: []byte("seat"), Value: []byte(who)} }

func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

func (r *rig) waiting() (all []control.PendingCall) {
	synctest.Wait()
	ok(r.t, r.Do(func(*session.Session) error { all = r.PendingCalls(); return nil }))
	return all
}

func TestRequestIsACommand(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		h := must(pb.NewKVClient(r.conn("n1")).Put(t.Context(), seat("ana")))(t).Header
		if v := r.view(); h.ClusterId != v.ClusterID || h.MemberId != 1 || h.Revision != 2 ||
			h.RaftTerm != uint64(v.Leader().Raft.Term) {
			t.Errorf("the header is %v", h)
		}
		if got := r.lines(); got != "put seat ana --via n1 --by c2 --outside 1 --program grpc-go\n" {
			t.Errorf("the journal is %q", got)
		}
		health := must(grpc_health_v1.NewHealthClient(r.conn("n2")).Check(t.Context(), nil))(t)
		if health.Status != grpc_health_v1.HealthCheckResponse_SERVING {
			t.Errorf("n2 is %v", health)
		}
	})
}

func TestKilledRefuses(t *testing.T) {
	r := onLoopback(t)
	member := r.follower()
	watch := r.watch(member, "seat")
	r.do("crash " + member)
	_, err := watch.Recv()
	fails(t, err, "Unavailable")
	_, err = r.dial(t.Context(), member)
	fails(t, err, "refused")
	r.do("restart " + member)
	must(r.client(member).Put(t.Context(), "seat", "ana"))(t)
	list := must(r.client(member).MemberList(t.Context()))(t)
	if got := list.Members[2].ClientURLs[0]; got != r.Endpoints()[2] {
		t.Errorf("n3 says that it is at %s", got)
	}
}

// TestQuickRestartBreaks checks that a crash and restart between two calls of Serve still closes the connections.
func TestQuickRestartBreaks(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		watch := r.watch("n1", "seat")
		ok(t, r.Do(func(s *session.Session) error {
			must(s.Exec("crash n1"))(t)
			_, err := s.Exec("restart n1")
			return err
		}))
		_, err := watch.Recv()
		fails(t, err, "Unavailable")
	})
}

func TestPausedIsSilent(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		member := r.follower()
		old := pb.NewKVClient(r.conn(member))
		must(old.Put(t.Context(), seat("ana")))(t)
		r.do("pause " + member)
		_, err := old.Put(within(t, time.Minute), seat("ben"))
		fails(t, err, "DeadlineExceeded")

		leaves, responses := r.conn(member), make(chan error)
		leaves.Connect()
		for _, kv := range []pb.KVClient{old, pb.NewKVClient(r.conn(member))} {
			go func() {
				_, err := kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("seat")})
				responses <- err
			}()
		}
		time.Sleep(time.Second)
		leaves.Close()
		if got := r.waiting(); len(got) != 2 || (got[0].Body == nil) == (got[1].Body == nil) {
			t.Errorf("want one pending call and one pending connection: %+v", got)
		}
		r.do("resume " + member)
		ok(t, <-responses)
		ok(t, <-responses)
	})
}

func TestPartitionedResponds(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		member := r.follower()
		kv := pb.NewKVClient(r.conn(member))
		watch := r.client(member).Watch(clientv3.WithRequireLeader(t.Context()), "seat", clientv3.WithCreatedNotify())
		<-watch
		r.do("isolate " + member)
		_, err := kv.Put(t.Context(), seat("ana"))
		fails(t, err, "code = Unavailable desc = etcdserver: request timed out")
		_, err = kv.Put(clientv3.WithRequireLeader(t.Context()), seat("ana"))
		fails(t, err, "code = Unavailable desc = etcdserver: no leader")
		must(kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("seat"), Serializable: true}))(t)
		last := <-watch
		fails(t, last.Err(), "etcdserver: no leader")
	})
}

// TestPortIsTaken checks that a member opens its port as soon as another process releases it.
func TestPortIsTaken(t *testing.T) {
	r := onLoopback(t)
	r.do("crash n1")
	other := must(net.Listen("tcp", strings.TrimPrefix(r.Endpoints()[0], "http://")))(t)
	fails(t, r.Do(func(*session.Session) error { return r.give("restart n1") }), "n1: listen")
	other.Close()
	must(r.client("n1").Put(t.Context(), "seat", "ana"))(t)
}

func TestPortNumbers(t *testing.T) {
	for _, first := range []int{EtcdPort, 4000} {
		seen := map[int]bool{}
		for id := range raft.ID(9) {
			n := portNumber(first, int(id+1))
			if seen[n] || n >= 32768 || id == 0 && n != first {
				t.Errorf("n%d has port %d", id+1, n)
			}
			seen[n] = true
		}
	}
}

func TestTimeFollowsTheWallClock(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		r.do("run 1m") // no client is connected
		must(r.client().Get(t.Context(), "seat"))(t)
		now := func() (at time.Duration) {
			ok(t, r.Do(func(s *session.Session) error { at = time.Duration(s.Now()) * time.Microsecond; return nil }))
			return at
		}
		before := now()
		time.Sleep(time.Minute)
		for range 20 {
			fails(t, r.Do(func(*session.Session) error { return r.give("run 1m") }), "time cannot jump ahead")
		}
		if passed := now() - before; passed > time.Minute+time.Millisecond || passed < 59*time.Second {
			t.Errorf("in a minute %v have passed", passed)
		}
		r.stop()
		time.Sleep(5 * time.Minute)
		before = time.Duration(r.s.Now()) * time.Microsecond
		r.run()
		time.Sleep(time.Second)
		if passed := now() - before; passed > time.Second {
			t.Errorf("after a pause, %v have passed in a second", passed)
		}
	})
}
