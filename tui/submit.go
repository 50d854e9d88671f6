package tui

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/twin"
)

// submit carries the line out. A line that is wrong stays, with the place marked.
func (m *Model) submit() {
	p := &m.prompt
	line := strings.TrimSpace(p.Value())
	if p.Label == "" {
		line = strings.TrimLeft(line, ":： ") // lessons write the colon before a command
		line = fullwidth.Line(m.door.Unaddressed(line), len(m.s.View().Members), m.s.View().LeaderID())
	}
	if line == "" {
		p.Open = false
		return
	}
	p.Keep(line)
	switch p.Label {
	case "break":
		m.submitBreak(line)
		return
	case "answer":
		m.submitAnswer(line)
		return
	}
	if line == "q" || line == "quit" || line == "exit" {
		p.Open = false
		m.quit()
		return
	}
	var wrong *errdefs.CommandError
	call, err := twin.Parse(m.other.twin, m.s, line)
	if errors.As(err, &wrong) {
		if utf8.RuneCountInString(line) == 1 && m.find(line) != nil {
			p.Message = m.word("notice.is-key", "key", line)
			return
		}
		p.Refuse(line, wrong)
		return
	}
	p.Open = false
	line = m.toPicked(line, call)
	give := func() { m.carryOut(line) }
	if call != nil && call.Command == nil && (call.Action == command.Renew || call.Action == command.Load) {
		m.unlessLost(give)
		return
	}
	give()
}

// carryOut gives a typed line, whatever lies over the panes. A question was about the moment before, and the rest
// closes when the line moves the world. The cluster behind the menu then belongs to the user.
func (m *Model) carryOut(line string) {
	s, pos, home, under := m.s, m.s.Pos(), m.screen.Home(), slices.DeleteFunc(m.dialogs, dialog.Asks)
	m.dialogs = nil
	m.command(line)
	switch {
	case home && !m.screen.Home(): // a second run is where the menu was
	case m.s == s && s.Pos() == pos:
		m.dialogs = append(under, m.dialogs...)
	case m.screen.Home():
		m.takeOver()
	}
}

// submitAnswer sends a typed answer, but not a command that lost its way.
func (m *Model) submitAnswer(line string) {
	if m.strays(line) {
		return
	}
	m.prompt.Open = false
	m.answer(strings.Map(fullwidth.Narrow, line))
}

// strays says whether a line is a command that was meant for the other prompt, and tells so.
func (m *Model) strays(line string) bool {
	command := line != "" && line[0] == ':' || strings.Contains(line, " ") && dialog.TypedSpec(line).Name != ""
	if command {
		m.prompt.Message = m.word("notice.command-in-answer")
	}
	return command
}

func (m *Model) submitBreak(source string) {
	source = fullwidth.Predicate(source)
	pred, err := command.CompilePredicate(source)
	if err != nil {
		m.prompt.Message = i18n.Error(m.lang, err)
		return
	}
	m.prompt.Open = false
	m.play.until, m.play.running, m.play.intro = pred, true, false
	m.say(m.word("notice.break-when") + source)
}
