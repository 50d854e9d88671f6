package lessons

import (
	"fmt"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// Trace plays the solutions of a lesson and returns its summary-level events with their ticks, step by step. The output
// is in the datadriven format of the lesson's golden file.
func Trace(l *Lesson) (string, error) {
	p, err := New(l, session.Options{})
	if err != nil {
		return "", err
	}
	t := &tracer{p: p}
	err = t.lesson()
	if closing := p.Close(); err == nil {
		err = closing
	}
	return t.text.String(), err
}

type tracer struct {
	p    *Player
	text strings.Builder
}

func (t *tracer) lesson() error {
	fmt.Fprintf(&t.text, "# %s %s\n\nscene\n----\n", t.p.lesson.ID, t.p.lesson.Title[i18n.English])
	t.events(0)
	for i := range t.p.lesson.Steps {
		if err := t.step(&t.p.lesson.Steps[i]); err != nil {
			return err
		}
		moved, err := t.p.Next()
		if err != nil || !moved {
			return err
		}
	}
	return nil
}

// step plays one step and writes its events, including those of its prelude.
func (t *tracer) step(step *Step) error {
	fmt.Fprintf(&t.text, "\nstep %s\n", step.ID)
	if q := step.Question; q != nil {
		fmt.Fprintf(&t.text, "answer %s\n", q.right())
	}
	t.text.WriteString("----\n")
	from := t.p.runs[t.p.at].prelude.event
	if err := t.p.ShowSolution(); err != nil {
		return err
	}
	t.events(from)
	fmt.Fprintf(&t.text, "goal %s\n", outcomeWord(t.p.View().GoalMet))
	return nil
}

func outcomeWord(met bool) string {
	if met {
		return "reached"
	}
	return "missed"
}

// events writes the summary-level events after from, up to the current position.
func (t *tracer) events(from uint64) {
	s := t.p.Session()
	tick := s.Config().Timing.Tick
	for id := from + 1; id <= s.Pos(); id++ {
		if e := s.Event(id); e != nil && e.Level >= event.LevelSummary {
			at := int64(e.At) * 10 / int64(tick)
			fmt.Fprintf(&t.text, "  %4d.%d  %s\n", at/10, at%10, i18n.Event(i18n.English, e))
		}
	}
}
