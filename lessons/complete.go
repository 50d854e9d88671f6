package lessons

import (
	"slices"

	"etcdscope/lessons/i18n"
)

// complete reports a problem for each required part that the lesson lacks, unless an earlier problem explains the
// omission.
func (r *reader) complete() {
	l := r.lesson
	r.completeMeta()
	if !r.lost {
		r.need(r.goalAt > 0 || l.Kind == KindDemo, 0, i18n.Text("fix.no-goal"))
		r.need(len(l.Steps) > 0, 0, i18n.Text("fix.no-step"))
	}
	if r.goalAt > 0 && l.Goal.Empty() && !r.hasProblem(r.goalAt, r.goalAt+3) {
		r.problem(r.goalAt, i18n.Text("fix.goal-empty"))
	}
	if r.reviewAt > 0 && len(l.Review) == 0 && !r.hasProblem(r.reviewAt, len(r.starts)+1) {
		r.problem(r.reviewAt, i18n.Text("fix.review-empty"))
	}
	for i := range l.Steps {
		end := len(r.starts) + 1
		if i+1 < len(l.Steps) {
			end = l.Steps[i+1].LineNumber
		}
		if !r.hasProblem(l.Steps[i].LineNumber, end) {
			r.completeStep(&l.Steps[i])
		}
	}
	for i := range l.Review {
		if at := l.Review[i].LineNumber; !r.hasProblem(at, at+1) {
			r.completeQuestion(&l.Review[i])
		}
	}
	if l.Kind == KindDemo && len(r.problems) == 0 {
		r.completeDemo()
	}
}

func (r *reader) need(ok bool, at int, words i18n.String, args ...any) {
	if !ok {
		r.problem(at, words, args...)
	}
}

// hasProblem reports whether a problem has been recorded for a line in [first, end).
func (r *reader) hasProblem(first, end int) bool {
	return slices.ContainsFunc(r.problems, func(p Problem) bool { return p.Line >= first && p.Line < end && p.Line > 0 })
}

// completeMeta reports missing front matter fields that have no default.
func (r *reader) completeMeta() {
	for _, f := range []struct{ name, example string }{
		{"id", "id: race"},
		{"title", "title: { en: …, zh: … }"},
		{"kind", "kind: lesson"},
		{"scene", "scene: { nodes: 3, seed: 1 }"},
	} {
		r.need(slices.Contains(r.meta, f.name), 1, i18n.Text("fix.front-lacks"), "what", f.name, "write", f.example)
	}
}

func (r *reader) completeStep(s *Step) {
	r.need(!s.Text.Empty() || r.lesson.Kind == KindDemo, s.LineNumber, i18n.Text("fix.step-text"), "step", s.ID)
	r.need(s.WatchOnly() == (s.Goal.LineNumber == 0), s.LineNumber, i18n.Text("fix.step-goal"), "step", s.ID)
	r.need(s.Do.Empty() || len(s.Choices) == 0, s.LineNumber, i18n.Text("fix.two-actions"), "step", s.ID)
	r.need(s.WatchOnly() || len(s.Solution) > 0, s.LineNumber, i18n.Text("fix.step-solved"), "step", s.ID)
	r.need(len(s.Hidden) == 0 || s.Question != nil, s.LineNumber, i18n.Text("fix.step-hides"), "step", s.ID)
	if s.Question != nil {
		r.completeQuestion(s.Question)
		r.need(s.Question.Verify.Text != "", s.Question.LineNumber, i18n.Text("fix.no-proof"))
	}
}

// completeQuestion checks that q has exactly one correct option and a reason for each wrong one.
func (r *reader) completeQuestion(q *Question) {
	if len(q.Options) == 0 {
		r.need(!q.Answer.Empty(), q.LineNumber, i18n.Text("fix.no-options"))
		return
	}
	right := 0
	for _, o := range q.Options {
		r.need(r.whole(o.Text), o.LineNumber, i18n.Text("fix.no-words"))
		r.need(o.Correct || r.whole(o.Reason), o.LineNumber, i18n.Text("fix.no-reason"))
		if o.Correct {
			right++
		}
	}
	r.need(right == 1, q.LineNumber, i18n.Text("fix.right"), "n", right)
	r.need(len(q.Options) > 1, q.LineNumber, i18n.Text("fix.one-option"))
}
