package tui

import (
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
)

// TestGlossary draws the words of a moment, and the meaning of the first.
func TestGlossary(t *testing.T) {
	for _, size := range []struct {
		name string
		w, h int
	}{{"stage", 60, 20}, {"normal", 80, 24}, {"wide", 120, 40}} {
		for _, lang := range i18n.Langs() {
			s := asked(t, lang, size.w, size.h, wrongSide...).press("g")
			golden(t, "glossary_"+lang.Tag()+"_"+size.name, s.text())
			golden(t, "meaning_"+lang.Tag()+"_"+size.name, s.press("enter").text())
		}
	}
}

// opened is the word that is explained, or "".
func (s *user) opened() string {
	if d, ok := s.m.top().(*dialog.Meaning); ok {
		return d.Concept.In(i18n.English).Word
	}
	return ""
}

// TestLessonGlossary begins with the words of the step.
func TestLessonGlossary(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "example")}, 80, 24).press("space", "g", "enter")
	if got := s.opened(); got != "down" {
		t.Errorf("the lesson speaks of a member that is down, and %q is explained", got)
	}
}

// TestPaneGlossary begins with the words of the pane in focus.
func TestPaneGlossary(t *testing.T) {
	s := sandbox(t, 120, 40)
	s.m.showPane(s.m.screen.PaneNamed("disk"))
	s.press("g")
	if got := s.m.top().(*dialog.Words).Shown()[0].In(i18n.English).Word; got != "power cut" {
		t.Errorf("the disk speaks first of %s", got)
	}
}

// TestGlossaryEverywhere opens it over whatever lies on the screen, and comes back to that.
func TestGlossaryEverywhere(t *testing.T) {
	for _, way := range [][]string{
		{}, {"w"}, {"v"}, {"v", "W"}, {"?"}, {"B"}, {"V"}, {"P", "P"}, {"esc"}, {"tab", "tab"}, {"v", "z", "tab"}, {"v", "m"},
	} {
		s := asked(t, i18n.English, 120, 40, wrongSide...).press(way...)
		s.m.notice = notice{} // it ends with the next key
		before := s.text()
		s.press("g")
		if _, ok := s.m.top().(*dialog.Words); !ok {
			t.Errorf("after %v, g does not open the glossary", way)
		}
		if s.press("enter", "g", "esc"); s.text() != before {
			t.Errorf("after %v, the way back from the glossary leads elsewhere:\n%s", way, s.text())
		}
	}
	if s := open(t, Options{}, 80, 24).press("g", "enter"); s.opened() == "" {
		t.Error("the home screen has no glossary")
	}
	s := sandbox(t, 80, 24).press("B", "/", "g")
	if _, ok := s.m.top().(*dialog.List); !ok {
		t.Error("a search for a rule with g opens the glossary")
	}
}

// TestGlossaryClick explains the word under the mouse, but leaves members to be chosen.
func TestGlossaryClick(t *testing.T) {
	s := busy(sandbox(t, 80, 24))
	click := func(text string) {
		t.Helper()
		for y, line := range splitLines(s.text()) {
			if x := strings.Index(line, text); x >= 0 {
				s.m.Click(len([]rune(line[:x]))+1, y)
				return
			}
		}
		t.Fatalf("%q is not on the screen:\n%s", text, s.text())
	}
	click("term 1")
	if s.opened() != "term" {
		t.Errorf("a click on a word explains %q", s.opened())
	}
	click("2 leader")
	if s.opened() != "leader" {
		t.Errorf("a click on a word beside it explains %q", s.opened())
	}
	large := asked(t, i18n.English, 120, 40, wrongSide...)
	large.m.Click(9, 3)
	if _, ok := large.m.top().(*dialog.Words); !ok {
		t.Error("a click on the headline does not explain its words")
	}
	s.press("esc")
	click("follower")
	if s.opened() != "" || s.m.selected != 1 {
		t.Errorf("a click on a member explains %q and selects n%d", s.opened(), s.m.selected)
	}
}
