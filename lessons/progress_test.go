package lessons

import (
	"strings"
	"testing"
	"time"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// monday is the current date in these tests.
var monday = time.Date(2026, 3, 2, 13, 0, 0, 0, time.UTC)

// small is a lesson with two steps and a review.
const small = `---
id: small
title: { en: Small }
kind: lesson
scene: { nodes: 1, seed: 3 }
---

# goal
en: See a leader.

## step first
en: One member.
` + "```predict" + `
en: Who leads?
- nobody | en: One of one is a majority.
* n1
verify: leaders() == [n1]
` + "```\n```solution" + `
run until leaders() == [n1] max 100
` + "```" + `

## step second
en: It dies.
` + "```film" + `
crash n1
` + "```\n```do" + `
en: Bring it back.
` + "```\n```solution" + `
restart n1
` + "```\n```goal" + `
up(n1)
` + "```" + `

## review
en: One and one? = 2

` + "```predict" + `
en: Yes?
* yes
- no | en: Yes.
` + "```\n"

func smallLesson(t *testing.T) (*Lesson, *Player) {
	t.Helper()
	l, err := Parse("small.md", []byte(small))
	if err != nil {
		t.Fatal(err)
	}
	p, err := New(l, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { closePlayer(t, p) })
	return l, p
}

// TestProgress interrupts a lesson, resumes it the next day and reviews its questions.
func TestProgress(t *testing.T) {
	l, p := smallLesson(t)
	var progress Progress
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(p.Answer("a"))
	if moved, err := p.Next(); err != nil || !moved {
		t.Fatal(moved, err)
	}
	progress.Record(p, monday)
	wantSaved(t, &progress, "lesson small begun second\nanswer small first \"a\"\n")

	_, again := smallLesson(t)
	must(again.Resume(progress.Lessons["small"].NextStep))
	if v := again.View(); v.StepID != "second" || again.Session().View().Members[0].Up {
		t.Fatalf("resumed at %q", v.StepID)
	}
	must(again.ShowSolution())
	if moved, err := again.Next(); err != nil || !moved || !again.View().Finished {
		t.Fatal(moved, err)
	}
	progress.Record(again, monday)
	want := "lesson small done\nanswer small first \"a\"\n" +
		"card small review-1 1 2026-03-03\ncard small review-2 1 2026-03-03\n"
	wantSaved(t, &progress, want)
	loaded, err := LoadProgress("progress", strings.NewReader(progressHeader+"\n"+want))
	must(err)
	wantSaved(t, loaded, want)

	course := []Chapter{{Lessons: []*Lesson{l}}}
	if due := loaded.Due(course, monday, 5); len(due) > 0 {
		t.Fatalf("%d questions are due on the same day", len(due))
	}
	due := loaded.Due(course, monday.AddDate(0, 0, 1), 5)
	if len(due) != 2 {
		t.Fatalf("%d questions are due, want 2", len(due))
	}
	if f := loaded.Grade(due[0], "2", monday.AddDate(0, 0, 1)); !f.Correct {
		t.Fatalf("2 is not right: %+v", f)
	}
	if f := loaded.Grade(due[1], "b", monday.AddDate(0, 0, 1)); f.Correct || f.Reason[i18n.English] != "Yes." {
		t.Fatalf("no is right: %+v", f)
	}
	wantSaved(t, loaded, strings.ReplaceAll(strings.ReplaceAll(want, "review-1 1 2026-03-03", "review-1 2 2026-03-05"),
		"review-2 1 2026-03-03", "review-2 1 2026-03-04"))
}

func wantSaved(t *testing.T, p *Progress, want string) {
	t.Helper()
	var b strings.Builder
	if err := p.Save(&b); err != nil {
		t.Fatal(err)
	}
	if got := b.String(); got != progressHeader+"\n"+want {
		t.Errorf("saved\n%swant\n%s", got, want)
	}
}

// TestProgressIsPreserved loads files with unknown lines and merges the progress of two instances.
func TestProgressIsPreserved(t *testing.T) {
	strange := "lesson O1 maybe\nanswer election first \"a\"\nmedal election gold\ncard election review-1 9 2026-01-01\n"
	p, err := LoadProgress("p", strings.NewReader(progressHeader+"\nlesson election done\n"+strange))
	if err != nil {
		t.Fatal(err)
	}
	want := "lesson election done\nanswer election first \"a\"\n" +
		"lesson O1 maybe\nmedal election gold\ncard election review-1 9 2026-01-01\n"
	wantSaved(t, p, want)
	other, err := LoadProgress("p", strings.NewReader(progressHeader+"\nlesson election begun\nlesson network-cut done\n"))
	if err != nil {
		t.Fatal(err)
	}
	p.Merge(other)
	if !p.Lessons["election"].Done || !p.Lessons["network-cut"].Done {
		t.Errorf("after the merge: %+v", p.Lessons)
	}
	for _, text := range []string{"", "etcdscope progress 2\n", "hello"} {
		if _, err := LoadProgress("p", strings.NewReader(text)); err == nil || !strings.HasPrefix(err.Error(), "p:1: ") {
			t.Errorf("%q is read: %v", text, err)
		}
	}
}
