package tui

import (
	"strings"
	"time"

	"etcdscope/cluster/command"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/raft"
	"etcdscope/tui/layout"
	"etcdscope/tui/pane"
	"etcdscope/tui/twin"
)

// paneWish carries out what a pane asked for.
func (m *Model) paneWish(r pane.Result) {
	if r.Select != raft.None {
		m.selected = r.Select
	}
	if r.Message != 0 {
		m.chooseMessage(r.Message)
	}
	if r.Why != 0 || r.Entry != 0 {
		m.openWhyOf(r.Why, r.Entry)
	}
	if r.Command == "" {
		return
	}
	over := m.screen.Alone(layout.PaneFollow) || m.screen.Alone(layout.PaneRequests)
	if over && strings.HasPrefix(r.Command, "goto ") { // shows the moment
		m.screen.Lift()
	}
	m.command(m.asLeft(r.Command))
}

// command gives one line of the command language, as if it had been typed: esc ends it when it takes long.
func (m *Model) command(line string) {
	m.line = line
	m.give(line)
	m.line = ""
}

// give is command where nobody may end the line.
func (m *Model) give(line string) {
	call, err := twin.Parse(m.other.twin, m.s, line)
	switch {
	case err != nil:
		m.refuse(line, err)
	case call == nil: // a comment
		m.say(":" + line)
	case call.Action == command.Twin && m.lesson == nil:
		m.orderTwin(call)
	case call.Action == command.Help && call.Spec.Name != "help": // rule alone
		m.openRules()
	case call.Action == command.Share && m.opt.Page != "":
		m.copyShare()
	case call.Action == command.Follow:
		m.followRequest(call)
	case call.Action == command.Serve:
		m.orderDoor(call)
	case m.asksFirst(call, func() { m.command(line) }):
	default:
		if !m.agreed || call.Command != nil {
			m.report(m.door.Before(call))
			defer func() { m.admit(time.Now()) }()
		}
		used := m.movesUsed()
		m.obey(line, call)
		if m.movesUsed() > used {
			m.actLesson()
		}
	}
}

// movesUsed is how many of the learner's commands the step of the lesson has counted.
func (m *Model) movesUsed() int {
	if m.lesson == nil {
		return 0
	}
	return m.lesson.View().Used
}

// obey carries out a call, and shows what came of it.
func (m *Model) obey(line string, call *command.Call) {
	before := m.forgetting()
	brought, err := m.run(call)
	switch call.Action {
	case command.Step, command.Back, command.TickOn, command.TickBack, command.Next, command.Previous, command.Goto,
		command.RunFor, command.RunUntil, command.Switch:
		m.play.running = false // the moment that was asked for stands still
	case command.Renew, command.Load: // it is another cluster
		m.asked, m.batch, m.message, m.selected, m.play.until = nil, nil, 0, raft.None, nil
		m.etcdctl = etcdctl.Screen{}
	}
	m.notice = notice{}
	m.settle()
	switch {
	case err != nil && call.Spec.Group == "time":
		m.report(err)
	case err != nil:
		m.refuse(line, err)
	case call.Action == command.Glossary:
		m.define(call.Name)
	case call.Action == command.Requests:
		m.screen.Overlay(layout.PaneRequests)
	case call.Action == command.Show:
		m.screen.Show(call.Name)
	case call.Action == command.Help:
		m.show(line, manual.Explain(m.lang, call.Name))
	default:
		m.show(line, i18n.Result(m.lang, &brought))
		if e := m.s.Event(m.s.Pos()); e != nil && e.HasChange(fault.PowerLost) {
			m.tellLuck(before)
		}
		m.noteAsked()
		m.tellAnswers()
	}
}

// run gives a call to the lesson, or to the session.
func (m *Model) run(call *command.Call) (reply.Result, error) {
	if m.lesson == nil {
		return m.s.Run(call)
	}
	brought, err := m.lesson.Run(call)
	m.s = m.lesson.Session()
	return brought, err
}

// refuse says why a line was not carried out, and in which run if the user looks at the other one.
func (m *Model) refuse(line string, err error) {
	m.report(err)
	if m.byKey && m.facing() != m.s {
		m.warn(i18n.RejectedOnSide(m.lang, line, false) + m.notice.text)
	}
}

// followRequest shows the way of a request: one of the run that the user looks at, for the other may not know it.
func (m *Model) followRequest(call *command.Call) {
	s := m.facing()
	brought, err := s.Run(call)
	m.notice = notice{}
	if err != nil {
		m.report(err)
		return
	}
	m.screen.Overlay(layout.PaneFollow)
	m.screen.Panes()[layout.PaneFollow].(*pane.Follow).Show(s.View().FindOp(brought.Text), m.paneInput())
}

// show puts the answer to a command where it fits: one line below, more in a dialog. A line without an answer is
// shown as it could have been typed, which is how learners pick the language up.
func (m *Model) show(line, out string) {
	out = strings.TrimRight(out, "\n")
	switch {
	case m.notice.text != "" && !strings.Contains(out, "\n"): // what the move brought about says more
	case out == "":
		m.say(":" + line)
		m.notice.echo = m.byKey
	case strings.Contains(out, "\n"), !m.fits(out):
		m.openText(line, out)
	default:
		m.say(out)
		m.notice.echo = m.byKey
	}
}
