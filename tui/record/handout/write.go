package handout

import (
	"fmt"
	"strings"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// writer writes the parts of a sheet.
type writer struct {
	Sheet
	Options
	lesson    *lessons.Lesson
	text      strings.Builder
	deviation string // latest note on deviations from etcd
}

func newWriter(l *lessons.Lesson, o Options) *writer {
	lang := o.Lang
	return &writer{Options: o, lesson: l, Sheet: Sheet{lang: lang, title: l.Title.In(lang)}}
}

// paragraph writes a formatted paragraph.
func (w *writer) paragraph(format string, args ...any) { fmt.Fprintf(&w.text, format+"\n\n", args...) }

// label returns a catalog message in the sheet's language.
func (w *writer) label(p i18n.String) string { return p.In(w.Lang) }

// lessonText returns a text from the lesson, escaped, in the sheet's language.
func (w *writer) lessonText(t i18n.String) string { return escape(t.In(w.lang)) }

// line is a blank to write an answer on.
const line = "________________________________________________________________"

// take returns and clears the text written so far.
func (w *writer) take() string {
	defer w.text.Reset()
	return w.text.String()
}

// head writes the title, the teacher's note or a blank for the student's name, and the goal.
func (w *writer) head() {
	w.paragraph("# %s", escape(w.title))
	if !w.lesson.Subtitle.Empty() {
		w.paragraph("*%s*", w.lessonText(w.lesson.Subtitle))
	}
	if w.Answers {
		w.paragraph("%s", w.label(i18n.Text("handout.for-teachers")))
	} else {
		w.paragraph("%s", w.label(i18n.Text("handout.name"))+strings.Repeat("_", 40))
	}
	w.paragraph("%s", i18n.Text("handout.goal").In(w.Lang, "goal", w.lessonText(w.lesson.Goal)))
	w.paragraph("%s", i18n.Text("demo.see").In(w.Lang, "command", "`etcdscope lesson "+w.Name+"`"))
	w.parts = append(w.parts, part{before: w.take()})
}

// situation starts a step with its description.
func (w *writer) situation(i int, s *lessons.Step) {
	w.paragraph("## %d", i+1)
	if s.Scene != nil && i > 0 {
		w.paragraph("*%s*", w.label(i18n.Text("lesson-page.new-scene")))
	}
	if !s.Text.Empty() {
		w.paragraph("%s", w.lessonText(s.Text))
	}
	w.parts = append(w.parts, part{before: w.take()})
}

// task writes the question or task of a step and, for the teacher, its answer.
func (w *writer) task(s *lessons.Step, works []bool) {
	switch {
	case s.Question != nil:
		w.question(s.Question)
	case len(s.Choices) > 0:
		w.choices(s, works)
	case !s.Do.Empty():
		w.paragraph("**%s**", w.lessonText(s.Do))
		if w.Answers {
			w.solution(s)
		}
	}
	for _, l := range w.lesson.ShellLines(s) {
		w.paragraph("`%s`", l.Text)
	}
	if w.Answers || s.WatchOnly() && s.Question == nil { // the explanation gives nothing away
		w.paragraph("%s", w.lessonText(s.Explain))
	}
	w.parts[len(w.parts)-1].after = w.take()
}

// question writes a question with checkboxes and space for the reasoning.
func (w *writer) question(q *lessons.Question) {
	w.paragraph("**%s**", w.lessonText(q.Text))
	for i, o := range q.Options {
		w.option(i, o.Text, w.Answers && o.Correct)
		if w.Answers && !o.Reason.Empty() {
			fmt.Fprintf(&w.text, "  - %s\n", w.lessonText(o.Reason))
		}
	}
	if len(q.Options) > 0 {
		w.text.WriteString("\n")
	}
	switch {
	case w.Answers && len(q.Options) == 0:
		w.paragraph("%s", i18n.Text("handout.answer").In(w.Lang, "answer", w.lessonText(q.Answer)))
	case !w.Answers && len(q.Options) == 0:
		w.paragraph("%s", line)
	default:
		w.why()
	}
}

// option writes one checkbox, with the same letter as on screen.
func (w *writer) option(i int, t i18n.String, ticked bool) {
	box := "[ ]"
	if ticked {
		box = "[x]"
	}
	fmt.Fprintf(&w.text, "- %s %s) %s\n", box, letter(i), w.lessonText(t))
}

// choices writes the actions available in a step. If the solution takes several, the task is to put them in order.
func (w *writer) choices(s *lessons.Step, works []bool) {
	picks := picked(s.Solution)
	if len(picks) > 1 {
		w.paragraph("**%s**", w.label(i18n.Text("handout.order")))
	} else {
		w.paragraph("**%s**", w.label(i18n.Text("handout.choose")))
	}
	for i, c := range s.Choices {
		w.option(i, c.Text, w.Answers && works[i])
		w.mistakes(s, "  - ", func(picks []string) bool { return len(picks) == 1 && picks[0] == letter(i) })
	}
	w.text.WriteString("\n")
	if len(picks) > 1 && w.Answers {
		w.paragraph("%s", i18n.Text("handout.answer").In(w.Lang, "answer", i18n.List(w.Lang, picks)))
		if w.mistakes(s, "- ", func(picks []string) bool { return len(picks) > 1 }) {
			w.text.WriteString("\n")
		}
	}
	w.why()
}

// mistakes writes the hint for each known mistake of step s whose choices satisfy fits, prefixed with mark. It writes
// only on the teacher's sheet, and reports whether it wrote any hint.
func (w *writer) mistakes(s *lessons.Step, mark string, fits func(picks []string) bool) (some bool) {
	for _, m := range s.Mistakes {
		picks := picked(m.Commands)
		if !w.Answers || !fits(picks) {
			continue
		}
		w.text.WriteString(mark)
		if len(picks) > 1 {
			w.text.WriteString(i18n.List(w.Lang, picks) + i18n.Text("handout.colon")[w.Lang])
		}
		w.text.WriteString(w.lessonText(s.Hints[m.Hint].Text) + "\n")
		some = true
	}
	return some
}

// why leaves space for the student's reasoning.
func (w *writer) why() {
	if !w.Answers {
		w.paragraph("%s\n\n%s\n\n%s", w.label(i18n.Text("handout.why")), line, line)
	}
}

// solution writes the commands that reach the goal.
func (w *writer) solution(s *lessons.Step) {
	for _, l := range s.Solution {
		fmt.Fprintf(&w.text, "    %s\n", l.Text)
	}
	w.text.WriteString("\n")
}

// reference writes the definitions of the lesson's terms and where to read on.
func (w *writer) reference() {
	if len(w.lesson.Terms)+len(w.lesson.Reading) == 0 {
		return
	}
	w.paragraph("## %s", w.label(i18n.Text("lesson-page.read-on")))
	for _, c := range w.lesson.Terms {
		w.paragraph("**%s**: %s", escape(c.In(w.Lang).Word), escape(c.In(w.Lang).Definition))
	}
	for _, r := range w.lesson.Reading {
		w.paragraph("%s, %s", w.lessonText(r.Title), escape(r.URL))
	}
	w.parts = append(w.parts, part{before: w.take()})
}

// end writes the summary for the teacher, the homework and the review questions.
func (w *writer) end() {
	if w.Answers {
		w.paragraph("%s", w.lessonText(w.lesson.End))
		w.parts = append(w.parts, part{before: w.take()})
	}
	if !w.lesson.InPractice.Empty() {
		w.paragraph("## %s", w.label(i18n.Text("handout.work")))
		w.paragraph("%s", w.lessonText(w.lesson.InPractice))
		w.parts = append(w.parts, part{before: w.take()})
	}
	w.reference()
	for i := range w.lesson.Review {
		if i == 0 {
			w.paragraph("## %s", w.label(i18n.Text("handout.later")))
		}
		w.question(&w.lesson.Review[i])
		w.parts = append(w.parts, part{before: w.take()})
	}
}
