package handout

import (
	"errors"
	"strings"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// Options configures a Sheet.
type Options struct {
	Lang     i18n.Lang
	Answers  bool   // whether to include answers and explanations, for the teacher
	Name     string // lesson name, as given on the command line
	Sessions session.Options
}

// Sheet is a printable worksheet for one lesson.
type Sheet struct {
	lang  i18n.Lang
	title string
	parts []part
}

// part is a section that is kept on one page: Markdown before and after an optional illustration.
type part struct {
	before, after string
	table         string // illustration as Markdown
	picture       []byte // illustration as SVG
	caption       string // text below the SVG
}

// New plays the lesson l and returns its worksheet. It returns an error if a step cannot be played or solved.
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
		w.addState(p)
		works, err := tryChoices(p, step)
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

// tryChoices reports for each choice of step whether it alone reaches the goal. All results are false unless the
// solution is a single choice.
func tryChoices(p *lessons.Player, step *lessons.Step) ([]bool, error) {
	works := make([]bool, len(step.Choices))
	if step.Question != nil || len(picked(step.Solution)) != 1 {
		return works, nil
	}
	for i := range works {
		if err := p.Choose(letter(i)); err != nil {
			return nil, err
		}
		works[i] = p.View().GoalMet
		if err := p.Replay(); err != nil {
			return nil, err
		}
	}
	return works, nil
}

// letter returns the key for option i.
func letter(i int) string { return string(rune('a' + i)) }

// picked returns the letters chosen by the pick commands in lines.
func picked(lines []lessons.Line) (letters []string) {
	for _, l := range lines {
		if letter, ok := strings.CutPrefix(l.Text, "pick "); ok {
			letters = append(letters, letter)
		}
	}
	return letters
}

// solve applies the solution of step and advances. It returns an error if the solution does not complete the step.
func solve(p *lessons.Player, step *lessons.Step) error {
	if err := p.ShowSolution(); err != nil {
		return err
	}
	if moved, err := p.Next(); err != nil || moved {
		return err
	}
	why := i18n.FormatAll(i18n.Text("handout.unsolved"), "step", step.ID)
	return lessons.Problems{{File: p.Lesson().File, Line: step.LineNumber, Msg: why}}
}
