package tui

import (
	"errors"
	"strings"
	"testing"
	"time"

	"etcdscope/lessons"
)

// solved lets the simulation run as it does after a move, and reports whether the step's goal is met.
func (s *user) solved() bool {
	for i := 0; i < 600 && s.m.clock.running; i++ {
		s.pass(time.Second).text()
	}
	return s.m.lesson().player.View().GoalMet
}

func TestPuzzleByFaultKeys(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "lost-entries")}, 80, 24)
	if s.press("4", "t").solved() {
		t.Fatalf("electing n4 solved the puzzle:\n%s", s.text())
	}
	s.want("goal not reached")
	if !s.press("R", "3", "t").solved() {
		t.Errorf("electing n3 did not solve the puzzle:\n%s", s.text())
	}
}

func TestPuzzleByMenu(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "lost-entries")}, 80, 24)
	if !s.press("enter", "enter", "down", "down", "enter").solved() {
		t.Errorf("electing n3 did not solve the puzzle:\n%s", s.text())
	}
}

func TestPuzzleRejectsOtherCommands(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "lost-entries")}, 80, 24)
	s.write("rule majority off")
	if v := s.m.lesson().player.View(); v.BudgetUsed != 0 || !s.m.session.View().Config.On("majority") {
		t.Errorf("a rule was disabled:\n%s", s.text())
	}
}

// TestPuzzlesNeedNoHaste solves each puzzle with a long pause after every move, as a learner who stops to think does.
func TestPuzzlesNeedNoHaste(t *testing.T) {
	course := lessons.Course()
	for _, l := range course[len(course)-1].Lessons {
		p, err := lessons.New(l, Options{}.Sessions)
		if err != nil {
			t.Fatal(err)
		}
		for i := range l.Steps {
			step := &l.Steps[i]
			if len(step.Choices) > 0 {
				t.Errorf("%s, step %s: a challenge offers choices", l.ID, step.ID)
			}
			if len(step.Moves) == 0 {
				err = p.ShowSolution()
			}
			for _, line := range step.Solution {
				if err == nil && !p.View().GoalMet && !strings.HasPrefix(line.Text, "run") {
					if _, err = p.Exec(line.Text); err == nil && !p.View().GoalMet {
						_, err = p.RunTo(p.Session().Now()+p.Session().Config().Timing.Request, 0)
					}
				}
			}
			if moved, next := p.Next(); err != nil || next != nil || !moved {
				t.Errorf("%s, step %s is not solved: %v, %v", l.ID, step.ID, err, next)
				break
			}
		}
		if err := p.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestPuzzleHasNoChoices(t *testing.T) {
	s := open(t, Options{Lesson: courseLesson(t, "lost-entries")}, 80, 24)
	if err := s.m.lesson().player.Choose("a"); !errors.Is(err, lessons.ErrNoChoices) {
		t.Errorf("got %v, want %v", err, lessons.ErrNoChoices)
	}
}
