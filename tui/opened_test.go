package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
)

// opened is the screen after opening a file in which a write was slow and a read brought an old value.
func opened(t *testing.T, w, h int) *user {
	t.Helper()
	s, err := session.New(config.Config{Seed: 7, Nodes: 3}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{
		"run until size(leaders()) == 1 max 100", "run 60ms", "slow-disk n2 180ms", "put order paid", "run 300ms",
		"slow-disk n2 0", "isolate n1", "put order sent", "run 200ms", "get order --serializable --via n1", "run 60ms",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	out := open(t, Options{Session: s}, w, h)
	seePanes(out.m, false)
	return out
}

// TestTheKeysThatAnswerAreOffered looks for them below the stage, also where that is narrow.
func TestTheKeysThatAnswerAreOffered(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		if text := opened(t, size[0], size[1]).text(); !strings.Contains(text, "f follow  C requests") {
			t.Errorf("%v: a write was slow and a value old, and no key is offered:\n%s", size, text)
		}
	}
}

// TestLookingLetsNoTimePass opens panes while time stands still.
func TestLookingLetsNoTimePass(t *testing.T) {
	s := opened(t, 120, 40)
	before := s.m.play.shown
	for _, key := range []string{"f", "esc", "C"} {
		if s.press(key); s.m.play.shown != before {
			t.Errorf("%s took the clock from %v to %v", key, before, s.m.play.shown)
		}
	}
}

// TestGoingThereIsSeen goes to a moment from a pane that lies over the stage, and back to the end.
func TestGoingThereIsSeen(t *testing.T) {
	for _, key := range []string{"f", "C"} {
		s := opened(t, 120, 40)
		end := s.m.s.End()
		s.press(key, "up", "enter")
		if !s.m.onStage() || s.m.screen.Zoomed() || s.m.s.Pos() == end || !strings.Contains(s.text(), "esc: back to now") {
			t.Errorf("%s, enter shows event %d of %d:\n%s", key, s.m.s.Pos(), end, s.text())
		}
		if s.press("esc"); s.m.s.Pos() != end {
			t.Errorf("esc leads to event %d of %d", s.m.s.Pos(), end)
		}
	}
}
