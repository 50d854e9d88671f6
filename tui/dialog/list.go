package dialog

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Choice is one item of a List.
type Choice struct {
	Name, Note string
	Mark       string // prefix of the name, such as a check mark
	Do         func()
	Play       func() // the action of the p key, after the list has closed; may be nil
}

// List is a dialog for choosing one of several items.
type List struct {
	search
	Title    string
	Intro    []string // paragraphs shown above the choices
	Hints    string   // key hints below the choices, if not the usual ones
	Choices  []Choice
	Selected int
	first    int    // index of the first visible choice
	Live     bool   // whether the simulation keeps running
	StayOpen bool   // whether the list stays open after esc or a choice
	Reopen   func() // reopens the list in the current language
	OpenFull func() // opens the full list that this one abridges, for searching
}

// Pauses implements Dialog.
func (l *List) Pauses() bool { return !l.Live }

// Key implements Dialog. It moves the selection, searches or chooses.
func (l *List) Key(st *Stack, key string) bool {
	if l.searchKey(key) {
		return true
	}
	n := max(len(l.Choices), 1)
	l.Selected = max(l.Selected, 0) // a list may open without a selection
	switch key {
	case "up", "k", "shift+tab":
		l.Selected = (l.Selected + n - 1) % n
	case "down", "j", "tab":
		l.Selected = (l.Selected + 1) % n
	case "home":
		l.Selected = 0
	case "end":
		l.Selected = n - 1
	case "pgdown":
		l.Selected = min(l.Selected+10, n-1)
	case "pgup":
		l.Selected = max(l.Selected-10, 0)
	case "enter", "space":
		l.choose(st)
	case "p":
		if l.Selected >= len(l.Choices) || l.Choices[l.Selected].Play == nil {
			return false
		}
		st.Close()
		l.Choices[l.Selected].Play()
	case "/":
		if l.OpenFull != nil {
			st.Close()
			l.OpenFull()
			return st.Top().Key(st, key)
		}
	case "esc":
		if !l.StayOpen {
			st.Close()
		}
	default:
		if len(key) != 1 || key[0] < '1' || key[0] > '9' || int(key[0]-'1') >= len(l.Choices) {
			return false
		}
		l.Selected = int(key[0] - '1')
		l.choose(st)
	}
	return true
}

// choose runs the selected choice and closes the list, unless the choice opened another dialog on top of it.
func (l *List) choose(st *Stack) {
	if l.Selected >= len(l.Choices) {
		return
	}
	l.Choices[l.Selected].Do()
	if st.Top() == Dialog(l) && !l.StayOpen {
		st.Close()
	}
}

// Click implements Dialog. It runs the clicked choice.
func (l *List) Click(st *Stack, region string, n int) {
	if region == regionChoice && n < len(l.Choices) {
		l.Selected = n
		l.choose(st)
	}
}

// ScreenText implements Dialog.
func (l *List) ScreenText(st *Stack, s *Screen) screentext.Page {
	p := screentext.Page{Title: l.Title}
	for _, text := range l.Intro {
		p.Lines = append(p.Lines, screentext.Line{Text: text})
	}
	for i, c := range l.Choices {
		p.Choices = append(p.Choices, screentext.Choice{
			Text: c.Mark + c.Name, Note: c.Note, Primary: true, Do: func() { l.Click(st, regionChoice, i) },
		})
	}
	if !l.StayOpen {
		p.Choices = append(p.Choices, screentext.ParseKeys(s.text("dialog.text-close"))...)
	}
	return p
}

// Draw implements Dialog.
func (l *List) Draw(s *Screen, r frame.Rect) {
	width := max(frame.Width(l.Title)+6, frame.Width(l.Hints)+4)
	var above []string
	for _, p := range l.Intro {
		above = append(above, frame.Wrap(p, min(56, r.W-6))...)
	}
	for _, line := range above {
		width = max(width, frame.Width(line)+4)
	}
	names := 0
	every, more := l.Choices, 0
	if l.all != nil {
		every, more = l.all, moreRows
	}
	for _, c := range every {
		names = max(names, frame.Width(c.Mark+c.Name))
	}
	for _, c := range every {
		width = max(width, 4+4+names+2+frame.Width(c.Note))
	}
	in := s.Box(r, width, len(above)+len(every)+3+more, l.Title).Inset(1, 0)
	for i, line := range above {
		s.TextIn(in.Row(i), frame.Left, s.Theme.Text, line)
	}
	_, rows := in.SplitTop(len(above))
	rows, foot := rows.SplitBottom(1)
	if more > 0 {
		var whole frame.Rect
		rows, whole = rows.SplitBottom(more)
		l.drawMore(s, whole)
	}
	l.drawChoices(s, rows, names)
	l.drawSearch(s, foot)
}

func (l *List) drawChoices(s *Screen, rows frame.Rect, names int) {
	l.first = max(min(l.first, l.Selected), l.Selected-rows.H+1, 0)
	for i := l.first; i < len(l.Choices) && i-l.first < rows.H; i++ {
		row := rows.Row(i - l.first)
		c := &l.Choices[i]
		if i < 9 {
			s.Rune(row.X, row.Y, s.Theme.Key, rune('1'+i))
		}
		x := s.TextIn(frame.Rect{X: row.X + 3, Y: row.Y, W: row.W - 3, H: 1}, frame.Left, s.Theme.Text, c.Mark+c.Name)
		if note := row.X + 3 + names + 2; x <= note {
			s.TextIn(frame.Rect{X: note, Y: row.Y, W: row.Right() - note, H: 1}, frame.Left, s.Theme.Faint, c.Note)
		}
		if i == l.Selected {
			s.Tint(row, s.Theme.Selected)
			s.Rune(row.X+1, row.Y, s.Theme.Key, s.Theme.Glyph.Prompt)
		}
		s.RegionN(regionChoice, i, row)
	}
}
