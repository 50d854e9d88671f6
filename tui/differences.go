package tui

import (
	"slices"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// unlikeLine says by what the run may end otherwise than in etcd, with as many rules as w cells hold; mostly it is "".
// Of two runs it says what both have: their names say the rest.
func (m *Model) unlikeLine(w int) string {
	s := m.facing()
	if m.film.Playing() {
		s = m.film.Ghost()
	}
	u := explain.DeviationFromEtcd(s.View())
	if t := m.other.twin; t != nil {
		left, right := m.s.View().Config, t.Right().View().Config
		u.Off = slices.DeleteFunc(u.Off, func(rule string) bool { return left.On(rule) || right.On(rule) })
	}
	l := m.lang
	for most := len(u.Off); most > 1; most-- {
		if text := i18n.Deviation(l, u, most); frame.Width(text) <= w {
			return text
		}
	}
	return i18n.Deviation(l, u, 1)
}

// drawUnlike draws unlikeLine into the last rows of r, and returns the room above.
func (m *Model) drawUnlike(r frame.Rect) frame.Rect {
	text := m.unlikeLine(r.W - 4)
	if text == "" {
		return r
	}
	lines := frame.Wrap(text, r.W-4)
	rest, rows := r.SplitBottom(len(lines))
	for i, line := range lines {
		m.f.TextIn(rows.Row(i).Inset(1, 0), frame.Left, m.th.Banner, " "+line+" ")
	}
	return rest
}
