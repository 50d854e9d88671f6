// Package lessonpage lays out and draws the text of a lesson step: narration, question, task and feedback. If space is
// short, it drops the least important paragraphs first.
//
// It works on a lessons.PlayerView and neither accesses a session nor handles keys.
package lessonpage

import (
	"strings"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/screentext"
	"etcdscope/tui/theme"
)

// Style holds the theme, language and display state with which a Page is built.
type Style struct {
	Theme         *theme.Theme
	Lang          i18n.Lang
	Playing       bool   // whether a playback is running, during which its outcome is hidden
	QuestionShown bool   // whether the open question is already displayed elsewhere
	NextTitle     string // title of the next lesson
	NoKeys        bool   // whether viewers have no keyboard, as in a recording
	Detached      bool   // whether the page is rendered outside the frame, as on the web
	Shell         Shell

	Segment i18n.String // caption of the current demo segment, if the banner does not show it
}

// text returns the catalog message key, formatted with args.
func (m Style) text(key string, args ...any) string {
	return i18n.Text(key).With(m.Lang, args...)
}

// Title returns the lesson's title, followed by a progress indicator if it has several steps.
func Title(v *lessons.PlayerView, m Style) string {
	title := v.Title.In(m.Lang)
	if v.Steps < 2 {
		return title
	}
	g, done := &m.Theme.Glyph, v.Step-1
	if v.GoalMet && !m.Playing {
		done++
	}
	return title + "  " + strings.Repeat(string(g.Done), min(done, v.Steps)) +
		strings.Repeat(string(g.Todo), max(v.Steps-done, 0))
}

// New returns the page for the lesson state v.
func New(v *lessons.PlayerView, s Style) *Page {
	n := &Page{Style: s}
	if v.Step == 1 && !v.GoalMet {
		n.add(rankOldHint, screentext.Faint, v.Subtitle.In(s.Lang))
	}
	if v.NewScene && !v.GoalMet {
		n.add(rankQuestion, screentext.Faint, n.text("lesson-page.new-scene"))
	}
	switch {
	case v.Finished:
		n.end(v)
	case s.Playing:
		n.add(rankEssential, screentext.Plain, v.Text.In(s.Lang))
		n.add(rankEssential, screentext.Strong, s.Segment.In(s.Lang))
		n.addAnswer(v.Question)
		if !v.Choice.Empty() {
			n.mark(rankEssential, screentext.Strong, string(n.Theme.Glyph.HeadRight), v.Choice.In(s.Lang))
		}
	case v.Failure.Failed():
		n.add(rankEssential, screentext.Bad, FailureMessage(&v.Failure, s))
		if len(v.Moves) > 0 && len(v.Hints) > 0 {
			n.add(rankText, screentext.Hint, v.Hints[0].In(s.Lang))
		}
	case v.GoalMet:
		n.addResult(v)
	default:
		n.add(rankText, screentext.Plain, v.Text.In(s.Lang))
		n.addQuestion(v)
		n.addTask(v)
	}
	return n
}

// addAnswer repeats the question and the learner's answer while the outcome is pending.
func (n *Page) addAnswer(q *lessons.QuestionView) {
	if q == nil || q.Answer == "" || q.Revealed {
		return
	}
	n.add(rankQuestion, screentext.Question, q.Text.In(n.Lang))
	answer := n.text("lesson-page.your-bet") + n.answerText(q)
	n.mark(rankEssential, screentext.Strong, string(n.Theme.Glyph.HeadRight), answer)
}

// answerText returns the text of the learner's answer.
func (n *Page) answerText(q *lessons.QuestionView) string {
	for _, o := range q.Options {
		if o.Letter == q.Answer {
			return o.Text.In(n.Lang)
		}
	}
	return q.Answer
}

// addQuestion adds the open question and its options.
func (n *Page) addQuestion(v *lessons.PlayerView) {
	q := v.Question
	if q == nil {
		return
	}
	if q.Answer != "" {
		n.addAnswer(q)
		return
	}
	if !n.QuestionShown {
		n.add(rankEssential, screentext.Question, q.Text.In(n.Lang))
	}
	for i, o := range q.Options {
		n.mark(rankEssential, screentext.Strong, o.Letter, o.Text.In(n.Lang))
		n.blocks[len(n.blocks)-1].gap = i == 0
	}
	if len(q.Options) == 0 {
		n.add(rankEssential, screentext.Hint, n.text("lesson-page.type-answer"))
	}
}

// addTask adds the task, its choices and the hints.
func (n *Page) addTask(v *lessons.PlayerView) {
	if v.Waiting {
		return
	}
	if !v.Do.Empty() {
		n.mark(rankEssential, screentext.Strong, string(n.Theme.Glyph.HeadRight), v.Do.In(n.Lang))
	}
	n.shell(v)
	if v.AwaitsMove() {
		n.key(rankEssential, screentext.Strong, "enter", n.text("lesson-page.make-move"))
	}
	if v.AwaitsChoice() {
		n.add(rankQuestion, screentext.Plain, n.text("lesson-page.try-bet"))
	}
	for i, c := range v.Choices {
		n.mark(rankEssential, screentext.Strong, c.Letter, c.Text.In(n.Lang))
		n.blocks[len(n.blocks)-1].gap = i == 0
	}
	if v.FellShort() && n.Detached { // elsewhere the banner says it
		n.add(rankEssential, screentext.Warning, n.text("lesson-page.not-yet"))
	}
	if v.Budget > 0 {
		n.add(rankText, screentext.Faint, n.text("lesson-page.budget", "used", v.BudgetUsed, "budget", v.Budget))
	} else if v.MinCommands > 0 {
		n.add(rankCount, screentext.Faint, n.text("lesson-page.moves", "used", v.CommandsUsed, "par", v.MinCommands))
	}
	for i, h := range v.Hints {
		rank := rankOldHint
		if i == len(v.Hints)-1 {
			rank = rankEssential
		}
		n.add(rank, screentext.Hint, h.In(n.Lang))
	}
}

