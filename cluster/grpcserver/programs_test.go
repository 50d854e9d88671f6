package grpcserver

import (
	"fmt"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// wantClients compares the numbers and names of the clients, such as "c2 curl".
func (r *rig) wantClients(want ...string) {
	r.t.Helper()
	var got []string
	v := r.view()
	for _, c := range v.Clients {
		got = append(got, fmt.Sprint("c", c.ID, " ", v.ClientName(c.ID)))
	}
	if !slices.Equal(got, want) {
		r.t.Errorf("got the clients %q, want %q", got, want)
	}
}

func TestOneProgramIsOneClient(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		var clients []*clientv3.Client
		for range 2 {
			c := r.client()
			must(concurrency.NewSession(c, concurrency.WithTTL(30)))(t)
			clients = append(clients, c)
			time.Sleep(time.Second)
		}
		useAllEndpoints := func() {
			for i := range 12 {
				must(clients[i%2].Put(t.Context(), "k", "v"))(t)
			}
		}
		useAllEndpoints()
		member := r.follower()
		r.do("crash " + member)
		time.Sleep(time.Second)
		r.do("restart " + member)
		time.Sleep(20 * time.Second)
		useAllEndpoints()
		r.wantClients("c2 clientv3-2", "c3 clientv3-3")
		r.do("client rename c3 web")
		useAllEndpoints()
		r.wantClients("c2 clientv3", "c3 web")
	})
}

func TestConsecutiveRunsAreOneClient(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		run := func(do func(*clientv3.Client)) {
			c := r.client("n1")
			do(c)
			ok(t, c.Close())
			time.Sleep(time.Second)
		}
		put := func(c *clientv3.Client) { must(c.Put(t.Context(), "k", "v"))(t) }
		run(put)
		run(func(c *clientv3.Client) { must(c.Grant(t.Context(), 10))(t) })
		r.wantClients("c2 clientv3")
		run(put) // the lease is not this run's
		r.wantClients("c2 clientv3-2", "c3 clientv3-3")
	})
}

func TestProgramNames(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		connect := func(agent, user string) (*clientv3.Client, error) {
			c, err := clientv3.New(clientv3.Config{
				Endpoints: []string{"n1"}, Logger: zap.NewNop(), Username: user, Password: "pw",
				DialOptions: []grpc.DialOption{grpc.WithContextDialer(r.dial), grpc.WithUserAgent(agent)},
			})
			if err == nil {
				t.Cleanup(func() { c.Close() })
				_, err = c.Get(t.Context(), "k")
			}
			return c, err
		}
		must(connect("Patroni/4.0.4 Python/3.13", ""))(t)
		must(connect("n1", ""))(t)
		must(connect("\u202e--by\xff0123456789012345678901234567890123456789", ""))(t)
		r.do("user add root:pw", "user grant-role root root", "auth enable")
		time.Sleep(time.Second)
		must(connect("backup", "root"))(t)
		_, err := connect("intruder", "admin")
		fails(t, err, "authentication failed")
		r.wantClients("c1 ", "c2 Patroni", "c3 n1-3", "c4 _--by_01234567890123456789012345", "c5 root", "c6 intruder")
	})
}
