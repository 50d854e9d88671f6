package dialog

import (
	"fmt"

	"etcdscope/cluster/fault"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// The size of the fault menu. It is the same for all tabs, so that they do not move under the mouse.
const (
	faultMenuWidth  = 78
	faultMenuHeight = 18
)

// Draw implements Dialog.
func (m *FaultMenu) Draw(s *Screen, r frame.Rect) {
	m.clicks = m.clicks[:0]
	in := s.Box(r, faultMenuWidth, faultMenuHeight, s.text("fault-menu.title")).Inset(1, 0)
	tabs := picker{current: int(m.Tab), choose: func(i int) { m.showTab(FaultTab(i)) }}
	for t := range numFaultTabs {
		tabs.options = append(tabs.options, m.tabName(s.Lang, t))
	}
	in = m.drawPicker(s, in, &tabs, false)
	s.HLine(in.X, in.Y, in.W, s.Theme.Colors.Line, '─')
	_, in = in.SplitTop(1)
	pickers := m.pickers(s.Lang)
	for i := range pickers {
		in = m.drawPicker(s, in, &pickers[i], (i == 1) == m.pickingPeer)
	}
	if text := m.note(s.Lang); text != "" {
		_, in = in.SplitTop(s.TextWrap(in, s.Theme.Colors.Dim, text))
	}
	if len(pickers) > 0 && in.H > 10 {
		_, in = in.SplitTop(1)
	}
	in, foot := in.SplitBottom(1)
	m.drawEntries(s, in)
	screentext.DrawKeyHints(s.Frame, frame.Rect{X: foot.X - 1, Y: foot.Y, W: foot.W + 2, H: 1}, s.Theme,
		screentext.FitKeyHints(m.hints(s), foot.W+2, "↑↓", "esc", "+", "e", "1-9"))
}

// note explains an empty tab or describes the chosen message.
func (m *FaultMenu) note(l i18n.Lang) string {
	if f := m.message(); f != nil && m.Tab == FaultTab(fault.Message) {
		return fmt.Sprintf("%s → %s", i18n.Message(l, f.Message), i18n.Member(f.To))
	}
	return m.emptyReason()[l]
}

// hints returns the keys that apply to the current tab.
func (m *FaultMenu) hints(s *Screen) []screentext.KeyHint {
	all := []screentext.KeyHint{{Key: "right", Label: "←→", Text: s.text("fault-menu.key-tab")}}
	add := func(key, label, text string) {
		all = append(all, screentext.KeyHint{Key: key, Label: label, Text: text})
	}
	if len(m.pickers(s.Lang)) > 0 {
		add("", "1-9", s.text("fault-menu.key-pick"))
	}
	if entries := m.entries(s.Lang); len(entries) > 0 {
		if len(entries[min(m.selected, len(entries)-1)].lines) > 1 {
			add("+", "+", s.text("fault-menu.key-value"))
		}
		add("e", "e", s.text("fault-menu.key-edit"))
		if m.Tab == ActiveTab {
			add("enter", "enter", s.text("fault-menu.key-remove"))
		} else {
			add("enter", "enter", s.text("fault-menu.key-run"))
		}
	}
	add("esc", "esc", s.text("fault-menu.key-close"))
	return all
}

// onClick makes r run do.
func (m *FaultMenu) onClick(s *Screen, r frame.Rect, do func(*Stack)) {
	s.RegionN(regionChoice, len(m.clicks), r)
	m.clicks = append(m.clicks, do)
}

// drawPicker draws p in as many rows of r as it needs and returns the rest. The focused picker receives the digits.
func (m *FaultMenu) drawPicker(s *Screen, r frame.Rect, p *picker, focused bool) frame.Rect {
	const labelWidth = 10
	c, left := &s.Theme.Colors, r.X
	if p.label != "" {
		s.Text(r.X+2, r.Y, c.Dim, p.label)
		left += labelWidth
	}
	if focused {
		s.Rune(r.X, r.Y, s.Theme.Key, '▸')
	}
	x := left
	for i, option := range p.options {
		if x+frame.Width(option)+2 > r.Right() && r.H > 1 {
			_, r = r.SplitTop(1)
			x = left
		}
		st := c.Text
		if i == p.current {
			st = c.Motion.Solid
		}
		end := s.Text(x, r.Y, st, " "+option+" ")
		m.onClick(s, frame.Rect{X: x, Y: r.Y, W: end - x, H: 1}, func(*Stack) { p.choose(i) })
		x = end
	}
	_, r = r.SplitTop(1)
	return r
}

// drawEntries draws a row for each entry. In a narrow window, only the selected entry's command is shown, below them.
func (m *FaultMenu) drawEntries(s *Screen, r frame.Rect) {
	all, names := m.entries(s.Lang), 0
	if len(all) == 0 {
		return
	}
	for i := range all {
		names = max(names, frame.Width(all[i].name))
	}
	m.selected = min(m.selected, len(all)-1)
	narrow := r.W < 60
	if narrow {
		var below frame.Rect
		r, below = r.SplitBottom(1)
		s.TextIn(below, frame.Left, s.Theme.Hint, ":"+m.line(&all[m.selected]))
	}
	m.first = max(min(m.first, m.selected), m.selected-r.H+1, 0)
	for i := m.first; i < min(len(all), m.first+r.H); i++ {
		row, e := r.Row(i-m.first), &all[i]
		_, text := row.SplitLeft(2)
		text.W -= 4
		if !narrow {
			var command frame.Rect
			text, command = text.SplitLeft(min(names, r.W/2) + 2)
			s.TextIn(command, frame.Left, s.Theme.Hint, ":"+m.line(e))
		}
		s.TextIn(text, frame.Left, s.Theme.Text, e.name)
		m.onClick(s, row, func(st *Stack) { m.choose(st, e, m.line(e)) })
		_, end := row.SplitLeft(row.W - 3)
		if hidden := len(all) - 1 - i; row.Y == r.Bottom()-1 && hidden > 0 {
			s.TextIn(end, frame.Right, s.Theme.Colors.Dim, fmt.Sprint("↓", hidden))
			m.onClick(s, end, func(*Stack) { m.selected = i + 1 })
		} else if len(e.lines) > 1 {
			s.Text(end.X, end.Y, s.Theme.Key, "[+]")
			m.onClick(s, end, func(*Stack) { m.selected = i; m.cycle(e, 1) })
		}
		if i == m.selected {
			s.Tint(row, s.Theme.Selected)
			s.Rune(row.X, row.Y, s.Theme.Key, s.Theme.Glyph.Prompt)
		}
	}
}

// ScreenText implements Dialog. Each value of an entry is a choice of its own.
func (m *FaultMenu) ScreenText(st *Stack, s *Screen) screentext.Page {
	p := screentext.Page{Title: s.text("fault-menu.title") + ": " + m.tabName(s.Lang, m.Tab), Text: m.note(s.Lang)}
	for t := range numFaultTabs {
		p.Choices = append(p.Choices, screentext.Choice{
			Text: m.tabName(s.Lang, t), Group: s.text("fault-menu.title"), Current: t == m.Tab, Do: func() { m.showTab(t) },
		})
	}
	for _, pick := range m.pickers(s.Lang) {
		for i, option := range pick.options {
			p.Choices = append(p.Choices, screentext.Choice{
				Text: pick.label + " " + option, Group: pick.label, Current: i == pick.current, Do: func() { pick.choose(i) },
			})
		}
	}
	for _, e := range m.entries(s.Lang) {
		for i, line := range e.lines {
			c := screentext.Choice{Text: e.name, Note: line, Primary: true, Do: func() { m.choose(st, &e, line) }}
			if i > 0 {
				c.Text, c.Note, c.Primary = line, "", false
			}
			p.Choices = append(p.Choices, c)
		}
	}
	p.Choices = append(p.Choices, screentext.ParseKeys(s.text("dialog.text-close"))...)
	return p
}
