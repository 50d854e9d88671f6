package tui

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/opcode"
	"etcdscope/tui/answerline"
	"etcdscope/tui/frame"
)

// noteAsked remembers the client operations that the command before began, if it did, so that their answers are told.
func (m *Model) noteAsked() {
	switch a := m.etcdctl.Note(m.s.Event(m.s.Pos())); {
	case a == api.OpRange{}:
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
		switch ops, all := m.s.View().OpsInRange(a); {
		case !all:
			waiting = append(waiting, a)
		case len(ops) > 0:
			m.tell(ops)
		}
	}
	m.asked = waiting
}

// tell says the answers to one command: as a table where that says more, as lines where one is too short for them.
func (m *Model) tell(ops []*api.Op) {
	o := ops[len(ops)-1]
	w := answerline.Writer{Lang: m.lang, Word: m.word, Ellipsis: m.th.Glyph.Ellipsis}
	if table := apitext.Table(ops); table != nil {
		m.say(w.Name(ops[0]))
		m.notice.lines = frame.Columns(table)
		return
	}
	text := w.Line(o)
	m.say(text)
	m.notice.bad = o.State != api.OpDone
	m.notice.echo = o.Kind() == opcode.ClientPut
	if !m.fits(text) {
		m.notice.lines = frame.Wrap(text, m.w-4)
	}
}
