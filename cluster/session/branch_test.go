package session

import (
	"errors"
	"testing"
)

// TestForkTimeIsTheSameFromEveryBranch holds that a timeline may draw where branches begin, whichever is the current
// one: the fork of B is no event of D.
func TestForkTimeIsTheSameFromEveryBranch(t *testing.T) {
	s := forked(t)
	want := map[string]Branch{}
	for _, b := range s.Branches() {
		if b.Parent == "" {
			continue
		}
		if err := s.Switch(b.Name); err != nil {
			t.Fatal(err)
		}
		if at := s.Event(b.ForkAt).At; at != b.ForkTime || at == 0 {
			t.Errorf("branch %s was forked at %v, its events say %v", b.Name, b.ForkTime, at)
		}
		want[b.Name] = b
	}
	if len(want) < 2 {
		t.Fatalf("only %d forks: the run shows nothing", len(want))
	}
	for _, current := range s.Branches() {
		if err := s.Switch(current.Name); err != nil {
			t.Fatal(err)
		}
		for _, b := range s.Branches() {
			if b.ForkTime != want[b.Name].ForkTime {
				t.Errorf("seen from %s, branch %s was forked at %v, not at %v",
					current.Name, b.Name, b.ForkTime, want[b.Name].ForkTime)
			}
		}
	}
}

// TestAnew goes back to before a command, which time that runs on must not bring again.
func TestAnew(t *testing.T) {
	s := forked(t)
	for _, want := range []int{1, 0} { // the second time nothing lies ahead
		before := len(s.Branches())
		if err := errors.Join(s.SeekTime(0), s.ForkIfRewound()); err != nil {
			t.Fatal(err)
		}
		if got := len(s.Branches()) - before; got != want {
			t.Errorf("%d new branches, want %d", got, want)
		}
		if _, err := s.Exec("run 2s"); err != nil || len(s.CommandEvents()) > 0 {
			t.Errorf("%d commands were given again, %v", len(s.CommandEvents()), err)
		}
	}
}
