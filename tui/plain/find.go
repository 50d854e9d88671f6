package plain

import (
	"strconv"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/find"
	"etcdscope/cluster/fuzz"
	"etcdscope/lessons/i18n/searchtext"
)

// search executes find, counterexample and invariants, and reports whether call is one of them.
func (t *repl) search(call *command.Call) bool {
	switch {
	case call.Action == command.Invariants:
		t.printLines(searchtext.InvariantLines(t.lang(), t.s.Violations()))
	case call.Action != command.Find && call.Action != command.Counterexample:
		return false
	case t.lesson != nil || t.live() != nil:
		t.printError(&errdefs.CommandError{Reason: errdefs.NotHere, Text: call.Spec.Name})
	case call.Action == command.Counterexample:
		t.counterexample(call.Name)
	case call.Query == nil:
		t.printLines(searchtext.Questions(t.lang()))
		t.say("find.usage")
	default:
		t.find(call.Query)
	}
	return true
}

// runsPerReport is the number of runs between two lines of progress, which is a few seconds.
const runsPerReport = 1000

// find searches for a run, prints its script and narrates it.
func (t *repl) find(q *command.Query) {
	r, err := find.Run(t.s, q, func(p find.Progress) error {
		if p.Commands >= 0 || p.Runs%runsPerReport != 0 {
			return nil
		}
		t.sentence(searchtext.Progress(t.lang(), q, p))
		return t.out.Flush()
	})
	if err != nil {
		t.printError(err)
		return
	}
	if t.sentence(searchtext.Found(t.lang(), r)); r.Immediate() {
		return
	}
	t.printLines(r.Lines)
	old := t.s.BranchName()
	from, err := r.Play(t.s)
	if err != nil {
		t.printError(err)
		return
	}
	t.narrateAgain(from)
	t.say("find.played-plain", "goal", searchtext.Goal(t.lang(), q), "branch", t.s.BranchName(), "old", old)
}

// counterexample replaces the session with a rule's counterexample, and narrates it up to the failure.
func (t *repl) counterexample(rule string) {
	c, err := fuzz.OpenCounterexample(rule, t.opt.Sessions)
	if err != nil {
		t.printError(err)
		return
	}
	t.printError(t.leave())
	t.attach(c.Session, true)
	t.say("plain.cluster", "n", c.Config.Nodes)
	t.narrateAgain(t.s.Oldest())
	t.sentence(searchtext.Conclusion(t.lang(), c))
}

// narrateAgain narrates the events from the one with the given ID to the current position.
func (t *repl) narrateAgain(from uint64) {
	end := t.s.Pos()
	t.printError(t.s.Seek(from))
	t.resetNarration()
	t.execute("goto @" + strconv.FormatUint(end, 10))
}
