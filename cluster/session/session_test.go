package session

import (
	"fmt"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/reply"
	"etcdscope/scopetest/effort"
)

// begin starts a session that is closed when the test ends.
func begin(t testing.TB, cfg config.Config, o Options) *Session {
	t.Helper()
	if o.Dir == "" {
		o.Dir = t.TempDir()
	}
	s, err := New(cfg, o)
	if err != nil {
		t.Fatal(err)
	}
	closing(t, s)
	return s
}

func closing(t testing.TB, s *Session) {
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
}

// faults generates a random workload. Each step runs some events and executes one command.
type faults struct {
	s    *Session
	seed uint64
	n    uint64
}

func (f *faults) step(t testing.TB, events int) {
	t.Helper()
	f.s.SetDetail(event.LevelBytes)
	if err := f.s.Forward(events); err != nil {
		t.Fatal(err)
	}
	f.n++
	draw := clock.Rand(f.seed, 77, 0, 0, f.n)
	a, b, c := draw>>8%5+1, draw>>16%5+1, draw>>24%5+1
	line := fmt.Sprintf("put k%d v%d", draw>>32%9, f.n)
	switch draw % 30 {
	case 0:
		line = fmt.Sprintf("crash n%d", a)
	case 1:
		line = fmt.Sprintf("poweroff n%d", a)
	case 2, 3, 4:
		line = fmt.Sprintf("restart n%d", a)
	case 5:
		line = fmt.Sprintf("partition n%d / n%d,n%d", a, b, c)
	case 6, 7:
		line = "heal"
	case 8:
		line = fmt.Sprintf("get k%d", draw>>32%9)
	case 9:
		line = fmt.Sprintf("del k%d --via n%d", draw>>32%9, a)
	case 10:
		line = fmt.Sprintf("hold n%d->n%d", a, b)
	case 11, 12:
		line = "release"
	case 13:
		line = fmt.Sprintf("delay n%d n%d 30ms", a, b)
	case 14:
		line = fmt.Sprintf("watch k%d --tag w%d", draw>>32%9, f.n)
	case 15:
		line = fmt.Sprintf("campaign n%d", a)
	}
	_, _ = f.s.Exec(line) // a rejected command changes nothing
}

// hashes holds the hashes at one position.
type hashes struct{ events, state uint64 }

func now(s *Session) hashes { return hashes{s.EventHash(), s.StateHash()} }

func seek(t testing.TB, s *Session, id uint64) {
	t.Helper()
	if err := s.Seek(id); err != nil {
		t.Fatal(err)
	}
}

// busy runs 10,000 events with crashes, power losses, partitions and writes.
func busy(t testing.TB, seed uint64, o Options) *Session {
	t.Helper()
	s := begin(t, config.Config{Seed: seed}, o)
	f := faults{s: s, seed: seed}
	for s.Pos() < 10_000 {
		f.step(t, 40)
	}
	return s
}

// TestSameScriptSameHash checks determinism with two runs in one process, whose map iteration orders differ.
func TestSameScriptSameHash(t *testing.T) {
	for _, seed := range []uint64{1, 2, 3} {
		a, b := busy(t, seed, Options{}), busy(t, seed, Options{NoCheck: true})
		if now(a) != now(b) {
			t.Errorf("seed %d: two runs of one script differ: %x and %x", seed, now(a), now(b))
		}
		if v := a.Violations(); len(v) > 0 {
			t.Errorf("seed %d: %v", seed, v[0])
		}
	}
}

// TestForwardBackForward goes N events forward, N back, and N forward again.
func TestForwardBackForward(t *testing.T) {
	s := busy(t, 4, Options{})
	end, n := now(s), int(s.Pos())
	moves := 0
	for s.Pos() > 0 && moves < n {
		moves++
		if err := s.Back(min(effort.Pick(197, 1, 1), int(s.Pos()))); err != nil {
			t.Fatal(err)
		}
	}
	if s.Pos() != 0 {
		t.Fatalf("%d events back lead to event %d, want the start", n, s.Pos())
	}
	if err := s.Forward(n); err != nil {
		t.Fatal(err)
	}
	if now(s) != end || len(s.Branches()) != 1 {
		t.Errorf("after %d back and forward: %x, want %x", n, now(s), end)
	}
}

