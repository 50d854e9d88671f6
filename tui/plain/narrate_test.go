package plain

import (
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/scopetest/effort"
)

// TestNarrationDoesNotChangeSession runs the same commands through the REPL and directly on a session. Replaying for
// narration must not affect the position or the state.
func TestNarrationDoesNotChangeSession(t *testing.T) {
	pieces := []string{
		"run 200ms", "run 7ms", "step", "step 3", "back", "back 2", "tick", "tickback", "undo", "put x 1",
		"get x", "crash n2", "restart n2", "partition n1 / n2,n3", "heal", "rule fsync off", "poweroff n1 n2 n3",
		"goto 300ms", "run until count(elected) > 0 max 1s anyway", "fork", "lock l", "reset",
	}
	effort.QuickChecks(t, 10)
	rapid.Check(t, func(r *rapid.T) {
		lines := rapid.SliceOfN(rapid.SampledFrom(pieces), 1, 20).Draw(r, "lines")
		told, alone := begin(r, t), begin(r, t)
		defer told.Close()
		defer alone.Close()
		in := strings.NewReader(strings.Join(lines, "\nwhy\nwhy not\n") + "\n")
		if err := Run(Options{Session: told}, in, io.Discard); err != nil {
			r.Fatal(err)
		}
		for _, line := range lines {
			_, _ = alone.Exec(line) // the REPL rejects the same commands
		}
		if told.Pos() != alone.Pos() || told.Now() != alone.Now() || told.End() != alone.End() ||
			told.EventHash() != alone.EventHash() || told.StateHash() != alone.StateHash() {
			r.Fatalf("narrated: event %d of %d at %v; direct: event %d of %d at %v",
				told.Pos(), told.End(), told.Now(), alone.Pos(), alone.End(), alone.Now())
		}
	})
}

func begin(r *rapid.T, t *testing.T) *session.Session {
	s, err := session.New(config.Config{Seed: 7, Nodes: 3}, session.Options{Dir: t.TempDir()})
	if err != nil {
		r.Fatal(err)
	}
	return s
}

// TestNarrationRetainsNoCopies compares the memory retained by a long run with and without narration. Replaying after
// each command must not leave copies of the logs.
func TestNarrationRetainsNoCopies(t *testing.T) {
	held := func(play func(s *session.Session, lines []string)) float64 {
		s, err := session.New(config.Config{Seed: 7, Nodes: 3}, session.Options{Dir: t.TempDir(), NoCheck: true})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		var lines []string
		for i := range 400 {
			lines = append(lines, fmt.Sprintf("put k%d 1", i), "run 20ms")
		}
		before := heap()
		play(s, lines)
		return float64(heap() - before)
	}
	alone := held(func(s *session.Session, lines []string) {
		for _, line := range lines {
			if _, err := s.Exec(line); err != nil {
				t.Fatal(err)
			}
		}
	})
	told := held(func(s *session.Session, lines []string) {
		if err := Run(Options{Session: s}, strings.NewReader(strings.Join(lines, "\n")), io.Discard); err != nil {
			t.Fatal(err)
		}
	})
	if told > 2*alone {
		t.Errorf("narration retains %.1f times as much memory", told/alone)
	}
}

// heap returns the size of the live heap in bytes.
func heap() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
