package explain_test

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// TestWaitingAndDropped checks that the replicas of a write are reported even without a leader, and that a truncation
// names the member that lost the entry.
func TestWaitingAndDropped(t *testing.T) {
	s, err := session.New(config.Config{Seed: 14, Nodes: 5}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	var r explain.Reader
	look := func(lines string) (*explain.Instant, explain.Situation, []raft.ID) {
		t.Helper()
		for line := range strings.SplitSeq(lines, "; ") {
			if _, err := s.Exec(line); err != nil {
				t.Fatal(line, err)
			}
		}
		sc := &explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
		m, _ := r.PendingWrite(sc)
		seats := r.Replicas(&m)
		return sc, m, seats.Rows[0].Granted.All()
	}
	_, m, who := look("campaign n1; run 200ms; partition n1,n2; put x 1 --via n1; run 60ms")
	if m.Value.Value != "1" || len(who) != 2 {
		t.Errorf("%v waits, and %v store it; want x=1 and n1, n2", m.Value, who)
	}
	if _, m, who = look("poweroff all; run 100ms"); m.Value.Value != "1" || len(who) != 2 {
		t.Errorf("without power %v waits, and %v store it; want x=1 and n1, n2", m.Value, who)
	}
	sc, m, _ := look("heal; restart n3 n4 n5; run until size(leaders()) == 1; put x 2 --via n3 --by c2; run 200ms; " +
		"restart n1 n2; run 1s")
	if !m.Value.IsZero() {
		t.Errorf("%v waits, though x=2 is committed in its place", m.Value)
	}
	if thrown := r.DroppedEntries(sc); len(thrown) != 2 || thrown[0].Member+thrown[1].Member != 3 {
		t.Errorf("%v were truncated, want x=1 of n1 and of n2", thrown)
	}
}

// TestNoStaleSituationAfterFault checks that an earlier acknowledgment is not reported after all members lose power.
func TestNoStaleSituationAfterFault(t *testing.T) {
	s, err := session.New(config.Config{Seed: 14, Nodes: 3}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	lines := []string{"campaign n1", "run 200ms", "put x 1 --tag x", "run until resp(x).ok", "poweroff all"}
	for range 20 {
		lines = append(lines, "run 5ms")
	}
	var r explain.Reader
	for i, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(line, err)
		}
		sc := &explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
		if m := r.Read(sc); i > 4 && m.Kind == explain.WriteAcknowledged {
			t.Fatalf("%v after the power loss, x=1 is still reported as acknowledged", s.Now())
		}
	}
}
