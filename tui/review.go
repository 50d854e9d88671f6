package tui

import (
	"fmt"
	"time"

	"etcdscope/lessons"
	"etcdscope/tui/dialog"
	"etcdscope/tui/settings"
)

// reviewLength is how many questions come back at once.
const reviewLength = 5

func (m *Model) due() []lessons.Recall { return m.progress.Due(m.course(), time.Now(), reviewLength) }

// reviewChoice offers the questions that come back today.
func (m *Model) reviewChoice(due []lessons.Recall) dialog.Choice {
	note := m.word("menu.review-due", "n", len(due))
	return choice(m.word("menu.review"), note, m.openReview)
}

// openReview asks the next question that comes back, in the words of its lesson.
func (m *Model) openReview() {
	due := m.due()
	if len(due) == 0 {
		m.say(m.word("review.all-done"))
		return
	}
	r := due[0]
	l := &dialog.List{
		Title: r.Lesson.Title.In(m.lang), Live: m.screen.Home(), Above: []string{r.Question.Text.In(m.lang), ""},
		Again: m.openReview,
	}
	for i, o := range r.Question.Options {
		answer := string(rune('a' + i))
		grade := func() { m.graded(r, answer) }
		l.Choices = append(l.Choices, dialog.Choice{Name: o.Text.In(m.lang), Do: grade})
	}
	if len(l.Choices) == 0 {
		show := func() { m.askKnown(r) }
		l.Choices = []dialog.Choice{{Name: m.word("review.show-answer"), Do: show}}
	}
	m.open(l)
}

// askKnown shows the answer to a question without options: the learner knows best whether it was known.
func (m *Model) askKnown(r lessons.Recall) {
	m.close()
	right := r.Question.Answer.In(m.lang)
	grade := func(answer string) func() {
		return func() {
			m.grade(r, answer)
			m.close()
			m.openReview()
		}
	}
	m.open(&dialog.List{
		Title: r.Lesson.Title.In(m.lang), Live: m.screen.Home(), Above: []string{r.Question.Text.In(m.lang), right, ""},
		Again: m.openReview, Choices: []dialog.Choice{
			{Name: m.word("review.knew-it"), Do: grade(right)}, {Name: m.word("review.did-not-know"), Do: grade("")},
		},
	})
}

// graded says whether the answer was right, and leads on.
func (m *Model) graded(r lessons.Recall, answer string) {
	f := m.grade(r, answer)
	m.close()
	above := []string{r.Question.Text.In(m.lang), "", m.verdict(f.Right, f.Said, f.Reason)}
	if !f.Right {
		above = append(above, m.verdict(true, f.Was, f.Rule))
	}
	next := func() { m.close(); m.openReview() }
	m.open(&dialog.List{
		Title: r.Lesson.Title.In(m.lang), Live: m.screen.Home(), Above: append(above, ""), Again: m.openReview,
		Choices: []dialog.Choice{{Name: m.word("menu.go-on"), Do: next}},
	})
}

func (m *Model) verdict(right bool, said, why lessons.Text) string {
	mark := m.th.Glyph.No
	if right {
		mark = m.th.Glyph.Yes
	}
	return fmt.Sprintf("%c %s  %s", mark, said.In(m.lang), why.In(m.lang))
}

// grade decides when the question comes back, and keeps that.
func (m *Model) grade(r lessons.Recall, answer string) lessons.Feedback {
	f := m.progress.Grade(r, answer, time.Now())
	m.report(settings.SaveProgress(m.opt.ProgressPath, m.progress))
	return f
}
