package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// lostWrite is a run without fsync in which a power loss violates several invariants.
var lostWrite = []string{
	"run until has_quorum() and count(elected) > 0", "run 200ms", "rule fsync off", "slow-disk n1 n2 n3 500ms",
	"put a 1 --tag w", "run until resp(w).ok max 1s", "poweroff n1 n2 n3", "restart n1 n2 n3", "slow-disk n1 n2 n3 0ms",
	"run 2s",
}

// lostRun opens that run.
func lostRun(t *testing.T, lang i18n.Lang, w, h int) *user {
	t.Helper()
	o := Options{Config: config.Config{Seed: 3, Nodes: 3}, Lang: lang, Sessions: session.Options{Dir: t.TempDir()}}
	var err error
	if o.Session, err = session.New(o.Config, o.Sessions); err != nil {
		t.Fatal(err)
	}
	for _, line := range lostWrite {
		if _, err := o.Session.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	return open(t, o, w, h)
}

// TestViolationIsExplained checks the status, the footer and the explanation at several sizes.
func TestViolationIsExplained(t *testing.T) {
	for _, size := range [][2]int{{60, 20}, {80, 24}, {120, 40}} {
		for _, lang := range i18n.Langs() {
			s := lostRun(t, lang, size[0], size[1])
			first := s.m.session.Violations()[0]
			s.reads(i18n.Invariant(lang, first.Name), i18n.Text("screen.see-how").In(lang))
			if s.press("!"); s.m.explanation().why.Situation.Violation.Name != first.Name {
				t.Fatalf("! does not explain %s:\n%s", first.Name, s.text())
			}
			s.readsExplanation()
		}
	}
}

// TestViolationFooter checks that the footer is shown exactly while an invariant is violated.
func TestViolationFooter(t *testing.T) {
	s := lostRun(t, i18n.English, 80, 24)
	banner := func() bool { return strings.Contains(s.text(), "Invariant violated:") }
	before := s.text()
	if s.press("!", "!", "!", "esc"); !banner() || s.text() != before {
		t.Errorf("the way back from the stories leads elsewhere:\n%s", s.text())
	}
	if s.write("goto 300ms"); banner() {
		t.Errorf("a violation is shown before it happened:\n%s", s.text())
	}
	if s.press("!"); !strings.Contains(s.text(), "No invariant is violated.") {
		t.Errorf("! says nothing where there is nothing to say:\n%s", s.text())
	}
	if s.write("goto 2s"); !banner() {
		t.Errorf("the banner does not come back:\n%s", s.text())
	}
}

// TestEveryViolationIsExplained cycles through all violations.
func TestEveryViolationIsExplained(t *testing.T) {
	s := lostRun(t, i18n.English, 80, 24)
	all, told := len(s.m.explainer.violations()), map[string]bool{}
	if all < 2 {
		t.Fatalf("%d invariants are violated", all)
	}
	for range all {
		s.press("!")
		told[s.m.dialogs.Top().(*explanation).why.Situation.Violation.Name] = true
	}
	if len(told) != all {
		t.Errorf("%d invariants are violated, and %d are explained", all, len(told))
	}
}
