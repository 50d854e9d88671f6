package dialog

import (
	"fmt"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// Review presents the lesson questions that are due for review, one at a time.
type Review struct {
	Host
	Due   func() []lessons.ReviewItem // returns the questions that remain for today
	Grade func(r lessons.ReviewItem, answer string) lessons.Feedback
	Live  func() bool // reports whether the simulation keeps running
}

// ShowNext opens the next due question, or shows a notice if there is none.
func (v *Review) ShowNext() {
	due := v.Due()
	if len(due) == 0 {
		v.Notify(v.Message("review.all-done"))
		return
	}
	r := due[0]
	l := &List{
		Title: r.Lesson.Title.In(v.lang()), Live: v.Live(), Intro: []string{r.Question.Text.In(v.lang()), ""},
		Reopen: v.ShowNext,
	}
	for i, o := range r.Question.Options {
		answer := string(rune('a' + i))
		grade := func() { v.graded(r, answer) }
		l.Choices = append(l.Choices, Choice{Name: o.Text.In(v.lang()), Do: grade})
	}
	if len(l.Choices) == 0 {
		show := func() { v.askKnown(r) }
		l.Choices = []Choice{{Name: v.Message("review.show-answer"), Do: show}}
	}
	v.Open(l)
}

// askKnown reveals the answer to an open-ended question and lets the learner grade it.
func (v *Review) askKnown(r lessons.ReviewItem) {
	v.Close()
	right := r.Question.Answer.In(v.lang())
	grade := func(answer string) func() {
		return func() {
			v.Grade(r, answer)
			v.Close()
			v.ShowNext()
		}
	}
	v.Open(&List{
		Title: r.Lesson.Title.In(v.lang()), Live: v.Live(), Intro: []string{r.Question.Text.In(v.lang()), right, ""},
		Reopen: v.ShowNext, Choices: []Choice{
			{Name: v.Message("review.knew-it"), Do: grade(right)}, {Name: v.Message("review.did-not-know"), Do: grade("")},
		},
	})
}

// graded grades an answer and shows the feedback.
func (v *Review) graded(r lessons.ReviewItem, answer string) {
	f := v.Grade(r, answer)
	v.Close()
	above := []string{r.Question.Text.In(v.lang()), "", v.verdict(f.Correct, f.Given, f.Reason)}
	if !f.Correct {
		above = append(above, v.verdict(true, f.Expected, f.ExpectedReason))
	}
	next := func() { v.Close(); v.ShowNext() }
	v.Open(&List{
		Title: r.Lesson.Title.In(v.lang()), Live: v.Live(), Intro: append(above, ""), Reopen: v.ShowNext,
		Choices: []Choice{{Name: v.Message("menu.go-on"), Do: next}},
	})
}

func (v *Review) verdict(right bool, said, why i18n.String) string {
	mark := v.theme().Glyph.No
	if right {
		mark = v.theme().Glyph.Yes
	}
	return fmt.Sprintf("%c %s  %s", mark, said.In(v.lang()), why.In(v.lang()))
}
