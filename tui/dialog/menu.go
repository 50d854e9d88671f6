package dialog

import "etcdscope/tui/frame"

// DrawMenu draws the list as a full-column menu in r, with each note below its choice. If space is short, it omits the
// notes of the last choices.
func (l *List) DrawMenu(s *Screen, r frame.Rect) {
	notes, rows := make([][]string, len(l.Choices)), len(l.Choices)
	for i := range l.Choices {
		if l.Choices[i].Note != "" {
			notes[i] = frame.Wrap(l.Choices[i].Note, r.W-3)
			rows += len(notes[i])
		}
	}
	for i := len(notes) - 1; i >= 0 && rows > r.H; i-- {
		rows -= len(notes[i])
		notes[i] = nil
	}
	air := 0
	if rows+len(l.Choices) <= r.H {
		air = 1
	}
	y := r.Y
	for i := range l.Choices {
		row := frame.Rect{X: r.X, Y: y, W: r.W, H: 1 + len(notes[i])}
		l.drawMenuChoice(s, i, row, notes[i])
		y += row.H + air
	}
}

// drawMenuChoice draws one choice with its note.
func (l *List) drawMenuChoice(s *Screen, i int, r frame.Rect, note []string) {
	name, key := s.Theme.Text, s.Theme.Key
	if i == l.Selected {
		name, key = s.Theme.Strong.With(frame.Reverse), s.Theme.Key.With(frame.Reverse)
	}
	if i < 9 { // only the first nine have a digit key
		s.Rune(r.X, r.Y, key, rune('1'+i))
	}
	c := &l.Choices[i]
	s.TextIn(frame.Rect{X: r.X + 2, Y: r.Y, W: r.W - 2, H: 1}, frame.Left, name, " "+c.Mark+c.Name+" ")
	for k, line := range note {
		s.TextIn(frame.Rect{X: r.X + 3, Y: r.Y + 1 + k, W: r.W - 3, H: 1}, frame.Left, s.Theme.Faint, line)
	}
	s.RegionN(regionChoice, i, r)
}