// addResult adds the feedback and explanation of a completed step.
func (n *Page) addResult(v *lessons.PlayerView) {
	if v.Kind == lessons.KindDemo {
		n.add(rankEssential, screentext.Strong, v.Explain.In(n.Lang))
		if n.NextTitle != "" {
			n.key(rankEssential, screentext.Plain, "enter", n.text("lesson-page.next-lesson")+n.NextTitle)
		}
		n.key(rankEssential, screentext.Plain, "p", n.text("lesson-page.take-over"))
		return
	}
	if q := v.Question; q != nil && q.Feedback != nil {
		n.add(rankQuestion, screentext.Question, q.Text.In(n.Lang))
		n.feedback(q)
	}
	if v.MinCommands > 0 {
		n.add(rankCount, screentext.Plain, n.score(v))
	}
	n.add(rankEssential, screentext.Plain, v.Explain.In(n.Lang))
	n.key(rankEssential, screentext.Plain, "enter", n.text("lesson-page.go-on"))
}

// key adds a key hint, unless viewers have no keyboard.
func (n *Page) key(rank int, kind screentext.Kind, key, text string) {
	if !n.NoKeys {
		n.mark(rank, kind, key, text)
	}
}

// score compares the learner's number of commands with the best known solution.
func (n *Page) score(v *lessons.PlayerView) string {
	if v.CommandsUsed <= v.MinCommands {
		return n.text("lesson-page.moves-fewest", "used", v.CommandsUsed)
	}
	return n.text("lesson-page.moves-again", "used", v.CommandsUsed, "par", v.MinCommands)
}

// feedback adds whether the learner's answer was correct, and why. After a wrong answer it also adds the expected one,
// and it notes if the learner's run did not confirm the expected answer.
func (n *Page) feedback(q *lessons.QuestionView) {
	t, lang, f := n.Theme, n.Lang, q.Feedback
	mark, kind := string(t.Glyph.Yes), screentext.Good
	if !f.Correct {
		mark, kind = string(t.Glyph.No), screentext.Bad
	}
	n.mark(rankEssential, kind, mark, n.sentence(f.Given.In(lang), f.Reason.In(lang)))
	if !f.Correct {
		expected := n.sentence(f.Expected.In(lang), f.ExpectedReason.In(lang))
		n.mark(rankEssential, screentext.Good, string(t.Glyph.Yes), expected)
	}
	if !f.Confirmed {
		n.add(rankCount, screentext.Faint, n.text("lesson-page.another-way"))
	}
}

// sentence joins an answer and its reason.
func (n *Page) sentence(answer, reason string) string {
	switch {
	case reason == "":
		return answer
	case strings.ContainsAny(answer[len(answer)-1:], ".!?") || strings.HasSuffix(answer, "。"):
		return answer + n.Lang.Space() + reason
	}
	return answer + n.text("lesson-page.behind-word") + reason
}

// ExercisesKey starts the exercises that the last page of a lesson offers.
const ExercisesKey = "x"

// end adds the lesson's summary, terms and references, and the keys to continue.
func (n *Page) end(v *lessons.PlayerView) {
	n.add(rankEssential, screentext.Plain, v.End.In(n.Lang))
	if terms := v.TermList(n.Lang); terms != "" {
		n.add(rankText, screentext.Strong, n.text("lesson-page.terms", "terms", terms))
		n.key(rankCount, screentext.Faint, "g", n.text("lesson-page.define"))
	}
	if !v.InPractice.Empty() {
		n.add(rankQuestion, screentext.Hint, n.text("lesson-page.with-etcd")+v.InPractice.In(n.Lang))
	}
	if len(v.Reading) > 0 {
		lines := []string{n.text("lesson-page.read-on")}
		for _, r := range v.Reading {
			lines = append(lines, "· "+r.Title.In(n.Lang))
		}
		n.add(rankText, screentext.Faint, strings.Join(lines, "\n"))
	}
	if v.Exercises != "" {
		n.key(rankEssential, screentext.Strong, ExercisesKey, n.text("exercise.practice"))
	}
	if n.NextTitle != "" {
		n.key(rankEssential, screentext.Strong, "enter", n.NextTitle)
	}
	n.key(rankCount, screentext.Faint, "o", n.text("lesson-page.all-lessons"))
}

// FailureMessage returns a message that explains why the step can no longer succeed and how to retry.
func FailureMessage(f *lessons.Failure, m Style) string {
	return f.Text.In(m.Lang) + m.text("lesson-page.undo-replay")
}
