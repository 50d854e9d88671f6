package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/tui/view"
)

// opened opens a run with a slow write and a stale read.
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
	return out
}

// TestRequestKeysAreOffered checks that the key bar offers f and C, even at 80 columns.
func TestRequestKeysAreOffered(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		if text := opened(t, size[0], size[1]).text(); !strings.Contains(text, "f path  C requests") {
			t.Errorf("%v: a write was slow and a value old, and no key is offered:\n%s", size, text)
		}
	}
}

// TestLookingLetsNoTimePass opens views while time stands still.
func TestLookingLetsNoTimePass(t *testing.T) {
	s := opened(t, 120, 40)
	before := s.m.clock.shown
	for _, key := range []string{"f", "esc", "C"} {
		if s.press(key); s.m.clock.shown != before {
			t.Errorf("%s took the clock from %v to %v", key, before, s.m.clock.shown)
		}
	}
}

// TestRequestKeysSelectARequest checks that f and C open the clients view at the request in question, and that esc
// returns.
func TestRequestKeysSelectARequest(t *testing.T) {
	for key, op := range map[string]api.OpID{"f": 2, "C": 3} { // the newest write and the stale read
		s := opened(t, 120, 40).press(key)
		d := &s.m.display
		if d.main.Current() != cue.Clients || d.selection != (view.Selection{Kind: view.Request, Op: op}) {
			t.Errorf("%s shows the view %s with %+v selected", key, d.main.Current(), d.selection)
		}
		if s.press("esc"); !d.onCluster() || d.selection.Kind != view.Nothing {
			t.Errorf("esc after %s leads to the view %s with %+v selected", key, d.main.Current(), d.selection)
		}
	}
}
