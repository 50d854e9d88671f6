package tui

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// writesTo is the member that the next write goes to.
func (m *Model) writesTo() raft.ID { return lessons.PutsTo(m.lesson, m.facing().View(), m.serves()) }

// serves is the selected member, to which requests go. Where there are buttons, one that is down was chosen to kill or
// restart it.
func (m *Model) serves() raft.ID {
	if id := m.picked(); id != raft.None && (!m.opt.Buttons || m.facing().View().Members[id-1].Up) {
		return id
	}
	return raft.None
}

// toPicked sends a typed request to the selected member, as the keys do, unless it names one itself.
func (m *Model) toPicked(line string, c *command.Call) string {
	if m.selected == raft.None || c == nil || c.Spec.Name == "txn" || strings.Contains(line, "--via") ||
		!slices.ContainsFunc(c.Spec.Flags, func(f command.Flag) bool { return f.Name == "via" }) {
		return line
	}
	return line + " --via " + i18n.Member(m.selected)
}

// putNext lets a client write the next value.
func (m *Model) putNext() {
	if m.books() {
		m.command(lessons.NextBooking(m.names, m.s.View(), m.writesTo()))
		return
	}
	m.command(lessons.NextPut(m.lesson, m.s.View(), m.writesTo()))
}

// writeWords are the words of the key that writes. They name the member that is asked where it makes a difference.
func (m *Model) writeWords() string {
	id := m.writesTo()
	switch anywhere := id == raft.None || m.serves() == raft.None && m.lesson == nil && !m.parted(); {
	case anywhere && m.books():
		return m.word("notice.book")
	case anywhere:
		return m.word("notice.write")
	case m.books():
		return m.word("notice.book-at", "who", nameOf(id))
	}
	return m.word("notice.write-to") + i18n.Member(id)
}

// books says whether the user plays on with the example of a demo.
func (m *Model) books() bool { return m.lesson == nil && m.names != nil }

// readNewest lets a client read the key that was written last.
func (m *Model) readNewest() {
	if len(m.s.View().Writes()) == 0 && !m.books() {
		m.report(&errdefs.CommandError{Reason: errdefs.NoWrites})
		return
	}
	m.command(lessons.NextRead(m.s.View(), m.serves()))
}

// pressedOp is the last read or write that a button has made, or nil.
func (m *Model) pressedOp() *api.Op {
	for _, o := range slices.Backward(m.s.View().Ops) {
		if o.CallEvent == m.pressedFor && (o.IsGet() || o.Kind() == opcode.ClientPut) { // the past may have changed
			return o
		}
	}
	return nil
}

// overshadows says whether "why?" means that request rather than the headline: that only says how things stand,
// and the user has done nothing since the event that decided the request.
func (m *Model) overshadows(decided uint64, headline *explain.Situation) bool {
	if headline.Kind != explain.Partitioned && headline.Kind != explain.Leading {
		return false
	}
	for at := m.s.Pos(); at > decided; at-- {
		if e := m.s.Event(at); e == nil || e.Kind == event.UserCommand {
			return false
		}
	}
	return true
}

// outcome says how far that has come, while nothing else is to be said.
func (m *Model) outcome() string {
	op := m.pressedOp()
	if op == nil || m.notice.text != "" && !m.notice.echo || m.top() != nil || m.film.Playing() {
		return ""
	}
	o := explain.OutcomeOf(m.s.View(), op)
	own := o.Result != explain.ReadFound || strings.EqualFold(o.Value.Value, m.names.Client(i18n.English, o.Client))
	text := frame.Safe(m.names.Outcome(m.lang, &o, m.books() && lessons.IsSeat(op) && own))
	paused := text + m.word("play.paused") // or the user waits, too
	if op.State == api.OpPending && !m.moves() && (m.wordless || frame.Width(paused) <= m.w-outcomeMargins) {
		return paused
	}
	return text
}

// outcomeMargins are the cells of the last row that an outcome does not get.
const outcomeMargins = 5

// powerOff cuts the power of all members. Nothing moves then, so it says how to go on.
func (m *Model) powerOff() {
	if m.command("poweroff all"); !m.notice.bad {
		m.say(m.word("notice.power-is-off"))
	}
}
