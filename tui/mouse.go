package tui

import (
	"fmt"

	"etcdscope/raft"
	"etcdscope/tui/pane"
	"etcdscope/tui/screentext"
)

// Click selects what the mouse points at.
func (m *Model) Click(x, y int) {
	hit, _ := m.f.HitAt(x, y)
	if key := screentext.PressedAt(hit.ID); key != "" {
		m.Key(key)
		return
	}
	if m.guideTakes(MouseKey) {
		return
	}
	if m.tooSmall() {
		return
	}
	m.dirty = true
	if m.clickWord(x, y, hit.ID) {
		return
	}
	if d := m.top(); d != nil {
		d.Click(&m.dialogs, hit.ID, hit.N)
		return
	}
	switch hit.ID {
	case pane.RegionMember:
		m.choose(raft.ID(hit.N))
		m.tellChosen()
	case pane.RegionMessage:
		m.message = uint64(hit.N)
	case pane.RegionEvent:
		m.command(m.asLeft(fmt.Sprintf("goto @%d", hit.N)))
	case pane.RegionBranch:
		if branches := m.s.Branches(); hit.N < len(branches) {
			m.command("branch " + branches[hit.N].Name)
		}
	default:
		m.screen.FocusOn(m.screen.PaneNamed(hit.ID))
	}
}

// wheelLines is how many rows one notch of the wheel scrolls.
const wheelLines = 3

// wheel scrolls the focused pane or dialog.
func (m *Model) wheel(up bool) {
	if m.guideTakes(MouseKey) {
		return
	}
	key := "down"
	if up {
		key = "up"
	}
	for range wheelLines {
		switch d := m.top(); {
		case m.tooSmall() || m.prompt.Open:
		case d != nil:
			d.Key(&m.dialogs, key)
		default:
			m.screen.Focused().Key(key, m.paneInput())
		}
	}
	m.dirty = true
}
