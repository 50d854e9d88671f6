package tui

import (
	"cmp"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// noteAsked remembers the client operations that the command before began, if it did, so that their answers are told.
func (m *Model) noteAsked() {
	switch a := m.etcdctl.Note(m.s.Event(m.s.Pos())); {
	case a == event.Asked{}:
	case m.byKey && m.opt.Buttons && m.Own() != nil && !m.twins(): // who pressed a button has never seen a command
		m.pressedFor = m.s.Pos()
	default:
		m.asked = append(m.asked, a)
	}
}

// tellAnswers says how the operations of the user ended, the newest last; one that history forgot is forgotten.
func (m *Model) tellAnswers() {
	for _, out := range m.etcdctl.Print(m.s.View()) {
		m.say("$ " + out.Command)
		printed := frame.Fold(strings.Split(strings.TrimSuffix(out.Text, "\n"), "\n"), m.w-4)
		m.notice.lines = append([]string{m.notice.text}, printed...)
	}
	if len(m.asked) == 0 {
		return
	}
	waiting := m.asked[:0]
	for _, a := range m.asked {
		switch ops, all := m.s.View().Answers(a); {
		case !all:
			waiting = append(waiting, a)
		case len(ops) > 0:
			m.tell(ops)
		}
	}
	m.asked = waiting
}

// tell says the answers to one command: as a table where that says more, as lines where one is too short for them.
func (m *Model) tell(ops []*event.Op) {
	o := ops[len(ops)-1]
	if table := event.AnswerTable(ops); table != nil {
		m.say(m.opName(ops[0]))
		m.notice.lines = frame.Columns(table)
		return
	}
	text := m.answerText(o)
	m.say(text)
	m.notice.bad = o.State != event.OpDone
	m.notice.echo = o.Kind() == event.ClientPut
	if !m.fits(text) {
		m.notice.lines = frame.Wrap(text, m.w-4)
	}
}

// opName is how the line of an answer begins: the number of the operation and the words of its command.
func (m *Model) opName(o *event.Op) string {
	return i18n.Asked(i18n.Named(m.lang), &reply.Request{
		First: uint64(o.ID), Last: uint64(o.ID), Command: event.RequestName(o.Body), Key: frame.Safe(string(o.Key())),
	})
}

// answerText is the answer to an operation as one line.
func (m *Model) answerText(o *event.Op) string {
	start := m.opName(o) + m.word("word.colon")
	switch o.State {
	case event.OpFailed:
		return start + o.Err
	case event.OpUnknown:
		return start + m.word("answer.none") + note(o.EtcdctlError())
	}
	switch o.Kind() {
	case event.ClientGet:
		start += m.found(o)
	case event.ClientDelete:
		start += m.word("answer.keys-deleted", "n", o.Count)
	default:
		start += cmp.Or(frame.Safe(o.Text()), "OK")
	}
	return start + m.word("answer.revision", "rev", o.Rev)
}

func note(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}

// found is what a get brought: one value, several keys with theirs, or how many there are.
func (m *Model) found(o *event.Op) string {
	switch {
	case o.Count == 0:
		return m.word("answer.no-such-key")
	case len(o.KVs) == 0:
		return m.word("answer.keys", "n", o.Count)
	case len(o.KVs) == 1 && o.End() == nil && !o.Does().Range.Options.KeysOnly:
		return m.value(o.KVs[0].Value)
	}
	pairs := make([]string, len(o.KVs))
	for i := range o.KVs {
		if pairs[i] = frame.Safe(string(o.KVs[i].Key)); !o.Does().Range.Options.KeysOnly {
			pairs[i] += "=" + m.value(o.KVs[i].Value)
		}
	}
	return strings.Join(pairs, " ")
}

// valueCells is how much of a value an answer shows.
const valueCells = 40

func (m *Model) value(bytes []byte) string {
	return frame.Truncate(frame.Safe(string(bytes)), valueCells, string(m.th.Glyph.Ellipsis))
}
