package plain

import (
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/exercise"
)

// openExercises starts a drill on the named topic, or on all topics if the name is empty.
func (t *repl) openExercises(topic string) {
	if topic != "" && !slices.Contains(exercise.Topics(), topic) {
		t.printError(errdefs.UnknownName(errdefs.Value, topic, exercise.Topics()))
		return
	}
	d, err := exercise.NewDrill(exercise.SeedAt(t.opt.Today)+t.drills, exercise.Topic(topic))
	if t.printError(err); err != nil {
		return
	}
	t.drills++
	t.startDrill(d)
}

func (t *repl) startDrill(d *exercise.Drill) {
	t.drill = d
	t.say("exercise.plain-answer")
	t.printExercise(true)
}

// printExercise prints the current question, preceded by the state and the message if whole is set.
func (t *repl) printExercise(whole bool) {
	p := t.drill.Page(t.lang())
	if whole {
		t.print(p.Title)
		for _, b := range p.Blocks {
			t.print(strings.Join(b.Lines(), "\n"))
		}
	}
	t.print(p.Question)
	for i, option := range p.Options {
		t.print(string(rune('a'+i)) + ": " + option)
	}
}

// drillLine handles a line during a drill. It reports false for the lines that quit the program.
func (t *repl) drillLine(line string) bool {
	d := t.drill
	switch line = strings.ToLower(line); {
	case line == "quit" || line == "q" || line == "exit":
		return false
	case line == "stop":
		t.print(d.Page(t.lang()).Score)
		t.drill = nil
	case len(line) == 1 && d.Answer(int(line[0])-'a'):
		p, number := d.Page(t.lang()), d.Number
		t.print(strings.TrimSpace(p.Verdict + "\n" + p.Rule + "\n" + p.Overlooked))
		if err := d.Next(); err != nil {
			t.printError(err)
			t.drill = nil
			break
		}
		t.printExercise(d.Number != number)
	default:
		t.startDrill(d)
	}
	return true
}
