package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
)

// TestKeyBarKeepsTheEssentials checks the key bar in every view, at the smallest and at common widths.
func TestKeyBarKeepsTheEssentials(t *testing.T) {
	s := busy(sandbox(t, 80, 24))
	for _, name := range cue.Views() {
		for _, width := range []int{MinWidth, 80, 120} {
			s.write("show "+name).size(width, 24)
			bar := splitLines(s.text())[23]
			want := []string{"> tick", ": command", "? help"}
			if hints := s.m.keyBar.hints(); len(hints) > 0 && width >= 80 && (name != cue.Cluster || width >= 120) {
				want = append(want, hints[0].Label+" "+hints[0].Text)
			}
			for _, offer := range want {
				if !strings.Contains(bar, offer) {
					t.Errorf("%s view, %d columns: no %q in %q", name, width, offer, bar)
				}
			}
		}
	}
}

// TestViewsAreReachable switches views by key, command, option and mouse.
func TestViewsAreReachable(t *testing.T) {
	s := sandbox(t, 120, 40)
	shows := func(want string) {
		t.Helper()
		if got := s.m.display.main.Current(); got != want {
			t.Fatalf("the view is %s, want %s:\n%s", got, want, s.text())
		}
	}
	for _, name := range cue.Views() {
		shows(name)
		s.press("tab")
	}
	s.press("shift+tab")
	shows(cue.Views()[len(cue.Views())-1])
	s.press("v", "v")
	shows(cue.Member)
	s.press("V", "4")
	shows(cue.Revisions)
	s.click(" sequence ")
	shows(cue.Sequence)
	for alias, name := range map[string]string{"stage": cue.Cluster, "disk": cue.Member, "locks": cue.Clients} {
		s.write("show " + alias)
		shows(name)
	}
	s = open(t, Options{Sandbox: true, View: "keys", Member: 2, Projector: true}, 120, 40)
	shows(cue.Revisions)
	if in := s.m.composer.input(); !in.Projector || in.Selection.Member != 2 || s.press("z").m.composer.input().Projector {
		t.Error("the options or z do not reach the screen")
	}
}

// TestMouse selects and inspects a member, and drags the timeline.
func TestMouse(t *testing.T) {
	s := sandbox(t, 120, 40).write("run 1s")
	s.clickMember("n3")
	if s.clickMember("n3"); s.m.display.member() != 3 || !s.m.display.main.Inspecting() {
		t.Fatalf("two clicks do not inspect n3:\n%s", s.text())
	}
	s.press("esc", "esc")
	end := s.m.session.Pos()
	if s.m.Drag(10); s.m.session.Pos() != end {
		t.Fatal("a drag that began elsewhere moves time")
	}
	s.m.Click(60, 38)
	middle := s.m.session.Pos()
	s.m.Drag(20)
	if early := s.m.session.Pos(); early >= middle || middle >= end {
		t.Fatalf("of %d events, the click leads to %d and the drag to %d", end, middle, early)
	}
	if s.want("esc back to now").press("esc"); s.m.session.Pos() != end {
		t.Errorf("esc leads to event %d of %d", s.m.session.Pos(), end)
	}
}

// TestHelpIsSearchable narrows the help by a word and by a key.
func TestHelpIsSearchable(t *testing.T) {
	s := sandbox(t, 100, 30).press("?").want("cluster view", "Views and selection")
	s.press("/", "g", "i", "f").want("History and sharing", "Record what you just saw")
	if strings.Contains(s.text(), "Views and selection") {
		t.Errorf("the search leaves other groups:\n%s", s.text())
	}
	s.press("esc", "/", "x").want("Kill the leader", "Power off the leader")
	s.press("q", "q").want("no matches")
}

// TestNextFinishesBackgroundWork presses n after a write until it says that nothing is left. By then every member must
// have applied the write and committed it to bbolt.
func TestNextFinishesBackgroundWork(t *testing.T) {
	for _, profile := range []string{"paper", config.ProfileEtcd} {
		s := paused(t, config.Config{Seed: 7, Profile: profile}, 80, 24)
		s.m.opt.ReducedMotion = true
		s.write("run until size(leaders()) == 1").write("run 3s").write("put a 1")
		for range 30 {
			if s.press("n"); s.m.notices.failed {
				break
			}
		}
		s.want("Only heartbeats are left")
		for _, m := range s.view().Members {
			if m.Store.Revision != 2 || m.DB.Revision != 2 {
				t.Errorf("%s: n%d is at revision %d, and its file at %d", profile, m.ID, m.Store.Revision, m.DB.Revision)
			}
		}
	}
}
