package tui

import (
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
)

// top is the dialog that has the keys, or nil.
func (m *Model) top() dialog.Dialog { return m.dialogs.Top() }

func (m *Model) open(d dialog.Dialog) {
	m.dialogs.Open(d)
	m.dirty = true
}

func (m *Model) close() { m.dialogs.Close() }

// paper is what dialogs are drawn on.
func (m *Model) paper() *dialog.Screen {
	return &dialog.Screen{Frame: m.f, Theme: &m.th, Lang: m.lang}
}

// host is the program as lists see it that lead on to each other.
func (m *Model) host() dialog.Host {
	return dialog.Host{Open: m.open, Close: m.close, Say: m.say, Word: m.word, Look: m.Look}
}

// dialogKey gives a key to the dialog that has them. Some keys mean the same everywhere.
func (m *Model) dialogKey(d dialog.Dialog, key string) {
	taken := d.Key(&m.dialogs, key)
	switch {
	case taken:
	case key == "g":
		m.openGlossary()
	case key == "L":
		m.toggleLanguage()
	case key == "q":
		m.quit()
	}
}

func (m *Model) openText(title, body string) { m.open(&dialog.Text{Title: title, Body: body}) }

// choice is a line of a menu with what it means.
func choice(name, note string, do func()) dialog.Choice {
	return dialog.Choice{Name: name, Note: note, Do: do}
}

// unlessLost does what leaves the session behind, after a question if something in it would be lost.
func (m *Model) unlessLost(do func()) {
	if m.screen.Home() || m.lesson != nil || !m.s.Unsaved() {
		do()
		return
	}
	m.open(&dialog.Ask{Yes: do, Text: m.word("notice.leave-unsaved")})
}

// drawMenu draws the menu of the home screen in the right column of the stage, where the cluster stays in sight.
func (m *Model) drawMenu(_ *frame.Frame, r frame.Rect) {
	if len(m.dialogs) > 0 {
		m.dialogs[0].(*dialog.List).DrawMenu(m.paper(), r)
	}
}

// cutNetwork cuts a minority off, the leader among them; a network that is cut already opens the editor.
func (m *Model) cutNetwork() {
	if m.s.View().Links.AnyCut() {
		m.openPartition()
		return
	}
	ground := explain.Survey(m.s.View())
	m.command(dialog.CutOff(m.s.View(), ground.Minority()))
}

// noNeighbour says why there is nothing to cut.
func (m *Model) noNeighbour() string {
	if len(m.s.View().Members) < 2 {
		return m.word("notice.one-member")
	}
	return ""
}

func (m *Model) openPartition() {
	m.open(dialog.Cut(m.s.View(), max(int(m.target())-1, 0), m.command))
}

func (m *Model) openRules() {
	on := func(rule string) bool { return m.s.View().Config.On(rule) }
	menu := &dialog.RuleMenu{Host: m.host(), On: on, Command: m.command}
	menu.Begin()
}

func (m *Model) openPrompt() {
	m.prompt.Start("")
}

// askBreak asks for the predicate at which a running picture stops.
func (m *Model) askBreak() {
	m.prompt.Start("break")
}

// askExport asks where the files of the selected member go.
func (m *Model) askExport() {
	m.prompt.Start("")
	m.prompt.Set(m.fill("export {member}") + " ")
}

// promptKey edits the line, or carries it out.
func (m *Model) promptKey(name string) {
	if name == "enter" {
		m.submit()
		return
	}
	if name == ":" && m.prompt.Refused() { // a new line is meant
		m.prompt.Set("")
		return
	}
	m.prompt.Key(m.lang, m.s.View(), name)
}

// paste puts the first line of a text into the prompt; it is never carried out by itself. Terminals end a line with \r.
func (m *Model) paste(s string) {
	if !m.prompt.Open {
		return
	}
	m.dirty = true
	s = strings.TrimLeft(s, "\r\n")
	if end := strings.IndexAny(s, "\r\n"); end >= 0 {
		s = s[:end]
	}
	if m.prompt.Label != "answer" || !m.strays(s) {
		m.prompt.Insert(s)
	}
}
