package tui

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// writesTo is the member that the next write goes to.
func (m *Model) writesTo() raft.ID { return lessons.PutsTo(m.lesson, m.facing().View(), m.picked()) }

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
	switch anywhere := id == raft.None || m.picked() == raft.None && m.lesson == nil && !m.parted(); {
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
		m.report(&errdefs.Refusal{Reason: errdefs.NoWrites})
		return
	}
	m.command(lessons.NextRead(m.s.View(), m.picked()))
}

// outcome says how far the last read or write of a button has come, while nothing else is to be said.
func (m *Model) outcome() string {
	ops := m.s.View().Ops
	i := slices.IndexFunc(ops, func(o *event.Op) bool {
		return o.Asked == m.pressedFor && (o.Gets() || o.Kind() == event.ClientPut) // the past may have changed
	})
	if i < 0 || m.notice.text != "" && !m.notice.echo || m.top() != nil || m.film.ghost != nil {
		return ""
	}
	o := explain.OutcomeOf(m.s.View(), ops[i])
	return frame.Safe(m.names.Outcome(i18n.Named(m.lang), &o))
}