// TestSeekRestoresState compares the hashes after random seeks with those seen while recording, on several branches,
// with many checkpoints and with few.
func TestSeekRestoresState(t *testing.T) {
	for _, budget := range []int64{0, 1} {
		s := begin(t, config.Config{Seed: 6}, Options{CheckpointBytes: budget})
		seen := map[string]map[uint64]hashes{}
		f := faults{s: s, seed: 6}
		for i := range uint64(240) {
			f.step(t, 30)
			name := s.cur.name
			if seen[name] == nil {
				seen[name] = map[uint64]hashes{}
			}
			seen[name][s.Pos()] = now(s)
			if i%80 == 79 {
				seek(t, s, s.Pos()*2/3) // the next command forks
			}
		}
		if len(s.branches) < 3 {
			t.Fatalf("only %d branches: insufficient coverage", len(s.branches))
		}
		for _, b := range s.Branches() {
			if err := s.Switch(b.Name); err != nil {
				t.Fatal(err)
			}
			compareMoments(t, s, seen[b.Name])
		}
		if n := checkpoints(s); budget == 1 && n > 2 {
			t.Errorf("%d checkpoints with a budget of 1: want the start and the newest", n)
		}
	}
}

func checkpoints(s *Session) (n int) {
	for _, b := range s.branches {
		n += len(b.checkpoints)
	}
	return n
}

func compareMoments(t *testing.T, s *Session, seen map[uint64]hashes) {
	t.Helper()
	n := 0
	for id, want := range seen { // random order is intended
		seek(t, s, id)
		if now(s) != want {
			t.Fatalf("branch %s, event %d: %x, want %x", s.cur.name, id, now(s), want)
		}
		if n++; n == 60 {
			break
		}
	}
}

// TestNothingHappens checks that stepping a cluster with no scheduled events has no side effects. A following command
// must give the same result in a replay, which does not attempt that step.
func TestNothingHappens(t *testing.T) {
	s := begin(t, config.Config{Seed: 8, Nodes: 3}, Options{})
	run := func(lines ...string) {
		t.Helper()
		for _, line := range lines {
			if _, err := s.Exec(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
	}
	run("run 300ms", "put x 1", "put x 2", "run 1ms", "crash n1 n2 n3", "run 60s")
	quiet := s.Pos()
	if err := s.Forward(5); err != nil || s.Pos() != quiet {
		t.Errorf("from event %d forward to %d, %v: want to stay", quiet, s.Pos(), err)
	}
	run("put x 3", "run 5s", "restart n1 n2 n3", "run 1s")
	end := now(s)
	seek(t, s, 0)
	seek(t, s, s.End())
	if now(s) != end {
		t.Errorf("replayed %x, recorded %x", now(s), end)
	}
}

// TestEventBudget checks that a long command is interrupted and can be resumed by repeating it.
func TestEventBudget(t *testing.T) {
	s := begin(t, config.Config{Seed: 1, Nodes: 3}, Options{})
	s.SetEventBudget(500)
	before := uint64(0)
	for range 3 {
		r, err := s.Exec("goto 1h")
		if err != nil || r.Code != reply.Interrupted || r.N != 500 || r.Event != s.Pos() {
			t.Fatalf("goto 1h: %v, %v", r, err)
		}
		if s.Pos() < before+490 || s.Pos() > before+500 {
			t.Fatalf("from event %d it went to event %d", before, s.Pos())
		}
		before = s.Pos()
	}
	if r, err := s.Exec("run 50ms"); err != nil || r.Code != reply.Moved {
		t.Fatalf("run 50ms: %v, %v", r, err)
	}
}

// TestEventBudgetCountsSkips checks that skipped events and lookahead count toward the budget.
func TestEventBudgetCountsSkips(t *testing.T) {
	s := begin(t, config.Config{Seed: 1, Nodes: 1}, Options{})
	s.SetEventBudget(5000)
	// the budget survives a new cluster
	for _, line := range []string{"nodes 1", "run 1s", "flag compact-hash-check-time 1us"} {
		if r, err := s.Exec(line); err != nil || r.Code == reply.Interrupted {
			t.Fatalf("%s: %v, %v", line, r, err)
		}
	}
	for _, line := range []string{"run 1h", "next", "goto 1h", "step 1000000"} {
		before, skipped := s.Pos(), s.live.SkippedEvents()
		r, err := s.Exec(line)
		if err != nil || r.Code != reply.Interrupted || r.N < 1 || r.N > 100 {
			t.Errorf("%s: %v, %v", line, r, err)
		}
		if done := s.Pos() - before; line != "next" && done != uint64(r.N) {
			t.Errorf("%s: it went through %d events and says %d", line, done, r.N)
		}
		if took := s.live.SkippedEvents() - skipped; took > 100_000 {
			t.Errorf("%s skipped %d events", line, took)
		}
	}
	copied, err := s.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := copied.Close(); err != nil {
			t.Error(err)
		}
	}()
	if r, err := copied.Exec("run 1h"); err != nil || r.Code != reply.Interrupted {
		t.Errorf("a copy: %v, %v", r, err)
	}
}
