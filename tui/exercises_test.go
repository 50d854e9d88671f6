package tui

import (
	"strings"
	"testing"

	"etcdscope/lessons"
	"etcdscope/lessons/exercise"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/dialog"
)

// TestExercisesFitSmallScreens answers wrongly by key, which gives the longest feedback, and looks for all of it.
func TestExercisesFitSmallScreens(t *testing.T) {
	squeeze := strings.NewReplacer(" ", "", "\n", "", "║", "").Replace
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		d, err := exercise.NewDrill(1, "")
		if err != nil {
			t.Fatal(err)
		}
		s := open(t, Options{Lang: lang, Start: func(a *App) error { return a.ShowExercises(d) }}, 80, 24)
		shows := func(texts ...string) {
			t.Helper()
			for _, text := range texts {
				if screen := s.m.Frame().Plain(); !strings.Contains(squeeze(screen), squeeze(text)) {
					t.Fatalf("%q is missing:\n%s", text, screen)
				}
			}
		}
		for d.Number <= effort.Pick(6, 40, 200) {
			q := d.Question()
			shows(d.Page(lang).Options...)
			s.press(string(rune('a' + (q.Correct+1)%len(q.Options))))
			p := d.Page(lang)
			if p.Overlooked == "" {
				t.Fatalf("the key did not give a wrong answer: %+v", p)
			}
			shows(p.Question, p.Verdict, p.Rule, p.Overlooked, p.Score)
			s.press("enter")
		}
	}
}

func TestLessonOffersExercisesToTap(t *testing.T) {
	l, _ := lessons.Find("request-vote")
	s := open(t, Options{Lesson: l, Step: l.Steps[len(l.Steps)-1].ID}, 80, 24)
	tap := func(text string) {
		t.Helper()
		s.m.SkipPlayback()
		for i, c := range s.m.ScreenText().Choices {
			if c.Text == text {
				s.m.Choose(i, text)
				return
			}
		}
		t.Fatalf("no choice %q in %+v", text, s.m.ScreenText().Choices)
	}
	tap("no")
	tap("continue")
	tap("practice with generated exercises")
	d := s.m.dialogs.Top().(*dialog.Exercise).Drill
	q := d.Question()
	tap(q.Options[q.Correct])
	tap("continue")
	if d.Topic != exercise.Vote || d.Correct != 1 || d.Question().Field != "currentTerm" {
		t.Errorf("after one correct answer, the drill is %+v", d)
	}
	if tap("close"); s.m.dialogs.Top() != nil {
		t.Error("the exercises did not close")
	}
}
