package tui

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
)

func (m *Model) tooSmall() bool { return m.w < layout.LeastW || m.h < layout.LeastH }

func (m *Model) onStage() bool { return m.screen.OnStage() }

// room is what the places of the panes depend on now.
func (m *Model) room() layout.Room {
	s := m.facing()
	return layout.Room{
		W: m.w, H: m.h, Members: len(s.View().Members), Branches: len(s.Branches()),
		Lesson: m.lesson != nil, Wordless: m.wordless,
	}
}

// body is the screen without the status bar, the banner and the caption below it, and the two lines at the bottom.
func (m *Model) body() frame.Rect {
	_, body := m.f.Bounds().SplitTop(1 + len(m.bannerLines()) + m.captionRows())
	if !m.wordless {
		body, _ = body.SplitBottom(2)
	}
	return body
}

// showPane puts a pane into the free place, or over all others where the layout has no such place.
func (m *Model) showPane(p int) {
	m.screen.SetFree(p)
	if m.screen.Place(m.room(), m.body()); !m.screen.Shows(p) {
		m.screen.Zoom(p)
	}
}
