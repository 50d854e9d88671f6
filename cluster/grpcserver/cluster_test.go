package grpcserver

import (
	"context"
	"net"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// rig is a three-member cluster behind a running Server. On cleanup it checks that no invariant was violated and that
// the saved run replays to the same hashes without any client.
type rig struct {
	*Server
	t     *testing.T
	s     *session.Session
	ports sync.Map // in-memory listeners by name
	stop  func()   // stops virtual time
}

// testTimeout limits a test by synctest's clock. The members tick forever, so synctest cannot detect a deadlock.
const testTimeout = 15 * time.Minute

// inBubble runs a test with in-memory connections and synctest's clock.
func inBubble(t *testing.T, test func(t *testing.T, r *rig)) {
	synctest.Test(t, func(t *testing.T) {
		defer time.AfterFunc(testTimeout, func() {
			debug.SetTraceback("all")
			panic(t.Name() + " waits for something that does not come")
		}).Stop()
		r := &rig{t: t}
		r.start(Options{Listen: func(id raft.ID) (net.Listener, error) {
			l := bufconn.Listen(64 << 10)
			r.ports.Store(api.MemberName(id), l)
			return l, nil
		}})
		test(t, r)
	})
}

// onLoopback returns a rig with real TCP ports.
func onLoopback(t *testing.T) *rig {
	r := &rig{t: t}
	r.start(Options{Listen: Ports("127.0.0.1", 0)})
	return r
}

func (r *rig) start(o Options) {
	t := r.t
	r.s = must(session.New(config.Localhost(3, 1), session.Options{}))(t)
	ok(t, r.s.AwaitLeader(10*clock.Second))
	r.Server = must(New(r.s, o))(t)
	r.run()
	t.Cleanup(func() {
		r.stop()
		r.Close()
		for _, v := range r.s.Violations() {
			t.Errorf("event %d violates %s: %s", v.Event, v.Name, v.Text)
		}
		var saved strings.Builder
		ok(t, r.s.Save(&saved))
		again := must(session.Load("again", strings.NewReader(saved.String()), session.Options{}))(t)
		if again.EventHash() != r.s.EventHash() || again.StateHash() != r.s.StateHash() {
			t.Error("the saved run ends differently")
		}
		ok(t, again.Close())
		ok(t, r.s.Close())
	})
}

func (r *rig) run() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		if err := r.Run(ctx, func(err error) { r.t.Log(err) }); err != nil {
			r.t.Error(err)
		}
	})
	r.stop = func() { cancel(); running.Wait() }
}

// do executes command lines as the user.
func (r *rig) do(lines ...string) {
	r.t.Helper()
	for _, line := range lines {
		ok(r.t, r.Do(func(*session.Session) error { return r.give(line) }))
	}
}

func (r *rig) give(line string) error {
	call, err := command.Parse(line, len(r.s.View().Members), r.s.View().LeaderID())
	if err == nil {
		err = r.BeforeCommand(call)
	}
	if err == nil {
		_, err = r.s.Run(call)
	}
	return err
}

func (r *rig) view() (v *state.View) {
	ok(r.t, r.Do(func(s *session.Session) error { v = s.View(); return nil }))
	return v
}

// lines returns the commands executed so far.
func (r *rig) lines() (all string) {
	ok(r.t, r.Do(func(s *session.Session) error {
		for _, e := range s.CommandEvents() {
			all += e.CommandLine() + "\n"
		}
		return nil
	}))
	return all
}

func (r *rig) leader() string { return api.MemberName(r.view().Leader().ID) }

func (r *rig) follower() string { return api.MemberName(r.view().Leader().ID%3 + 1) }

func (r *rig) dial(ctx context.Context, name string) (net.Conn, error) {
	if l, inMemory := r.ports.Load(name); inMemory {
		return l.(*bufconn.Listener).DialContext(ctx)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", strings.TrimPrefix(r.Endpoints()[name[1]-'1'], "http://"))
}

// client returns a client for the given members, or for all.
func (r *rig) client(members ...string) *clientv3.Client {
	if len(members) == 0 {
		members = []string{"n1", "n2", "n3"}
	}
	c := must(clientv3.New(clientv3.Config{
		Endpoints: members, Logger: zap.NewNop(), DialOptions: []grpc.DialOption{grpc.WithContextDialer(r.dial)},
	}))(r.t)
	r.t.Cleanup(func() { c.Close() })
	return c
}

// conn returns a plain gRPC connection. clientv3 would retry requests and convert errors.
func (r *rig) conn(member string) *grpc.ClientConn {
	c := must(grpc.NewClient("passthrough:///"+member, grpc.WithContextDialer(r.dial),
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithInitialWindowSize(64<<10)))(r.t)
	r.t.Cleanup(func() { c.Close() })
	return c
}

// watch returns once the member has created the watch. Until then gRPC could silently move the stream to the next
// connection.
func (r *rig) watch(member, key string) pb.Watch_WatchClient {
	stream := must(pb.NewWatchClient(r.conn(member)).Watch(r.t.Context()))(r.t)
	ok(r.t, stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
		CreateRequest: &pb.WatchCreateRequest{Key: []byte(key)},
	}}))
	must(stream.Recv())(r.t)
	return stream
}

func ok(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		ok(t, err)
		return v
	}
}

// fails checks that the error contains the given text.
func fails(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("want %q, got %v", text, err)
	}
}
