package session

import (
	"errors"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
)

// give executes command lines that must succeed.
func give(t testing.TB, s *Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

// TestPeekMilestone checks that repeated calls return the same event without moving, and that RunToEvent ends exactly
// there.
func TestPeekMilestone(t *testing.T) {
	s := begin(t, config.Config{Seed: 5, Nodes: 5}, Options{})
	for _, line := range []string{"", "", "put x 1", "", "", "crash leader", "", "", "", "put x 2"} {
		give(t, s, line)
		before, state := s.Pos(), now(s)
		e, at, ok, err := s.PeekMilestone()
		if err != nil || !ok || !e.Milestone || at != e.At || e.ID <= before || s.Pos() != before || now(s) != state {
			t.Fatalf("after %q: %+v at %v, %v, %v; from event %d to %d", line, e, at, ok, err, before, s.Pos())
		}
		for film := s.Now() + 1; ; film += 7 * clock.Millisecond {
			again, _, _, err := s.PeekMilestone()
			if err != nil || again.ID != e.ID {
				t.Fatalf("at %v the next milestone is %v, %v: it was event %d", s.Now(), again, err, e.ID)
			}
			there, err := s.RunToEvent(e.ID, film, 0)
			if err != nil {
				t.Fatal(err)
			}
			if there {
				break
			}
		}
		if got := s.Event(s.Pos()); got.ID != e.ID || got.Kind != e.Kind || !got.Milestone || s.Now() != at {
			t.Fatalf("the way to event %d, %v, ended at event %d, %v", e.ID, e.Kind, got.ID, got.Kind)
		}
	}
}

// TestPeekMilestoneIdle checks that repeated lookaheads in an idle cluster do not move the position, even when rewound.
func TestPeekMilestoneIdle(t *testing.T) {
	s := begin(t, config.Config{Seed: 5, Nodes: 3}, Options{})
	give(t, s, "run 3s", "goto 2s")
	for range 3 {
		before := s.Pos()
		if err := s.NextMilestone(); !errors.Is(err, errdefs.NoActivity) || s.Pos() != before {
			t.Fatalf("next in a quiet cluster: %v, from event %d to %d", err, before, s.Pos())
		}
		give(t, s, "run 400ms")
	}
	give(t, s, "crash n1 n2 n3", "run 1s")
	if err := s.NextMilestone(); err == nil || errors.Is(err, errdefs.NoActivity) {
		t.Errorf("next in a dead cluster: %v, want to hear that nothing happens by itself", err)
	}
	give(t, s, "restart n1 n2 n3", "next")
}

// TestViolationIsAMilestone disables a safety rule and checks that NextMilestone stops at the resulting violation.
func TestViolationIsAMilestone(t *testing.T) {
	s := begin(t, config.Config{Seed: 1, Nodes: 3, Off: []string{"vote-after-fsync"}}, Options{})
	for range 20 {
		give(t, s, "next")
		if v := s.Violations(); len(v) > 0 {
			if v[0].Event != s.Pos() {
				t.Errorf("stopped at event %d, but the violation is at event %d", s.Pos(), v[0].Event)
			}
			return
		}
		give(t, s, "put x 1")
	}
	t.Error("no violation: insufficient coverage")
}

// TestEventsKeepTheirPointers checks that an event's address identifies the history up to it.
func TestEventsKeepTheirPointers(t *testing.T) {
	s := begin(t, config.Config{Seed: 5, Nodes: 3}, Options{})
	give(t, s, "run 1s", "put x 1", "run 300ms")
	end := s.End()
	seen := make([]*event.Event, end+1)
	for id := range seen {
		seen[id] = s.Event(uint64(id))
	}
	same := func(when string, upTo uint64) {
		t.Helper()
		for id, e := range seen {
			if now := s.Event(uint64(id)); uint64(id) <= upTo && now != e || uint64(id) > upTo && now == e {
				t.Fatalf("%s: event %d is %p, it was %p; the history is shared up to event %d", when, id, now, e, upTo)
			}
		}
	}
	give(t, s, "goto @9", "run 5s")
	same("after a way back and on", end)
	c, err := s.Clone()
	if err != nil {
		t.Fatal(err)
	}
	closing(t, c)
	cloned := c.Event(end)
	give(t, c, "put y 1", "run 300ms")
	if c.Event(end) != cloned {
		t.Error("a clone that goes on has other pointers for what it had")
	}
	give(t, s, "goto @200", "put x 2", "run 1s")
	same("on a branch", 200)
	give(t, s, "branch A")
	same("back on the first branch", end)
}
