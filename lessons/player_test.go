package lessons

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// TestPlayer plays small lessons and shows what the learner would see.
func TestPlayer(t *testing.T) {
	datadriven.Walk(t, "testdata/player", func(t *testing.T, path string) {
		var p *Player
		last, dir := "", t.TempDir()
		t.Cleanup(func() { closePlayer(t, p) })
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "lesson" {
				closePlayer(t, p)
				p = openPlayer(t, d, dir)
				last = show(p.View())
				return last
			}
			word := press(t, p, d)
			before := last
			last = show(p.View())
			return word + difference(before, last)
		})
	})
}

func closePlayer(t *testing.T, p *Player) {
	t.Helper()
	if p != nil {
		if err := p.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func openPlayer(t *testing.T, d *datadriven.TestData, dir string) *Player {
	t.Helper()
	l, err := Parse("x.md", []byte(d.Input+"\n"))
	if err != nil {
		d.Fatalf(t, "%v", err)
	}
	p, err := New(l, session.Options{Dir: dir})
	if err != nil {
		d.Fatalf(t, "%v", err)
	}
	return p
}

// difference returns the added (+) and removed (-) lines.
func difference(before, after string) string {
	var b strings.Builder
	old, present := strings.Split(before, "\n"), strings.Split(after, "\n")
	for _, l := range old {
		if !slices.Contains(present, l) {
			b.WriteString("- " + l + "\n")
		}
	}
	for _, l := range present {
		if !slices.Contains(old, l) {
			b.WriteString("+ " + l + "\n")
		}
	}
	if b.Len() == 0 {
		return "no change\n"
	}
	return b.String()
}

// press performs the action of a key and returns its result.
func press(t *testing.T, p *Player, d *datadriven.TestData) string {
	t.Helper()
	var err error
	word := ""
	switch d.Cmd {
	case "answer":
		err = p.Answer(d.Input)
	case "exec":
		for _, line := range strings.Split(d.Input, "\n") {
			if _, err = p.Exec(line); err != nil {
				break
			}
		}
	case "runto":
		var ticks int
		d.ScanArgs(t, "tick", &ticks)
		var reached bool
		reached, err = p.RunTo(clock.Time(ticks)*10*clock.Millisecond, 0)
		word = fmt.Sprintf("reached %t at %v, event %d\n", reached, p.Session().View().At, p.Session().Pos())
	case "rununtil":
		word, err = runUntil(t, p, d)
	case "showme":
		err = p.ShowSolution()
	case "choose":
		err = p.Choose(strings.TrimSpace(d.Input))
	case "takeback":
		var back bool
		back, err = p.UndoChoice()
		word = fmt.Sprintf("%t\n", back)
	case "astray":
		var stuck bool
		stuck, err = p.IsDeadEnd()
		word = fmt.Sprintf("%t\n", stuck)
	case "film":
		from, ok := p.TakePlayback()
		word = fmt.Sprintf("from %d %t\n", from, ok)
	case "resume":
		err = p.Resume(strings.TrimSpace(d.Input))
	case "replay":
		err = p.Replay()
	case "hint":
		word = fmt.Sprintf("%t\n", p.Hint())
	case "next":
		var moved bool
		moved, err = p.Next()
		word = fmt.Sprintf("moved %t\n", moved)
	case "prev":
		var moved bool
		moved, err = p.Prev()
		word = fmt.Sprintf("moved %t\n", moved)
	case "branches":
		for _, b := range p.Session().Branches() {
			word += fmt.Sprintf("%s of %q: %d commands, current %t\n", b.Name, b.Parent, b.Commands, b.Current)
		}
	default:
		d.Fatalf(t, "unknown command %s", d.Cmd)
	}
	if err != nil {
		word += "error: " + i18n.Error(i18n.English, err) + "\n"
	}
	return word
}

// show renders a PlayerView in English.
func show(v PlayerView) string {
	var b strings.Builder
	if v.Finished {
		fmt.Fprintf(&b, "the end: %s\n", v.End[i18n.English])
	} else {
		fmt.Fprintf(&b, "step %d/%d %s: %s\n", v.Step, v.Steps, v.StepID, v.Text[i18n.English])
	}
	line := func(name string, ok bool, format string, args ...any) {
		if ok {
			fmt.Fprintf(&b, "  "+name+" "+format+"\n", args...)
		}
	}
	line("panes", len(v.Focus) > 0, "%v zoom %q", v.Focus, v.Zoom)
	line("covered", len(v.Hidden) > 0, "%v", v.Hidden)
	showQuestion(v.Question, line)
	line("waiting", v.Waiting, "for an answer")
	line("do", !v.Do.Empty(), "%s", v.Do[i18n.English])
	for _, c := range v.Choices {
		line("choose "+c.Letter, true, "%s", c.Text[i18n.English])
	}
	line("par", v.MinCommands > 0, "%d, used %d", v.MinCommands, v.CommandsUsed)
	for _, c := range v.Goal {
		line("goal", true, "%t %s", c.Met, c.Source)
	}
	line("failed", v.Failure.Failed(), "line %d: %s / %s", v.Failure.Line, v.Failure.Text[i18n.English],
		v.Failure.Text[i18n.Chinese])
	for _, h := range v.Hints {
		line("hint", true, "%s", h[i18n.English])
	}
	line("hints", v.MoreHints > 0, "%d more", v.MoreHints)
	line("met", v.GoalMet, "%s", v.Explain[i18n.English])
	line("pause", v.Pause, "here")
	line("note", v.Note != "", "%q", v.Note)
	return b.String()
}

func showQuestion(q *QuestionView, line func(string, bool, string, ...any)) {
	if q == nil {
		return
	}
	line("asks", true, "%s", q.Text[i18n.English])
	for _, o := range q.Options {
		line("  "+o.Letter, true, "%s", o.Text[i18n.English])
	}
	line("said", q.Answer != "", "%q told %t", q.Answer, q.Revealed)
	if f := q.Feedback; f != nil {
		line("you said", true, "%q, it was %q, right %t, proved %t; %s; %s",
			f.Given[i18n.English], f.Expected[i18n.English], f.Correct, f.Confirmed, f.Reason[i18n.English],
			f.ExpectedReason[i18n.English])
	}
}

// runUntil runs the player until a predicate holds or a tick is reached.
func runUntil(t *testing.T, p *Player, d *datadriven.TestData) (string, error) {
	t.Helper()
	var ticks int
	d.ScanArgs(t, "tick", &ticks)
	if _, bad := p.Session().Exec("break " + d.Input); bad != nil {
		d.Fatalf(t, "%v", bad)
	}
	p.Session().BeginLessonStep() // setting the breakpoint is not a move of the learner
	hit, err := p.Session().WithBreakpoints(func() error {
		_, err := p.RunTo(clock.Time(ticks)*10*clock.Millisecond, 0)
		return err
	})
	return fmt.Sprintf("holds %t at %v, event %d\n", hit != nil, p.Session().View().At, p.Session().Pos()), err
}
