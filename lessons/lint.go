package lessons

import (
	"strings"
	"unicode"

	"etcdscope/lessons/i18n"
)

// lengthLimit is the maximum length of one kind of lesson text.
type lengthLimit struct {
	sentences, words, chinese int // sentences, English words and Chinese characters
}

var (
	textLimit       = lengthLimit{3, 38, 65}
	taskLimit       = lengthLimit{1, 18, 32}
	questionLimit   = lengthLimit{1, 18, 32}
	optionLimit     = lengthLimit{1, 10, 20}
	reasonLimit     = lengthLimit{2, 20, 36}
	cardLimit       = lengthLimit{4, 55, 95}
	titleLimit      = lengthLimit{1, 10, 18} // title of a demo
	conclusionLimit = lengthLimit{2, 28, 50}
	segmentLimit    = lengthLimit{2, 20, 36}
)

// Maximum widths in columns. A Chinese character takes two.
const (
	maxTitle    = 32
	maxSubtitle = 40
)

// maxSteps is the maximum number of steps in a lesson.
const maxSteps = 6

// belittling lists words that imply a task is easy, which discourages learners who find it hard.
var belittling = strings.Split(strings.Join(pair("fix.belittling"), ", "), ", ")

// pair returns a catalog entry in all languages.
func pair(key string) []string {
	p := i18n.Text(key)
	return p[:]
}

// Lint checks the length and wording of a lesson's texts, and that its predicates compile and its commands parse.
// Unlike Verify, it does not run the lesson.
func Lint(l *Lesson) Problems {
	_, problems := compile(l)
	w := &linter{file: l.File, problems: problems}
	w.text(l.Scene.LineNumber, i18n.Text("part.lesson-goal"), l.Goal, textLimit)
	w.text(l.Scene.LineNumber, i18n.Text("part.end"), l.End, cardLimit)
	w.text(l.Scene.LineNumber, i18n.Text("part.work"), l.InPractice, textLimit)
	for i := range l.Steps {
		w.step(&l.Steps[i])
	}
	for i := range l.Review {
		w.question(&l.Review[i], cardLimit)
	}
	if n := len(l.Steps); n > maxSteps {
		w.problem(0, i18n.Text("fix.steps"), "n", n, "of", maxSteps)
	}
	if l.Kind == KindDemo {
		w.text(l.TitleLine, i18n.Text("part.question"), l.Title, titleLimit)
		w.text(l.Steps[0].LineNumber, i18n.Text("part.answer"), l.Conclusion(), conclusionLimit)
		return w.problems.sorted()
	}
	w.title(l)
	if s := &l.Steps[0]; s.WatchOnly() && s.Question == nil {
		w.problem(s.LineNumber, i18n.Text("fix.begins"))
	}
	return w.problems.sorted()
}

// linter checks the texts of a lesson.
type linter struct {
	file     string
	problems Problems
}

func (w *linter) problem(at int, words i18n.String, args ...any) {
	w.problems = append(w.problems, Problem{w.file, at, i18n.FormatAll(words, args...)})
}

// title checks that the title fits on one line in the lesson list and in the narrowest layout.
func (w *linter) title(l *Lesson) {
	for _, t := range []struct {
		text string
		most int
	}{
		{l.Title[i18n.English], maxTitle},
		{l.Title[i18n.Chinese], maxTitle},
		{l.Subtitle[i18n.English], maxSubtitle},
		{l.Subtitle[i18n.Chinese], maxSubtitle},
	} {
		if n := len([]rune(t.text)) + chinese(t.text); n > t.most {
			w.problem(l.TitleLine, i18n.Text("fix.long-title"), "title", t.text, "n", n, "of", t.most)
		}
	}
}

