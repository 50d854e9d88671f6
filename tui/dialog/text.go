package dialog

import (
	"cmp"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Text is a dialog that shows scrollable text.
type Text struct {
	NoClick
	Title   string
	Body    string
	Hints   string // key hints, if not the usual ones
	OnEnter func() // called after enter has closed the dialog; may be nil

	first int
	lines []string
	width int
	page  int
}

// Lines returns the number of lines in the text when it was last drawn.
func (t *Text) Lines() int { return len(t.lines) }

// Pauses implements Dialog.
func (t *Text) Pauses() bool { return true }

// Key implements Dialog. It scrolls or closes the dialog.
func (t *Text) Key(st *Stack, key string) bool {
	switch key {
	case "up", "k":
		t.first--
	case "down", "j":
		t.first++
	case "pgup":
		t.first -= t.page
	case "pgdown", "space":
		t.first += t.page
	case "home":
		t.first = 0
	case "end":
		t.first = len(t.lines)
	case "esc", "q", "enter", "?", "w":
		if st.Close(); key == "enter" && t.OnEnter != nil {
			t.OnEnter()
		}
	default:
		return false
	}
	t.first = max(0, min(t.first, len(t.lines)-t.page))
	return true
}

// Draw implements Dialog.
func (t *Text) Draw(s *Screen, r frame.Rect) {
	width := min(96, r.W)
	if t.lines == nil || t.width != width {
		t.lines, t.width = wrapColumns(t.Body, width-4), width
	}
	in := s.Box(r, width, min(len(t.lines)+3, r.H), t.Title).Inset(1, 0)
	body, foot := in.SplitBottom(1)
	t.page = max(body.H, 1)
	t.first = max(0, min(t.first, len(t.lines)-t.page))
	for i := range body.H {
		if t.first+i < len(t.lines) {
			s.TextIn(body.Row(i), frame.Left, s.Theme.Text, t.lines[t.first+i])
		}
	}
	more := s.text("dialog.text-close")
	if len(t.lines) > t.page {
		more = s.text("dialog.text-scroll")
	}
	screentext.DrawKeys(s.Frame, foot, s.Theme.Faint, cmp.Or(t.Hints, more))
}

// ScreenText implements Dialog.
func (t *Text) ScreenText(_ *Stack, s *Screen) screentext.Page {
	p := screentext.Page{Title: t.Title, Choices: screentext.ParseKeys(cmp.Or(t.Hints, s.text("dialog.text-close")))}
	for line := range strings.SplitSeq(t.Body, "\n") {
		if line != "" {
			p.Lines = append(p.Lines, screentext.Line{Text: line})
		}
	}
	return p
}

// wrapColumns wraps body to width. If a line has two columns separated by two or more spaces, its continuation lines
// are indented to the second column.
func wrapColumns(body string, width int) []string {
	var lines []string
	for line := range strings.SplitSeq(frame.SafeLines(body), "\n") {
		at := secondColumn(line)
		column := frame.Width(line[:at])
		if frame.Width(line) <= width || at == 0 || column > width/2 {
			lines = append(lines, frame.Wrap(line, width)...)
			continue
		}
		before := line[:at]
		for _, rest := range frame.Wrap(line[at:], width-column) {
			lines = append(lines, before+rest)
			before = strings.Repeat(" ", column)
		}
	}
	return lines
}

// secondColumn returns the byte offset of the second column of line, or 0 if there is none.
func secondColumn(line string) int {
	start := len(line) - len(strings.TrimLeft(line, " "))
	gap := strings.Index(line[start:], "  ")
	if gap < 0 {
		return 0
	}
	rest := line[start+gap:]
	return len(line) - len(strings.TrimLeft(rest, " "))
}
