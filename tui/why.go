package tui

import (
	"fmt"
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/pane"
	"etcdscope/tui/screentext"
)

// whyDialog answers "why?" over the panes.
type whyDialog struct {
	dialog.NoClick
	m    *Model
	pane *pane.Why
}

// openWhy explains the chosen message, or the last thing worth a sentence that the selected member did, or any member.
func (m *Model) openWhy() {
	m.openWhyOf(m.whyEvent(), 0)
}

// openWhyOf explains an event, or why an entry is not committed.
func (m *Model) openWhyOf(id uint64, entry raft.Index) {
	w := pane.NewWhy()
	w.Event, w.Entry = id, entry
	m.open(&whyDialog{m: m, pane: w})
}

// whyEvent is the event that an unspoken "why?" is about.
func (m *Model) whyEvent() uint64 {
	s := m.facing()
	return explain.EventMeant(&explain.Instant{View: s.View(), Pos: s.Pos(), Event: s.Event}, m.message, m.selected)
}

// Stops says that time stands still.
func (d *whyDialog) Stops() bool { return true }

// Key goes through the events, or to one of them.
func (d *whyDialog) Key(st *dialog.Stack, key string) bool {
	if key == "esc" || key == "q" {
		st.Close()
		return true
	}
	if key == "g" {
		return false
	}
	if r := d.pane.Key(key, d.m.paneInput()); r.Command != "" {
		st.Close()
		d.m.command(d.m.asLeft(r.Command))
	}
	return true
}

// Says is the chain of causes.
func (d *whyDialog) Says(_ *dialog.Stack, s *dialog.Screen) screentext.Page {
	return screentext.Page{
		Title: d.pane.Title(&d.m.data), Lines: d.m.paneText(d.pane), Choices: screentext.Keys(d.m.word("dialog.text-close")),
	}
}

// Draw draws the pane in a box that is as large as it needs.
func (d *whyDialog) Draw(_ *dialog.Screen, r frame.Rect) {
	m := d.m
	width := min(110, r.W)
	rows := pane.Rows(d.pane, &m.data, width-4) + 2 // and the border
	out := r.Center(width, min(r.H, rows, max(r.H*4/5, 16)))
	m.f.Clear(out, m.th.Text)
	m.f.Region(dialog.Region, out)
	in := m.f.Box(out, m.th.BorderFocus, m.th.Glyph.BorderDialog, d.pane.Title(&m.data), m.th.TitleFocus)
	pane.Draw(m.f, in.Inset(1, 0), d.pane, &m.data, true)
	m.f.BoxFoot(out, m.th.Faint, m.hintLine(d.pane.Hints(&m.data)))
}

// hintLine writes the keys that do something now in one line.
func (m *Model) hintLine(hints []pane.Hint) string {
	var b strings.Builder
	for _, h := range hints {
		if h.Disabled == "" {
			fmt.Fprintf(&b, "%s %s   ", h.Key, m.text(h.Text))
		}
	}
	return strings.TrimRight(b.String(), " ")
}
