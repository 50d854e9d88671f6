package plain

import (
	"fmt"
	"strconv"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// messages lists the messages in flight with the IDs that drop, dup and hold take.
func (t *repl) messages(string) {
	flights := t.s.View().InFlight
	if len(flights) == 0 {
		t.say("plain.no-message")
	}
	for _, f := range flights {
		when := t.text("plain.arrives", "when", f.DeliverAt-t.s.Now())
		if f.Held {
			when = t.text("plain.held")
		}
		t.say("plain.message",
			"n", f.ID, "who", i18n.Member(f.To), "when", when, "message", i18n.Message(t.lang(), f.Message))
	}
}

// findMember returns the named member, defaulting to the target or n1. If there is no such member, it prints an error
// and returns nil.
func (t *repl) findMember(name string) *state.MemberView {
	id := max(t.target(), 1)
	if name != "" {
		var n uint64
		if name == "leader" {
			n = t.s.View().LeaderID()
		} else if _, err := fmt.Sscanf(name, "n%d", &n); err != nil {
			n = 0
		}
		id = raft.ID(n)
	}
	m := t.s.View().Member(uint64(id))
	if m == nil {
		t.fail("plain.no-such-member-name", "name", strconv.Quote(name), "n", len(t.s.View().Members))
	}
	return m
}

// marks lists the session's marks.
func (t *repl) marks(string) {
	list := t.s.Marks()
	if len(list) == 0 {
		t.say("plain.no-marks")
	}
	for _, m := range list {
		t.say("plain.mark", "name", m.Name, "kind", m.Kind, "event", m.Event)
	}
}
