// Package scopetest provides a simulated etcd cluster for testing programs that use etcd. It needs no ports or
// processes, and a test can inject any fault that etcdscope supports, such as a leader crash, a partition or a slow
// disk.
//
// Inside [testing/synctest] the cluster and its clients share a fake clock, which advances whenever all goroutines are
// blocked. A lease of one hour then expires in a few seconds of real time:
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
// The test fails if the cluster violates an invariant of Raft or etcd. A failed test logs a command that replays its
// run in etcdscope.
package scopetest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Cluster is a simulated cluster with etcd's default timing and members named n1, n2 and so on. It is safe for
// concurrent use.
type Cluster struct {
	t      testing.TB
	server *grpcserver.Server
	mu     sync.Mutex
	ports  map[string]*port // by address

	clients atomic.Int64 // number of calls to Client, which tells the clients apart in a replay
}

// New starts a three-member cluster, waits for a leader, and stops the cluster when the test ends. The given etcdscope
// commands are executed first, for example "nodes 5", "seed 3" or "flag quota-backend-bytes 65536".
func New(t testing.TB, lines ...string) *Cluster {
	t.Helper()
	s, err := session.New(config.Localhost(3, 1), session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range lines {
		if _, err := s.Exec(s.ConcealLine(line)); err != nil {
			t.Fatalf("scopetest: %s: %s", command.MaskPasswords(line), explain(err))
		}
	}
	c := &Cluster{t: t, ports: map[string]*port{}}
	if err = s.AwaitLeader(10 * clock.Second); err == nil {
		c.server, err = grpcserver.New(s, grpcserver.Options{Listen: c.listen})
	}
	if err != nil {
		t.Fatalf("scopetest: %s", explain(err))
	}
	c.run(s)
	return c
}

// run advances the cluster in the background until the test ends, and then reports the results.
func (c *Cluster) run(s *session.Session) {
	ctx, stop := context.WithCancel(context.Background())
	onError := func(err error) { c.t.Errorf("scopetest: %s", explain(err)) }
	var running sync.WaitGroup
	running.Go(func() {
		if err := c.server.Run(ctx, onError); err != nil {
			onError(err)
		}
	})
	c.t.Cleanup(func() {
		stop()
		running.Wait()
		report(c.t, s)
		c.server.Close()
	})
}

// Endpoints returns the members' URLs for clientv3.Config. They are only reachable through Dial.
func (c *Cluster) Endpoints() (urls []string) {
	for i := range c.server.Endpoints() {
		urls = append(urls, endpointOf(i18n.Member(raft.ID(i+1))))
	}
	return urls
}

func endpointOf(member string) string { return "http://" + string(addressOf(member)) }

// Dial connects to a member, for use with grpc.WithContextDialer. A member that is down refuses the connection.
func (c *Cluster) Dial(ctx context.Context, address string) (net.Conn, error) {
	c.mu.Lock()
	p := c.ports[address]
	c.mu.Unlock()
	if p == nil {
		return nil, fmt.Errorf("scopetest: no member has listened at %q yet: they are %q", address, c.Endpoints())
	}
	return p.dial(ctx)
}

// Client returns a client for the given members, such as "n2", or for all if none are given. It is closed when the test
// ends.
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
		Endpoints: endpoints, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{
			grpc.WithContextDialer(c.Dial), grpc.WithUserAgent(fmt.Sprint("client", c.clients.Add(1))),
		},
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() { _ = client.Close() }) // the test may already have closed it
	return client
}

// HTTPClient returns a client that can reach Endpoints, for the JSON gateway under /v3/ and for /version, /health,
// /livez, /readyz and /metrics. Its connections are closed when the test ends.
func (c *Cluster) HTTPClient() *http.Client {
	client := &http.Client{Transport: &http.Transport{
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return c.Dial(ctx, address) },
	}}
	c.t.Cleanup(client.CloseIdleConnections)
	return client
}

// Do executes one etcdscope command, such as "crash leader", "partition n1 / n2,n3", "slow-disk n3 200ms" or "heal". It
// calls t.Fatal if the command fails. Use time.Sleep to advance time.
func (c *Cluster) Do(line string) {
	c.t.Helper()
	err := c.server.Do(func(s *session.Session) error {
		_, err := s.Exec(s.ConcealLine(line))
		return err
	})
	if err != nil {
		c.t.Fatalf("scopetest: %s: %s", command.MaskPasswords(line), explain(err))
	}
}

// Leader returns the leader's name, such as "n2", or "" if there is no leader.
func (c *Cluster) Leader() (name string) {
	c.t.Helper()
	err := c.server.Do(func(s *session.Session) error {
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
