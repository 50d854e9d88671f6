package lessons

import (
	"fmt"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

// maxOptions is the maximum number of options, which are labeled a to d.
const maxOptions = 4

// readPredict parses a multiple-choice question in a step or in the review.
func (r *reader) readPredict(f fenceBlock) {
	q := Question{LineNumber: f.at}
	var head []Line
	var options [][]Line
	for _, l := range f.lines {
		trimmed := strings.TrimSpace(l.Text)
		switch {
		case strings.HasPrefix(l.Text, "- "), strings.HasPrefix(l.Text, "* "):
			options = append(options, []Line{l})
		case strings.HasPrefix(l.Text, "verify:"):
			q.Verify = Line{strings.TrimSpace(strings.TrimPrefix(l.Text, "verify:")), l.LineNumber}
		case trimmed == "":
		case len(options) > 0:
			options[len(options)-1] = append(options[len(options)-1], l)
		default:
			head = append(head, l)
		}
	}
	q.Text = r.pair(head)
	for _, o := range options {
		q.Options = append(q.Options, r.option(o))
	}
	if len(q.Options) > maxOptions {
		r.problem(f.at, i18n.Text("fix.options"), "n", len(q.Options))
	}
	r.addQuestion(q)
}

// option parses one option. It is either "- text | en: reason | zh: reason", or "- en: text | reason" followed by an
// indented "zh: text | reason".
func (r *reader) option(lines []Line) Option {
	o := Option{LineNumber: lines[0].LineNumber, Correct: lines[0].Text[0] == '*'}
	first := strings.TrimSpace(lines[0].Text[1:])
	if _, _, long := cutLang(first); !long {
		r.shortOption(&o, first, lines[1:])
		return o
	}
	var texts []Line
	for i, l := range lines {
		t := strings.TrimSpace(l.Text)
		if i == 0 {
			t = first
		}
		if _, _, found := cutLang(t); !found {
			t = "  " + t
		}
		texts = append(texts, Line{t, l.LineNumber})
	}
	for l, text := range r.pair(texts) {
		o.Text[l], o.Reason[l] = cutBar(text)
	}
	return o
}

func cutBar(s string) (before, after string) {
	before, after, _ = strings.Cut(s, "|")
	return strings.TrimSpace(before), strings.TrimSpace(after)
}

func (r *reader) shortOption(o *Option, line string, more []Line) {
	for _, l := range more {
		line += " " + strings.TrimSpace(l.Text)
	}
	parts := strings.Split(line, "|")
	word := strings.TrimSpace(parts[0])
	o.Text = locale.Untranslated(word)
	for _, p := range parts[1:] {
		if lang, reason, found := cutLang(strings.TrimSpace(p)); found {
			o.Reason[lang] = reason
		} else {
			r.problem(o.LineNumber, i18n.Text("fix.short-option"), "text", short(strings.TrimSpace(p)))
		}
	}
}

// readAsk parses a free-text question and its answer.
func (r *reader) readAsk(f fenceBlock) {
	q := Question{LineNumber: f.at}
	var head []Line
	for _, l := range f.lines {
		if rest, ok := strings.CutPrefix(l.Text, "answer:"); ok {
			word := strings.TrimSpace(rest)
			q.Answer = locale.Untranslated(word)
		} else if rest, ok := strings.CutPrefix(l.Text, "verify:"); ok {
			q.Verify = Line{strings.TrimSpace(rest), l.LineNumber}
		} else {
			head = append(head, l)
		}
	}
	q.Text = r.pair(head)
	if q.Answer.Empty() {
		r.problem(f.at, i18n.Text("fix.no-answer"))
	}
	r.addQuestion(q)
}

// addQuestion adds q to the current step or to the review.
func (r *reader) addQuestion(q Question) {
	switch {
	case r.step == nil:
		q.ID = fmt.Sprintf("review-%d", len(r.lesson.Review)+1)
		r.lesson.Review = append(r.lesson.Review, q)
	case r.step.Question != nil:
		r.problem(q.LineNumber, i18n.Text("fix.two-asked"))
	default:
		q.ID = r.step.ID
		r.step.Question = &q
	}
}

// cards parses the "question = answer" pairs of the review.
func (r *reader) cards(lines []Line) {
	for _, pair := range r.pairs(r.langLines(lines)) {
		q := Question{LineNumber: pair.at}
		valid := true
		for _, l := range r.languages() {
			var ok bool
			q.Text[l], q.Answer[l], ok = cutAnswer(pair.Text[l])
			valid = valid && ok
		}
		if !valid {
			r.problem(pair.at, i18n.Text("fix.card"))
		}
		r.addQuestion(q)
	}
}

func cutAnswer(s string) (question, answer string, ok bool) {
	i := strings.LastIndex(s, " = ")
	if i < 0 {
		return s, "", false
	}
	question, answer = strings.TrimSpace(s[:i]), strings.TrimSpace(s[i+3:])
	return question, answer, question != "" && answer != ""
}
