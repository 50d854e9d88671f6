package tui

import (
	"slices"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
)

// TestGlossary lists the terms of the banner first, and shows the whole meaning of one, at any size.
func TestGlossary(t *testing.T) {
	for _, size := range [][2]int{{60, 20}, {80, 24}, {120, 40}} {
		for _, lang := range i18n.Langs() {
			s := asked(t, lang, size[0], size[1], wrongSide...)
			banner := s.m.ScreenText()
			first := s.press("g").m.dialogs.Top().(*dialog.Glossary).Shown()[0]
			if !slices.Contains(glossary.Mentioned(lang, banner.Headline+"\n"+banner.Text), first) {
				t.Errorf("%q is not in the banner %q", first.In(lang).Word, banner.Text)
			}
			s.want(first.In(lang).Word).press("enter")
			s.want(frame.Wrap(first.In(lang).Definition, min(90, size[0])-4)...)
		}
	}
}

// opened returns the term that is being explained, or "".
func (s *user) opened() string {
	if d, ok := s.m.dialogs.Top().(*dialog.GlossaryEntry); ok {
		return d.Concept.In(i18n.English).Word
	}
	return ""
}

// TestLessonGlossary checks that the step's terms come first.
func TestLessonGlossary(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "example")}, 80, 24).press("space", "g", "enter")
	if got := s.opened(); got != "crash" {
		t.Errorf("the lesson speaks of a member that is down, and %q is explained", got)
	}
}

// TestGlossaryEverywhere opens the glossary over every kind of screen and returns to it.
func TestGlossaryEverywhere(t *testing.T) {
	for _, way := range [][]string{
		{}, {"w"}, {"v"}, {"v", "W"}, {"?"}, {"B"}, {"V"}, {"P", "P"}, {"esc"}, {"tab", "tab"}, {"z"}, {"m", "enter"},
	} {
		s := asked(t, i18n.English, 120, 40, wrongSide...).press(way...)
		s.m.notices.clear() // the next key would clear it
		before := s.text()
		s.press("g")
		if _, ok := s.m.dialogs.Top().(*dialog.Glossary); !ok {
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
	if _, ok := s.m.dialogs.Top().(*dialog.List); !ok {
		t.Error("a search for a rule with g opens the glossary")
	}
}

// TestGlossaryClick checks that a click explains a term but still selects a member.
func TestGlossaryClick(t *testing.T) {
	s := asked(t, i18n.English, 120, 40)
	if s.click("heartbeats"); s.opened() != "heartbeat" {
		t.Errorf("a click on a term explains %q", s.opened())
	}
	s.press("esc", "z").m.Click(9, 3)
	if _, ok := s.m.dialogs.Top().(*dialog.Glossary); !ok {
		t.Error("a click on the large headline does not explain its terms")
	}
	s.press("esc", "z").click("LEADER")
	if selected := s.m.display.selection.Member; s.opened() != "" || uint64(selected) != s.view().LeaderID() {
		t.Errorf("a click on the leader explains %q and selects n%d", s.opened(), selected)
	}
}
