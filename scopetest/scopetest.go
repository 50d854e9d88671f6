// Package scopetest is an etcd cluster for the tests of programs that use etcd. It has no ports and no processes, and a
// test can do to it whatever can be typed into etcdscope: crash the leader, cut the network, slow a disk down.
//
// Inside [testing/synctest] the cluster and its clients share one clock, which jumps whenever everybody waits. So
// time.Sleep(time.Hour) lets a lease of an hour run out, and takes a few seconds:
//
//	synctest.Test(t, func(t *testing.T) {
//		cluster := scopetest.New(t)
//		client := cluster.Client()
//		lease, _ := client.Grant(t.Context(), 3600)
//		client.Put(t.Context(), "owner", "ana", clientv3.WithLease(lease.ID))
//		cluster.Do("crash leader")
//		time.Sleep(time.Hour + time.Minute)
//		// the key is gone
//	})
//
// When the test ends, it fails if the cluster has broken a promise of Raft or etcd. A test that has failed logs a
// command that shows its run on the screen, event by event.
package scopetest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Cluster is members with etcd's default timers, called n1, n2 and so on. Any goroutine may use it.
type Cluster struct {
	t     testing.TB
	front *grpcserver.Server
	lock  sync.Mutex
	ports map[string]*port // by address
}

// New starts three members, waits until one leads, and ends them with the test. Lines of etcdscope's language are
// carried out before, such as "nodes 5", "seed 3" or "flag quota-backend-bytes 65536".
func New(t testing.TB, lines ...string) *Cluster {
	t.Helper()
	s, err := session.New(config.OneMachine(3, 1), session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("scopetest: %s: %s", line, explain(err))
		}
	}
	c := &Cluster{t: t, ports: map[string]*port{}}
	if err = s.AwaitLeader(10 * clock.Second); err == nil {
		c.front, err = grpcserver.New(s, grpcserver.Options{Listen: c.listen})
	}
	if err != nil {
		t.Fatalf("scopetest: %s", explain(err))
	}
	c.run(s)
	return c
}

// run lets time pass until the test ends, and then judges it.
func (c *Cluster) run(s *session.Session) {
	ctx, stop := context.WithCancel(context.Background())
	complain := func(err error) { c.t.Errorf("scopetest: %s", explain(err)) }
	var running sync.WaitGroup
	running.Go(func() {
		if err := c.front.Run(ctx, complain); err != nil {
			complain(err)
		}
	})
	c.t.Cleanup(func() {
		stop()
		running.Wait()
		judge(c.t, s)
		c.front.Close()
	})
}

// Endpoints are the URLs of the members, for clientv3.Config. Only Dial reaches them.
func (c *Cluster) Endpoints() (urls []string) {
	for i := range c.front.Endpoints() {
		urls = append(urls, endpointOf(i18n.Member(raft.ID(i+1))))
	}
	return urls
}

func endpointOf(member string) string { return "http://" + string(addressOf(member)) }

// Dial connects to a member, for grpc.WithContextDialer. A member that is down refuses.
func (c *Cluster) Dial(ctx context.Context, address string) (net.Conn, error) {
	c.lock.Lock()
	p := c.ports[address]
	c.lock.Unlock()
	if p == nil {
		return nil, fmt.Errorf("scopetest: no member has listened at %q yet: they are %q", address, c.Endpoints())
	}
	return p.dial(ctx)
}

// Client returns a client that is closed with the test. It talks to some members, such as "n2", or else to all.
func (c *Cluster) Client(members ...string) *clientv3.Client {
	c.t.Helper()
	endpoints := c.Endpoints()
	if len(members) > 0 {
		endpoints = nil
	}
	for _, name := range members {
		if !slices.Contains(c.Endpoints(), endpointOf(name)) {
			c.t.Fatalf("scopetest: there is no member %q: they are called n1, n2 and so on", name)
		}
		endpoints = append(endpoints, endpointOf(name))
	}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: endpoints, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{grpc.WithContextDialer(c.Dial)},
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() { _ = client.Close() }) // the test may have closed it before
	return client
}

// Do carries out one line of etcdscope's language, such as "crash leader", "partition n1 / n2,n3", "slow-disk n3 200ms"
// or "heal". A line that is refused ends the test. To let time pass, sleep.
func (c *Cluster) Do(line string) {
	c.t.Helper()
	err := c.front.Do(func(s *session.Session) error {
		_, err := s.Exec(line)
		return err
	})
	if err != nil {
		c.t.Fatalf("scopetest: %s: %s", line, explain(err))
	}
}

// Leader is the name of the member that leads, such as "n2"; "" while none does.
func (c *Cluster) Leader() (name string) {
	c.t.Helper()
	err := c.front.Do(func(s *session.Session) error {
		if l := s.View().Leader(); l != nil {
			name = i18n.Member(l.ID)
		}
		return nil
	})
	if err != nil {
		c.t.Fatalf("scopetest: %s", explain(err))
	}
	return name
}

func explain(err error) string {
	text := i18n.Error(i18n.English, err)
	if errors.Is(err, errdefs.CannotFastForward) {
		text += ". Call time.Sleep: inside synctest.Test it takes almost no time"
	}
	return text
}
