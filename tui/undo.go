package tui

import (
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
)

// batch is the commands that one key gave, so that undo takes them back together: to the user they were one action.
// Requests of real programs may stand among them.
type batch []given

// given is a command, and the event that it was.
type given struct {
	id      uint64
	command *control.Command
}

// together makes one action of all commands given after event from.
func (m *Model) together(from uint64) {
	m.batch = nil
	for id := from + 1; id <= m.s.Pos(); id++ {
		if e := m.s.Event(id); e != nil && e.Command() != nil && !e.Command().External() {
			m.batch = append(m.batch, given{id, e.Command()})
		}
	}
}

// holds says whether the commands stand in the history of the present branch, which another branch may have replaced.
func (b batch) holds(m *Model) bool {
	for _, g := range b {
		if e := m.s.Event(g.id); e == nil || e.Command() != g.command {
			return false
		}
	}
	return len(b) > 1
}

// undo takes back what the last key or line of the user did, which may have been several commands.
func (m *Model) undo() {
	if m.takeBack() || m.asksFirst(&command.Call{Action: command.Undo}, m.undo) {
		return
	}
	b := m.batch
	whole := b.holds(m)
	m.command("undo")
	if !whole || m.notice.bad || m.s.Pos()+1 != b[len(b)-1].id {
		return
	}
	m.batch = nil
	for range len(b) - 1 {
		m.command("undo")
	}
	if !m.notice.bad {
		m.say(i18n.Result(m.lang, &reply.Result{
			Code: reply.UndoneAll, N: int64(len(b)), Branch: m.branchName(), Event: m.s.Pos(), At: m.s.Now(),
		}))
	}
}
