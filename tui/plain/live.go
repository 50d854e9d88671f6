package plain

import (
	"etcdscope/cluster/command"
	"etcdscope/tui/serving"
)

// Live is a session that real programs talk to, so that its time passes by itself. Package cluster/grpcserver says what the
// methods do.
type Live interface {
	// Pass lets time pass for a short while, or until something is typed.
	Pass(complain func(error)) (typed bool, err error)
	Serve() error
	Connected() bool
	WouldDisconnect(*command.Call) bool
	BeforeCommand(*command.Call) error
	Restored() int64
}

// live is the session that programs talk to, if the talk is about that.
func (t *talk) live() Live {
	if t.s != t.opt.Session {
		return nil
	}
	return t.opt.Live
}

// mostTold is how many events of one while are told. More would take longer to tell than to happen.
const mostTold = 1000

// listen tells what programs do, until the user types.
func (t *talk) listen() error {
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
			typed, err = t.live().Pass(t.complain)
		}
		if err != nil {
			return err
		}
		switch n := t.s.Pos() - before; {
		case n > mostTold:
			if data := t.s.View().Store(); !crowded && data != nil {
				t.say("serve.too-much", "n", data.Revision)
			}
			crowded = true
			t.warn(t.scene())
		case n > 0:
			crowded = false
			t.narrate(before)
		}
	}
	return nil
}

// agreed says whether a call may be carried out. One that changes what programs were told must be given twice.
func (t *talk) agreed(call *command.Call) bool {
	l, again := t.live(), t.breaking == call.Text
	t.breaking = ""
	if l == nil {
		return true
	}
	if l.WouldDisconnect(call) && !again {
		t.breaking = call.Text
		t.print(serving.Question(t.lang(), t.s, call, l.Connected()) + "\n" + t.pick("serve.say-again"))
		return false
	}
	t.complain(l.BeforeCommand(call))
	t.tellRestore()
	return true
}

// tellRestore says it if the members had to be restored.
func (t *talk) tellRestore() {
	l := t.live()
	if l == nil {
		return
	}
	t.complain(l.Serve())
	if revision := l.Restored(); revision != 0 {
		t.elsewhere()
		t.say("serve.restored", "n", revision)
	}
}
