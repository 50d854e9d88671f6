package tui

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/serving"
	"etcdscope/tui/theme"
)

// served is an 80x24 screen with three members that serve in memory. n2 is the leader.
type served struct {
	*viewer
	ports sync.Map
}

func serve(t *testing.T, c config.Config, window int) *served {
	v := &served{viewer: &viewer{
		EventLoop: &EventLoop{}, t: t, newest: make(chan *frame.Frame, 1), ended: make(chan error, 1),
	}}
	dark, _ := theme.Named("dark")
	o := Options{
		Theme: &dark, Lang: i18n.English, Loop: v.EventLoop, Serve: true, ServerConfig: &serving.Config{Open: v.open},
	}
	s, err := session.New(c, session.Options{Dir: t.TempDir(), CheckCancel: v.EventLoop.Yield, Window: window})
	if err == nil {
		o.Session, err = s, s.AwaitLeader(10*clock.Second)
	}
	if err != nil {
		t.Fatal(err)
	}
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	v.Resize(80, 24)
	go func() { v.ended <- v.Run(m, v) }()
	t.Cleanup(v.quit)
	return v
}

func (v *served) open(s *session.Session, _ int, wake func()) (serving.Server, error) {
	return grpcserver.New(s, grpcserver.Options{Wake: wake, Listen: func(id raft.ID) (net.Listener, error) {
		l := bufconn.Listen(64 << 10)
		v.ports.Store(fmt.Sprint("n", id), l)
		return l, nil
	}})
}

// dial connects to a member.
func (v *served) dial(member string) *grpc.ClientConn {
	conn, err := grpc.NewClient("passthrough:///"+member, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, name string) (net.Conn, error) {
			l, _ := v.ports.Load(name)
			return l.(*bufconn.Listener).DialContext(ctx)
		}))
	if err != nil {
		v.t.Fatal(err)
	}
	v.t.Cleanup(func() { conn.Close() })
	return conn
}

// program connects to a member and returns a function that puts as etcdctl does and measures the latency.
func (v *served) program(member string) func() (revision int64, took time.Duration, err error) {
	conn := v.dial(member)
	return func() (int64, time.Duration, error) {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		began := time.Now()
		r, err := pb.NewKVClient(conn).Put(ctx, &pb.PutRequest{Key: []byte("seat"), Value: []byte("ana")},
			grpc.WaitForReady(true))
		return r.GetHeader().GetRevision(), time.Since(began), err
	}
}

func whileServing(t *testing.T, test func(t *testing.T, v *served)) {
	synctest.Test(t, func(t *testing.T) {
		test(t, serve(t, config.Config{Seed: 7, Nodes: 3, Profile: config.ProfileEtcd}, 0))
	})
}

// reads fails unless the screen or its text contains a sentence.
func (v *served) reads(want string) {
	v.t.Helper()
	synctest.Wait()
	var text string
	v.asks(func(m *App) {
		p := m.ScreenText()
		for _, l := range p.Lines {
			p.Text += " " + l.Text
		}
		text = p.Text + m.Frame().Trimmed()
	})
	if !strings.Contains(text, want) {
		v.t.Fatalf("no %q in\n%s", want, text)
	}
}

func TestOnlyTheFirstPutIsSlowed(t *testing.T) {
	for _, keys := range effort.Sample([]string{"", "v", "?", "w", "- - -", "+ + + + + +"}, 5) {
		whileServing(t, func(t *testing.T, v *served) {
			v.sees("In another terminal: etcdctl --endpoints")
			for key := range strings.FieldsSeq(keys) {
				v.Key(key)
			}
			put := v.program("n1")
			_, took, err := put()
			if hurried := strings.Contains(keys, "+"); err != nil || took > 3*time.Second || took < time.Second && !hurried {
				t.Errorf("%q: the first put takes %v: %v", keys, took, err)
			}
			for range 20 {
				if _, took, err = put(); err != nil || took > 20*time.Millisecond {
					t.Fatalf("%q: the next put takes %v: %v", keys, took, err)
				}
			}
			time.Sleep(5 * time.Second)
			if _, took, err = put(); err != nil || took > 20*time.Millisecond {
				t.Fatalf("%q: a later put of the same program takes %v: %v", keys, took, err)
			}
			var before, after clock.Time
			v.asks(func(m *App) { before = m.session.Now() })
			time.Sleep(time.Minute)
			v.asks(func(m *App) { after = m.session.Now() })
			if passed := after - before; passed > 60*clock.Second || passed < clock.Second {
				t.Errorf("%q: in a minute %v pass", keys, passed)
			}
		})
	}
}

