package tui

import (
	"os"
	"path/filepath"
	"testing"

	"etcdscope/lessons"
)

// TestReviewBringsQuestionsBack checks that an old lesson's question is due, and only once a day.
func TestReviewBringsQuestionsBack(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress")
	known := "etcdscope progress 1\nlesson dead-member done\ncard dead-member review-1 1 2026-01-01\n"
	if err := os.WriteFile(path, []byte(known), 0o600); err != nil {
		t.Fatal(err)
	}
	s := open(t, Options{ProgressPath: path}, 100, 40)
	course := []lessons.Chapter{{Lessons: []*lessons.Lesson{exampleLesson(t)}}}
	s.m.menu.course = func() []lessons.Chapter { return course }
	s.m.dialogs = nil
	s.m.menu.open()
	s.want("Review", "questions from your lessons: 1")
	s.m.menu.openReview()
	s.want("How many of five may be down?").press("enter")
	s.want("I knew it").press("enter")
	s.want("That was all for today.")
	if due := s.m.menu.due(); len(due) != 0 {
		t.Fatalf("%d questions come back on the same day", len(due))
	}
}
