package session

import (
	"errors"
	"testing"
)

// TestForkTimeIsTheSameFromEveryBranch checks that fork times do not depend on the current branch, which need not
// contain the fork event.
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
		t.Fatalf("only %d forks: insufficient coverage", len(want))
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

// TestForkIfRewound seeks to before a command and checks that running on does not replay it.
func TestForkIfRewound(t *testing.T) {
	s := forked(t)
	for _, want := range []int{1, 0} { // no commands remain the second time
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
