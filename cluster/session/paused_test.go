package session

import (
	"testing"

	"etcdscope/cluster/config"
)

// TestSeekWhileAClientIsPaused seeks to every position while a lock holder is paused. The state must not depend on
// whether PeekMilestone has run ahead.
func TestSeekWhileAClientIsPaused(t *testing.T) {
	s, err := New(config.Config{Nodes: 1, Seed: 227, Profile: "etcd"}, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	run := func(line string) {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	run("lock l --by c4")
	run("run 40")
	run("client pause c4")
	states := map[uint64]uint64{}
	for range 30 {
		run("run 1")
		states[s.Pos()] = s.StateHash()
	}
	if len(states) < 20 {
		t.Fatalf("only %d moments", len(states))
	}
	for pos, want := range states {
		if err := s.Seek(0); err != nil {
			t.Fatal(err)
		}
		if err := s.Seek(pos); err != nil || s.StateHash() != want {
			t.Errorf("event %d differs when one goes there (%v)", pos, err)
		}
	}
}
