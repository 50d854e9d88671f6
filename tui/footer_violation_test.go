package tui

import (
	"strings"
	"testing"
)

func TestFooterWaitsForTheViolationToBeShown(t *testing.T) {
	s := sandbox(t, 120, 40)
	s.m.exec.run("counterexample vote-once")
	if s.m.dirty = true; !s.m.clock.player.Playing() || strings.Contains(s.text(), "Invariant violated:") {
		t.Errorf("want a playback that has no violation yet:\n%s", s.text())
	}
	s.m.SkipPlayback()
	if s.m.dirty = true; !strings.Contains(s.text(), "Invariant violated:") {
		t.Errorf("the violation is not named after the playback:\n%s", s.text())
	}
}
