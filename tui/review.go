package tui

import (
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

// openReview asks those questions.
func (m *Model) openReview() {
	review := &dialog.Review{Host: m.host(), Due: m.due, Grade: m.grade, Live: m.screen.Home}
	review.Ask()
}

// grade decides when the question comes back, and keeps that.
func (m *Model) grade(r lessons.Recall, answer string) lessons.Feedback {
	f := m.progress.Grade(r, answer, time.Now())
	m.report(settings.SaveProgress(m.opt.ProgressPath, m.progress))
	return f
}
