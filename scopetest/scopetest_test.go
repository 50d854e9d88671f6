package scopetest_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"etcdscope/cluster/session"
	"etcdscope/scopetest"
	"etcdscope/scopetest/effort"
)

func must[T any](v T, err error) func(testing.TB) T {
	return func(t testing.TB) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// TestLockForHours holds a lock for three hours, across a leader crash. When its holder dies, the next client acquires
// it after the lease expires.
func TestLockForHours(t *testing.T) {
	hour := time.Hour
	if testing.Short() || effort.Quick() {
		hour = time.Minute
	}
	synctest.Test(t, func(t *testing.T) {
		cluster, ttl := scopetest.New(t), concurrency.WithTTL(int(hour.Seconds()))
		ana, ben := cluster.Client(), cluster.Client()
		if err := concurrency.NewMutex(must(concurrency.NewSession(ana, ttl))(t), "seat").Lock(t.Context()); err != nil {
			t.Fatal(err)
		}
		next, got := concurrency.NewMutex(must(concurrency.NewSession(ben, ttl))(t), "seat"), make(chan error, 1)
		go func() { got <- next.Lock(t.Context()) }()
		time.Sleep(3 * hour)
		cluster.Do("crash leader")
		time.Sleep(5 * time.Second)
		if len(got) > 0 {
			t.Fatalf("Ben does not wait for Ana: %v", <-got)
		}
		ana.Close()
		died := time.Now()
		if err := <-got; err != nil {
			t.Fatal(err)
		}
		if waited := time.Since(died); waited < hour-5*time.Second || waited > hour+5*time.Second {
			t.Errorf("Ben waited %v for a lease of %v", waited, hour)
		}
	})
}

// failing is a testing.TB for a test that is expected to fail.
type failing struct {
	testing.TB
	said     strings.Builder
	failed   bool
	cleanups []func()
}

type ended struct{}

func (f *failing) Logf(format string, args ...any) { fmt.Fprintf(&f.said, format+"\n", args...) }
func (f *failing) Failed() bool                    { return f.failed }
func (f *failing) Cleanup(do func())               { f.cleanups = append(f.cleanups, do) }

func (f *failing) Errorf(format string, args ...any) {
	f.Logf(format, args...)
	f.failed = true
}

func (f *failing) Fatalf(format string, args ...any) {
	f.Errorf(format, args...)
	panic(ended{})
}

// fails runs a failing test and returns its output.
func fails(t *testing.T, test func(t testing.TB)) string {
	t.Setenv("TMPDIR", t.TempDir())
	f := &failing{}
	synctest.Test(t, func(t *testing.T) {
		f.TB = t
		defer func() {
			if cause := recover(); cause != nil && cause != (ended{}) {
				panic(cause)
			}
			for i := len(f.cleanups) - 1; i >= 0; i-- {
				f.cleanups[i]()
			}
		}()
		test(f)
	})
	if !f.failed {
		t.Fatal("the test has passed")
	}
	return f.said.String()
}

func TestViolationLogsShareCode(t *testing.T) {
	said := fails(t, func(t testing.TB) {
		cluster := scopetest.New(t, "rule fsync off")
		must(cluster.Client().Put(t.Context(), "seat", "ana"))(t)
		cluster.Do("poweroff all")
		cluster.Do("restart all")
		time.Sleep(5 * time.Second)
	})
	code := regexp.MustCompile(`(?s)at event \d+, .*etcdscope open (\S+)`).FindStringSubmatch(said)
	if code == nil {
		t.Fatalf("no violation with a share code in:\n%s", said)
	}
	s := must(session.OpenShareCode(code[1], session.Options{}))(t)
	defer s.Close()
	if len(s.Violations()) == 0 {
		t.Error("the code plays a run without a violation")
	}
}

func TestLongRunLeavesAFile(t *testing.T) {
	said := fails(t, func(t testing.TB) {
		client := scopetest.New(t).Client()
		for i := range 500 {
			must(client.Put(t.Context(), fmt.Sprint(i), fmt.Sprint(i*i)))(t)
		}
		t.Errorf("the program is wrong")
	})
	name := regexp.MustCompile(`etcdscope play (\S+)`).FindStringSubmatch(said)
	if name == nil {
		t.Fatalf("no file in:\n%s", said)
	}
	s := must(session.Load("run", strings.NewReader(string(must(os.ReadFile(name[1]))(t))), session.Options{}))(t)
	defer s.Close()
	if got := s.View().Store().Revision; got != 501 {
		t.Errorf("the file plays to revision %d", got)
	}
}

func TestWrongLines(t *testing.T) {
	for line, want := range map[string]string{"crsh leader": "crash", "crash n7": "n7", "run 1m": "time.Sleep"} {
		said := fails(t, func(t testing.TB) {
			cluster := scopetest.New(t)
			must(cluster.Client().Get(t.Context(), "x"))(t)
			cluster.Do(line)
		})
		if _, why, _ := strings.Cut(said, line+": "); !strings.Contains(why, want) {
			t.Errorf("%s: want %q in:\n%s", line, want, said)
		}
	}
}

// TestRealTime checks that a cluster works without synctest and with a different number of members.
func TestRealTime(t *testing.T) {
	cluster := scopetest.New(t, "nodes 5")
	client := cluster.Client(cluster.Leader())
	if err := client.Sync(t.Context()); err != nil || len(client.Endpoints()) != 5 {
		t.Fatalf("the members are %v: %v", client.Endpoints(), err)
	}
	must(client.Put(t.Context(), "seat", "ana"))(t)
	if got := must(client.Get(t.Context(), "s", clientv3.WithPrefix()))(t); got.Count != 1 {
		t.Errorf("got %v", got.Kvs)
	}
}

func TestTimelineOfLeases(t *testing.T) {
	said := fails(t, func(t testing.TB) {
		cluster := scopetest.New(t)
		client := cluster.Client()
		for key, ttl := range map[string]int64{"short": 5, "long": 60} {
			must(client.Put(t.Context(), key, "", clientv3.WithLease(must(client.Grant(t.Context(), ttl))(t).ID)))(t)
		}
		revoked := must(client.Grant(t.Context(), 7))(t).ID
		must(client.Revoke(t.Context(), revoked))(t)
		cluster.Do("crash leader")
		time.Sleep(20 * time.Second)
		t.Errorf("the program is wrong")
	})
	want := `(?s)crash n\d\n[^\n]* is elected[^\n]*\n[^\n]*5 s runs out[^\n]*"short"]\n[^\n]*has 4\d s left: \["long"]`
	if !regexp.MustCompile(want).MatchString(said) {
		t.Errorf("it says:\n%s", said)
	}
}