func TestPauseHoldsRequests(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		v.Key("space")
		done, put := make(chan error), v.program("n3")
		go func() { _, _, err := put(); done <- err }()
		v.sees("n3: put seat, 1.0 s. Press space to resume.")
		v.types("run 1m")
		v.sees("cannot skip ahead")
		if err := <-done; err != nil {
			t.Errorf("a step answers it: %v", err)
		}
		if _, _, err := put(); err == nil {
			t.Error("a put is answered while time stands still")
		}
		v.sees("put seat. The outcome is unknown.")
		v.Key("N")
		go func() { _, _, err := put(); done <- err }()
		v.sees("Press esc to return")
		v.Key("esc")
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func TestWhyDidItHang(t *testing.T) {
	for lines, want := range map[string]string{
		"crash n2":                            "n1 forwarded it to the leader n2, which is down.",
		"pause n1":                            "n1 is paused.",
		"pause n2":                            "n1 is waiting for its leader n2, which is paused.",
		"isolate n1":                          "n1 forwarded it to its leader n2, which is unreachable.",
		"isolate n1; run 5s":                  "n1 has no leader, and reaches too few members",
		"slow-disk n2 3s":                     "The disk of n2 is slow",
		"drop n1->n2 99%":                     "n1 forwarded it, but it reached no leader.",
		"move-leader n1; run 1s; crash n2 n3": "The leader n1 cannot reach a quorum",
	} {
		whileServing(t, func(t *testing.T, v *served) {
			for line := range strings.SplitSeq(lines, "; ") {
				v.types(line)
			}
			v.asks(func(m *App) { m.clock.running = true })
			if _, took, _ := v.program("n1")(); took < 3*time.Second {
				t.Fatalf("%s: the put takes only %v", lines, took)
			}
			v.sees("Press w to see why.")
			v.Key("w")
			time.Sleep(3 * time.Second) // time runs on, and the explanation stays open
			v.reads(want)
			if lines == "pause n1" { // the program never gets to send its user agent
				v.reads("Client 2 waited")
			} else {
				v.reads("grpc-go waited")
			}
			if v.Key("w"); lines == "crash n2" {
				v.reads("n2 has crashed")
			}
		})
	}
}

func TestLostLeaseStaysInSight(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		for _, line := range []string{"lease grant 2 --tag l", "run 1s", "put seat ana --lease l", "run 10s"} {
			v.types(line)
		}
		v.reads("s ago. Deleted: seat")
	})
}

func TestClientErrorIsShown(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		for _, line := range []string{"crash n2", "put seat ana --via n1 --outside 99", "run 7002ms"} {
			v.types(line)
		}
		v.reads(`gets "etcdserver: request timed out"`)
	})
}

func TestUndoAsksFirst(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		v.types("crash n3")
		put := v.program("n1")
		revisions := func(want int64) {
			t.Helper()
			if got, _, err := put(); got != want {
				t.Fatalf("revision %d, want %d: %v", got, want, err)
			}
		}
		revisions(2)
		v.Key("u")
		v.reads("This undoes: crash n3.")
		revisions(3)
		v.Key("n")
		v.Key("u")
		v.Key("y")
		v.sees("restored at revision 1000")
		synctest.Wait() // until the client has noticed the broken connection
		revisions(1001)
		v.types("crash n3")
		synctest.Wait()
		var answered sync.WaitGroup
		v.asks(func(m *App) { // a request arrives between the commands of one key
			answered.Go(func() { _, _, _ = put() })
			synctest.Wait()
			m.Key("0")
		})
		answered.Wait()
		revisions(1003)
		for _, takes := range []string{"restart n3", "crash n3"} { // undo skips the restore and reverts all commands of a key
			v.Key("u")
			v.reads("This undoes: " + takes)
			v.Key("y")
		}
		v.types("serve off")
		v.sees("The ports are closed.")
		if _, _, err := put(); err == nil {
			t.Error("a put gets in")
		}
	})
}

// TestKeysInACrowd visits every view while 100 clients write in real time and old history is discarded.
func TestKeysInACrowd(t *testing.T) {
	v := serve(t, config.Localhost(3, 7), 20_000)
	ctx, stop := context.WithCancel(t.Context())
	var crowd sync.WaitGroup
	answered, began := make(chan struct{}, 1<<20), time.Now()
	for i := range 100 {
		put := v.program(fmt.Sprint("n", i%3+1))
		crowd.Go(func() {
			for ctx.Err() == nil {
				if _, _, err := put(); err == nil {
					answered <- struct{}{}
				}
			}
		})
	}
	between := effort.Pick(200, 300, 300) // puts between two keys
	var took []time.Duration
	puts, rounds := 0, effort.Pick(1, 2, 2)
	for key := range strings.FieldsSeq(strings.Repeat("? esc w w W esc tab tab tab tab tab f esc C esc g esc ", rounds)) {
		for range between {
			<-answered
		}
		puts += between
		pressed, shown := time.Now(), make(chan struct{})
		v.Key(key)
		v.input(func(*App) { close(shown) }) // runs after the frame for the key
		<-shown
		took = append(took, time.Since(pressed))
	}
	stop()
	crowd.Wait()
	slices.Sort(took)
	t.Logf("%.0f puts a second; keys are answered within %v, nine of ten within %v, all within %v",
		float64(puts+len(answered))/time.Since(began).Seconds(), took[len(took)/2], took[len(took)*9/10], took[len(took)-1])
	v.asks(func(m *App) {
		if m.session.Oldest() == 0 || len(m.session.Violations()) > 0 || m.notices.failed {
			t.Errorf("history begins at %d; %v; %s", m.session.Oldest(), m.session.Violations(), m.notices.text)
		}
	})
}
