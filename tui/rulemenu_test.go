package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"etcdscope/cluster/config"
	"etcdscope/cluster/fuzz"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/dialog"
)

// TestRuleMenuPlaysCounterexamples presses p on the rules of the full list, and checks that the screen ends up showing
// what the list announced.
func TestRuleMenuPlaysCounterexamples(t *testing.T) {
	all, err := fuzz.Counterexamples()
	if err != nil {
		t.Fatal(err)
	}
	for _, example := range effort.Sample(all, effort.Pick(20, 1, 1)) {
		s := paused(t, config.Config{Seed: 3}, 120, 40).press("B", "end", "enter")
		list := s.m.dialogs.Top().(*dialog.List)
		list.Selected = slices.IndexFunc(list.Choices, func(c dialog.Choice) bool { return c.Name == example.Rule })
		announced := searchtext.Announcement(i18n.English, &example)
		if note := list.Choices[list.Selected].Note; !strings.Contains(note, announced) {
			t.Errorf("%s: the list says %q, want %q", example.Rule, note, announced)
		}
		s.press("p").m.SkipPlayback()
		if example.Invariant != "" {
			announced = searchtext.InvariantTitle(i18n.English, example.Invariant) + " is violated"
			if v := s.m.mode.featured(s.m.session.Violations()); v.Name != example.Invariant || v.Event != s.m.session.Pos() {
				t.Errorf("%s: at event %d the featured violation is %+v", example.Rule, s.m.session.Pos(), v)
			}
		}
		if !strings.Contains(s.m.notices.text, announced) || s.view().Config.On(example.Rule) {
			t.Errorf("%s: want %q with the rule off:\n%s", example.Rule, announced, s.text())
		}
	}
}

// TestWatchTwoLeadersInOneTerm follows only what the screen says, and allows the playback twenty seconds.
func TestWatchTwoLeadersInOneTerm(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 80, 24).write("run 1s").press("B")
	s.want("so a term can have two leaders", "p play counterexample")
	s.press("3").want("press B and then p")
	s.press("B", "p", "y") // the rule is still selected, and the run has an unsaved command
	if !s.m.Playing() {
		t.Fatalf("nothing is playing:\n%s", s.text())
	}
	for i := 0; i < 100 && s.m.Playing(); i++ {
		s.pass(200 * time.Millisecond).text()
	}
	s.want("Election Safety is violated")
	if err := s.m.Execute("expect size(filter(leaders(), term(#) == max_term())) == 2"); err != nil {
		t.Error(err)
	}
}

func TestInvariantList(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 120, 40).press("Y")
	s.want("Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety")
	s.press("p").m.SkipPlayback()
	violation := s.m.session.Pos()
	s.write("run 1s").press("Y").want(string(s.m.look.theme.Glyph.No) + " Election Safety")
	if s.press("enter"); s.m.session.Pos() != violation {
		t.Errorf("at event %d, want the violation at %d", s.m.session.Pos(), violation)
	}
}
