package dialog

import (
	"cmp"
	"fmt"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// search filters a list by the query typed after a slash.
type search struct {
	all    []Choice // unfiltered choices; nil if the list is not searchable
	Query  string
	typing bool
}

// EnableSearch makes / start a search, and applies the initial query.
func (l *List) EnableSearch(query string) {
	l.all, l.Query = l.Choices, query
	l.filter()
}

// searchKey handles a key for the search and reports whether it consumed it.
func (l *List) searchKey(key string) bool {
	if l.all == nil {
		return false
	}
	if !l.typing {
		switch {
		case key == "/":
			l.typing = true
		case key == "esc" && l.Query != "":
			l.Query = ""
			l.filter()
		default:
			return false
		}
		return true
	}
	switch key {
	case "enter":
		l.typing = false
		return true
	case "esc":
		l.typing, l.Query = false, ""
	case "backspace", "ctrl+h":
		if runes := []rune(l.Query); len(runes) > 0 {
			l.Query = string(runes[:len(runes)-1])
		}
	case "ctrl+u":
		l.Query = ""
	case "space":
		l.Query += " "
	default:
		if !isText(key) {
			return false
		}
		l.Query += key
	}
	l.filter()
	return true
}

// filter shows the choices that contain every word of the query.
func (l *List) filter() {
	l.Choices = nil
	for _, c := range l.all {
		text, holds := strings.ToLower(c.Name+" "+c.Note), true
		for _, word := range strings.Fields(strings.ToLower(l.Query)) {
			holds = holds && strings.Contains(text, word)
		}
		if holds {
			l.Choices = append(l.Choices, c)
		}
	}
	l.Selected = max(0, min(l.Selected, len(l.Choices)-1))
}

// Current returns the name of the selected choice, or "".
func (l *List) Current() string {
	if l.Selected < len(l.Choices) {
		return l.Choices[l.Selected].Name
	}
	return ""
}

// drawSearch draws the query or the key hints below the choices.
func (l *List) drawSearch(s *Screen, r frame.Rect) {
	keys := cmp.Or(l.Hints, s.text("dialog.list-open"))
	if l.typing {
		keys = s.text("dialog.search-done")
	}
	if l.typing || l.Query != "" {
		keys = fmt.Sprintf("/%s   %d/%d   %s", l.Query, len(l.Choices), len(l.all), keys)
	}
	screentext.DrawKeys(s.Frame, r, s.Theme.Faint, keys)
}

// moreRows is the number of rows for the full note of the selected choice.
const moreRows = 3

// drawMore draws the note of the selected choice, which may be truncated in its row.
func (l *List) drawMore(s *Screen, r frame.Rect) {
	if l.Selected >= len(l.Choices) {
		s.TextIn(r.Row(0), frame.Left, s.Theme.Warn, s.text("dialog.nothing-found"))
		return
	}
	for i, line := range frame.Wrap(l.Choices[l.Selected].Note, r.W) {
		if i < r.H {
			s.TextIn(r.Row(i), frame.Left, s.Theme.Text, line)
		}
	}
}
