package standin

import (
	"context"
	"net"
	"testing"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// Embedded is a single in-process member. It mimics the parts of embed.Etcd that the Kubernetes tests use.
type Embedded struct {
	Server *Embedded // points to the Embedded itself

	tb      testing.TB
	cluster *Cluster
	url     string
	ready   chan struct{}
	closed  chan error
}

// Embed starts a member and waits until it serves. progress is etcd's --watch-progress-notify-interval.
func Embed(tb testing.TB, progress time.Duration) (*Embedded, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	e := &Embedded{tb: tb, url: "http://" + l.Addr().String(), ready: make(chan struct{}), closed: make(chan error)}
	e.Server = e
	flags := config.Flags{WatchProgressInterval: clock.Time(progress.Microseconds())}
	listen := func() (net.Listener, error) { return l, nil }
	if e.cluster, err = Start(flags, nil, nil, Member{Name: "default", ClientURL: e.url, Listen: listen}); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	close(e.ready)
	return e, e.cluster.Serving(ctx, 1)
}

// ReadyNotify returns a closed channel, since Embed waits for readiness.
func (e *Embedded) ReadyNotify() <-chan struct{} { return e.ready }

// Stop does nothing. Callers use it only for a member that never became ready, which Embed does not return.
func (e *Embedded) Stop() {}

// Cluster returns e, so that e.Server.Cluster().ClientURLs() works as in etcd.
func (e *Embedded) Cluster() *Embedded { return e }

// ClientURLs returns the member's client URL.
func (e *Embedded) ClientURLs() []string { return []string{e.url} }

// Err returns a channel that is closed when the member stops. Close reports errors directly to the test.
func (e *Embedded) Err() <-chan error { return e.closed }

// Close stops the member, and fails the test if an invariant was violated.
func (e *Embedded) Close() {
	if err := e.cluster.Close(); err != nil {
		e.tb.Error(err)
	}
	close(e.closed)
}
