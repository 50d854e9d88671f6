package plain

import (
	"etcdscope/cluster/command"
	"etcdscope/tui/serving"
)

// Live is a session that serves external clients and so advances in real time. Package cluster/grpcserver documents the
// methods.
type Live interface {
	// Pass advances time for a short interval or until there is input. It passes non-fatal errors to report.
	Pass(report func(error)) (typed bool, err error)
	Serve() error
	HasClients() bool
	WouldDisconnect(*command.Call) bool
	BeforeCommand(*command.Call) error
	TakeRestoredRevision() int64
}

// live returns Options.Live if its session is the current one, and otherwise nil.
func (t *repl) live() Live {
	if t.s != t.opt.Session {
		return nil
	}
	return t.opt.Live
}

// maxNarratedEvents is the most events per interval that are narrated. Narrating more would take longer than running
// them.
const maxNarratedEvents = 1000

// listen narrates the activity of external clients until the user types something.
func (t *repl) listen() error {
	if t.live() == nil || t.in.Buffered() > 0 {
		return nil
	}
	if t.s.Pos() < t.s.End() {
		t.say("serve.in-the-past")
	}
	for crowded, typed := false, false; !typed; {
		before := t.s.Pos()
		err := t.out.Flush()
		if err == nil {
			typed, err = t.live().Pass(t.printError)
		}
		if err != nil {
			return err
		}
		switch n := t.s.Pos() - before; {
		case n > maxNarratedEvents:
			if data := t.s.View().Store(); !crowded && data != nil {
				t.say("serve.too-much", "n", data.Revision)
			}
			crowded = true
			t.warn(t.instant())
		case n > 0:
			crowded = false
			t.narrate(before)
		}
	}
	return nil
}

// confirmed reports whether call may run. A command that rewrites history that clients have observed must be entered
// twice.
func (t *repl) confirmed(call *command.Call) bool {
	l, again := t.live(), t.unconfirmed == call.Text
	t.unconfirmed = ""
	if l == nil {
		return true
	}
	if l.WouldDisconnect(call) && !again {
		t.unconfirmed = call.Text
		t.print(serving.Confirmation(t.lang(), t.s, call, l.HasClients()) + "\n" + t.text("serve.say-again"))
		return false
	}
	t.printError(l.BeforeCommand(call))
	t.reportRestore()
	return true
}

// reportRestore prints a notice if the members had to be restored.
func (t *repl) reportRestore() {
	l := t.live()
	if l == nil {
		return
	}
	t.printError(l.Serve())
	if revision := l.TakeRestoredRevision(); revision != 0 {
		t.resetNarration()
		t.say("serve.restored", "n", revision)
	}
}
