package dialog

import (
	"fmt"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// search filters a list by the query typed after a slash.
type search struct {
	all    []Choice // unfiltered choices; nil if the list is not searchable
	Find   string
	typing bool
}

// EnableSearch makes / start a search, and applies the initial query.
func (l *List) Searchable(find string) {
	l.all, l.Find = l.Choices, find
	l.narrow()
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
		case key == "esc" && l.Find != "":
			l.Find = ""
			l.narrow()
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
		l.typing, l.Find = false, ""
	case "backspace", "ctrl+h":
		if runes := []rune(l.Find); len(runes) > 0 {
			l.Find = string(runes[:len(runes)-1])
		}
	case "ctrl+u":
		l.Find = ""
	case "space":
		l.Find += " "
	default:
		if !isText(key) {
			return false
		}
		l.Find += key
	}
	l.narrow()
	return true
}

// filter shows the choices that contain every word of the query.
func (l *List) narrow() {
	l.Choices = nil
	for _, c := range l.all {
		text, holds := strings.ToLower(c.Name+" "+c.Note), true
		for _, word := range strings.Fields(strings.ToLower(l.Find)) {
			holds = holds && strings.Contains(text, word)
		}
		if holds {
			l.Choices = append(l.Choices, c)
		}
	}
	l.At = max(0, min(l.At, len(l.Choices)-1))
}

// Current returns the name of the selected choice, or "".
func (l *List) Current() string {
	if l.At < len(l.Choices) {
		return l.Choices[l.At].Name
	}
	return ""
}

// drawSearch draws the query or the key hints below the choices.
func (l *List) drawSearch(s *Screen, r frame.Rect) {
	keys := s.word("dialog.list-open")
	switch {
	case l.all == nil:
	case l.typing, l.Find != "":
		keys = fmt.Sprintf("/%s   %d/%d   ", l.Find, len(l.Choices), len(l.all))
		if l.typing {
			keys += s.word("dialog.search-done")
		} else {
			keys += s.word("dialog.search-switch")
		}
	default:
		keys = s.word("dialog.list-switch")
	}
	screentext.DrawKeys(s.Frame, r, s.Theme.Faint, keys)
}

// moreRows is the number of rows for the full note of the selected choice.
const moreRows = 2

// drawMore draws the note of the selected choice, which may be truncated in its row.
func (l *List) drawMore(s *Screen, r frame.Rect) {
	if l.At >= len(l.Choices) {
		s.TextIn(r.Row(0), frame.Left, s.Theme.Warn, s.word("dialog.nothing-found"))
		return
	}
	for i, line := range frame.Wrap(l.Choices[l.At].Note, r.W) {
		if i < r.H {
			s.TextIn(r.Row(i), frame.Left, s.Theme.Text, line)
		}
	}
}
