package tui

import (
	"fmt"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"

	_ "etcdscope/scopetest" // makes clientv3 watches work with synctest's clock
)

// contend starts a program that queues for the lock "job", as "etcdctl lock job" does.
func (v *served) contend(member string) *concurrency.Session {
	conn, c := v.dial(member), clientv3.NewCtxClient(v.t.Context(), clientv3.WithZapLogger(zap.NewNop()))
	c.KV = clientv3.NewKVFromKVClient(pb.NewKVClient(conn), c)
	c.Lease = clientv3.NewLeaseFromLeaseClient(pb.NewLeaseClient(conn), c, time.Minute)
	c.Watcher = clientv3.NewWatchFromWatchClient(pb.NewWatchClient(conn), c)
	s, err := concurrency.NewSession(c, concurrency.WithTTL(5))
	if err != nil {
		v.t.Fatal(err)
	}
	v.t.Cleanup(func() { _ = c.Close() })
	go func() { _ = concurrency.NewMutex(s, "job").Lock(v.t.Context()) }()
	time.Sleep(time.Second)
	return s
}

func TestLocksOfProgramsAreShown(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		holder, _ := v.contend("n1"), v.contend("n1")
		for id, name := range map[int]string{2: "ana", 3: "ben"} {
			v.types(fmt.Sprint("client rename c", id, " ", name))
		}
		v.sees("★ holds job")
		v.sees("↑ waits for job")
		v.types("show locks")
		v.sees("★ ana")
		v.sees("waits for ana")

		holder.Orphan()
		time.Sleep(7 * time.Second)
		v.sees("★ ben")
		for _, line := range []string{"show cluster", "get a", "lease list", "pause n3", "resume n3 n9"} {
			v.types(line) // no notice hides the loss
			time.Sleep(time.Second)
			v.sees("✕ lost lease")
		}
	})
}

func TestRejectionsOfProgramsAreShown(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		v.types("crash n2 n3")
		time.Sleep(8 * time.Second)
		for range 3 {
			conn := v.dial("n1")
			watch, err := pb.NewWatchClient(conn).Watch(clientv3.WithRequireLeader(t.Context()))
			if err != nil {
				t.Fatal(err)
			}
			create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("a")}}
			_ = watch.Send(&pb.WatchRequest{RequestUnion: create}) // Recv reports the error
			if _, err := watch.Recv(); err == nil {
				t.Fatal("the watch was created without a leader")
			}
			conn.Close()
			time.Sleep(time.Second)
		}
		v.sees("✕ 3× no leader (watch a")
		v.types("show clients")
		v.sees("✕ 3× no leader (watch a")
	})
}