func (w *linter) step(s *Step) {
	w.text(s.LineNumber, i18n.Text("part.text"), s.Text, textLimit)
	w.text(s.LineNumber, i18n.Text("part.task"), s.Do, taskLimit)
	w.text(s.LineNumber, i18n.Text("part.explained"), s.Explain, textLimit)
	for _, seg := range s.Segments {
		w.text(seg.LineNumber, i18n.Text("part.text"), seg.Text, segmentLimit)
	}
	for _, c := range s.Choices {
		w.text(c.LineNumber, i18n.Text("part.choice"), c.Text, optionLimit)
	}
	for _, m := range s.Moves {
		w.text(m.LineNumber, i18n.Text("part.choice"), m.Text, optionLimit)
	}
	for _, h := range s.Hints {
		w.text(h.LineNumber, i18n.Text("part.hint"), h.Text, textLimit)
		if h.Text.Empty() {
			w.problem(h.LineNumber, i18n.Text("fix.hint-empty"))
		}
		if h.Kind != HintShow {
			w.checkSpoiler(h, s)
		}
	}
	if !s.WatchOnly() && len(s.Hints) == 0 {
		w.problem(s.LineNumber, i18n.Text("fix.hints"), "step", s.ID)
	}
	if s.Question != nil {
		w.question(s.Question, questionLimit)
	}
}

// checkSpoiler reports a hint that reveals a complete command of the solution.
func (w *linter) checkSpoiler(h Hint, s *Step) {
	for _, l := range s.Solution {
		if strings.Contains(l.Text, " ") && strings.Contains(h.Text[i18n.English]+"\n"+h.Text[i18n.Chinese], l.Text) {
			w.problem(h.LineNumber, i18n.Text("fix.hint-tells"), "command", short(l.Text))
		}
	}
}

func (w *linter) question(q *Question, m lengthLimit) {
	w.text(q.LineNumber, i18n.Text("part.question"), q.Text, m)
	w.text(q.LineNumber, i18n.Text("part.answer"), q.Answer, reasonLimit)
	for _, o := range q.Options {
		w.text(o.LineNumber, i18n.Text("part.option"), o.Text, optionLimit)
		w.text(o.LineNumber, i18n.Text("part.reason"), o.Reason, reasonLimit)
	}
}

// text checks the length and wording of t in English and Chinese.
func (w *linter) text(at int, what i18n.String, t i18n.String, m lengthLimit) {
	for _, c := range []struct {
		n, most int
		words   i18n.String
	}{
		{sentences(t[i18n.English]), m.sentences, i18n.Text("fix.sentences-en")},
		{sentences(t[i18n.Chinese]), m.sentences, i18n.Text("fix.sentences-zh")},
		{len(englishWords(t[i18n.English])), m.words, i18n.Text("fix.words-en")},
		{chinese(t[i18n.Chinese]), m.chinese, i18n.Text("fix.words-zh")},
	} {
		if c.n > c.most {
			w.problem(at, c.words, "what", what, "n", c.n, "of", c.most)
		}
	}
	for _, word := range belittling {
		if containsWord(t, word) {
			w.problem(at, i18n.Text("fix.belittles"), "what", what, "word", word)
		}
	}
}

func containsWord(t i18n.String, word string) bool {
	if word[0] >= 0x80 {
		return strings.Contains(t[i18n.Chinese], word)
	}
	for _, w := range englishWords(t[i18n.English]) {
		if strings.EqualFold(strings.TrimFunc(w, unicode.IsPunct), word) {
			return true
		}
	}
	return false
}

// sentences counts the sentences in s, ignoring periods inside words, numbers and `code`.
func sentences(s string) int {
	n, code, pending := 0, false, false
	runes := []rune(s)
	for i, c := range runes {
		last := i == len(runes)-1
		switch {
		case c == '`':
			code, pending = !code, true
		case code:
		case strings.ContainsRune("。！？", c):
			n, pending = n+1, false
		case strings.ContainsRune(".!?", c) && pending && (last || !isInner(runes[i+1])):
			n, pending = n+1, false
		case unicode.IsLetter(c) || unicode.IsDigit(c):
			pending = true
		}
	}
	if pending {
		n++
	}
	return n
}

func isInner(next rune) bool {
	return unicode.IsLetter(next) || unicode.IsDigit(next) || strings.ContainsRune(".!?`", next)
}

// englishWords returns the fields of s that contain a letter or digit.
func englishWords(s string) []string {
	var words []string
	for _, f := range strings.Fields(s) {
		if strings.ContainsFunc(f, func(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) }) {
			words = append(words, f)
		}
	}
	return words
}

func chinese(s string) int {
	n := 0
	for _, c := range s {
		if unicode.Is(unicode.Han, c) {
			n++
		}
	}
	return n
}
