package handout

import (
	"errors"
	"strings"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// Options are how a lesson is printed.
type Options struct {
	Lang     i18n.Lang
	Answers  bool   // for the teacher: what is right, and why
	Name     string // of the lesson on the command line
	Sessions session.Options
}

// Sheet is a lesson on paper.
type Sheet struct {
	lang  i18n.Lang // en or zh
	title string
	parts []part
}

// part is what belongs on one page: Markdown, with a picture between what happened and what is asked.
type part struct {
	before, after string
	table         string // the picture as Markdown
	picture       []byte // and as SVG
	caption       string // below that
}

// New plays a lesson and writes down what a learner reads.
func New(l *lessons.Lesson, o Options) (sheet *Sheet, err error) {
	p, err := lessons.New(l, o.Sessions)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, p.Close()) }()
	w := newWriter(l, o)
	w.head()
	for i := range l.Steps {
		step := &l.Steps[i]
		w.situation(i, step)
		w.look(p)
		works, err := try(p, step)
		if err != nil {
			return nil, err
		}
		w.task(step, works)
		if err := solve(p, step); err != nil {
			return nil, err
		}
	}
	w.end()
	return &w.Sheet, nil
}

// try says which choices of a step reach its goal, if one is enough.
func try(p *lessons.Player, step *lessons.Step) ([]bool, error) {
	works := make([]bool, len(step.Choices))
	if step.Question != nil || len(picked(step.Solution)) != 1 {
		return works, nil
	}
	for i := range works {
		if err := p.Choose(letter(i)); err != nil {
			return nil, err
		}
		works[i] = p.View().Met
		if err := p.Replay(); err != nil {
			return nil, err
		}
	}
	return works, nil
}

// letter is the key for an option.
func letter(i int) string { return string(rune('a' + i)) }

// picked are the letters that some lines of a lesson press.
func picked(lines []lessons.Line) (letters []string) {
	for _, l := range lines {
		if letter, ok := strings.CutPrefix(l.Text, "pick "); ok {
			letters = append(letters, letter)
		}
	}
	return letters
}

// solve goes on to the next step. A lesson that cannot be solved is no lesson.
func solve(p *lessons.Player, step *lessons.Step) error {
	if err := p.ShowMe(); err != nil {
		return err
	}
	if moved, err := p.Next(); err != nil || moved {
		return err
	}
	why := i18n.FormatAll(i18n.Text("handout.unsolved"), "step", step.ID)
	return lessons.Problems{{File: p.Lesson().File, Line: step.At, Msg: why}}
}
