package dialog

import (
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Help lists keys in groups. A slash starts a search that narrows the list.
type Help struct {
	NoClick
	Title  string
	Reopen func() // reopens the help in the current language

	entries []helpEntry
	query   string
	typing  bool // whether keys edit the query
	first   int  // index of the first visible row
	page    int  // number of visible rows
}

type helpEntry struct{ group, key, text string }

// Add appends a key to a group. The entries of a group must be added consecutively.
func (h *Help) Add(group, key, text string) {
	h.entries = append(h.entries, helpEntry{group, key, text})
}

// matches returns the entries that contain every word of the query. A query of one character names a key.
func (h *Help) matches() (found []helpEntry) {
	words := strings.Fields(strings.ToLower(h.query))
	for _, e := range h.entries {
		text, ok := strings.ToLower(e.group+" "+e.key+" "+e.text), true
		for _, word := range words {
			ok = ok && strings.Contains(text, word)
		}
		if len(h.query) == 1 {
			ok = strings.EqualFold(e.key, h.query) || strings.HasPrefix(e.key, h.query+" ")
		}
		if ok {
			found = append(found, e)
		}
	}
	return found
}

// Pauses implements Dialog.
func (h *Help) Pauses() bool { return true }

// Key implements Dialog.
func (h *Help) Key(st *Stack, key string) bool {
	if h.typing && h.edit(key) {
		h.first = 0
		return true
	}
	switch key {
	case "/":
		h.typing = true
	case "up", "k":
		h.first--
	case "down", "j":
		h.first++
	case "pgup":
		h.first -= h.page
	case "pgdown", "space":
		h.first += h.page
	case "home":
		h.first = 0
	case "end":
		h.first = 1 << 20 // Draw clamps it
	case "esc", "q", "enter", "?":
		st.Close()
	default:
		return false
	}
	return true
}

// edit applies a key to the query and reports whether it did.
func (h *Help) edit(key string) bool {
	switch runes := []rune(h.query); {
	case key == "enter":
		h.typing = false
	case key == "esc":
		h.typing, h.query = false, ""
	case key == "backspace", key == "ctrl+h":
		h.query = string(runes[:max(0, len(runes)-1)])
	case key == "space":
		h.query += " "
	case isText(key):
		h.query += key
	default:
		return false
	}
	return true
}

const (
	helpWidth    = 100
	helpKeyWidth = 12
)

// rows lays out the matching entries. A row with a group is a heading.
func (h *Help) rows(width int) (rows []helpEntry) {
	group := ""
	for _, e := range h.matches() {
		if e.group != group {
			if group = e.group; len(rows) > 0 {
				rows = append(rows, helpEntry{})
			}
			rows = append(rows, helpEntry{group: group})
		}
		for _, line := range frame.Wrap(e.text, width-helpKeyWidth) {
			rows, e.key = append(rows, helpEntry{key: e.key, text: line}), ""
		}
	}
	return rows
}

// Draw implements Dialog.
func (h *Help) Draw(s *Screen, r frame.Rect) {
	body, foot := s.Box(r, helpWidth, r.H, h.Title).Inset(1, 0).SplitBottom(1)
	rows := h.rows(body.W)
	h.page = max(body.H, 1)
	h.first = max(0, min(h.first, len(rows)-h.page))
	for i, row := range rows[h.first:min(len(rows), h.first+body.H)] {
		key, text := body.Row(i).SplitLeft(helpKeyWidth)
		s.TextIn(body.Row(i), frame.Left, s.Theme.Strong, row.group)
		s.TextIn(key.Inset(1, 0), frame.Left, s.Theme.Key, row.key)
		s.TextIn(text, frame.Left, s.Theme.Text, row.text)
	}
	if len(rows) == 0 {
		s.TextIn(body.Row(0), frame.Left, s.Theme.Warn, s.text("dialog.nothing-found"))
	}
	keys := s.text("dialog.help-keys")
	switch {
	case h.typing:
		keys = "/" + h.query + "_   " + s.text("dialog.search-done")
	case h.query != "":
		keys = "/" + h.query + "   " + keys
	}
	screentext.DrawKeys(s.Frame, foot, s.Theme.Faint, keys)
}

// ScreenText implements Dialog.
func (h *Help) ScreenText(_ *Stack, s *Screen) screentext.Page {
	p, group := screentext.Page{Title: h.Title, Choices: screentext.ParseKeys(s.text("dialog.text-close"))}, ""
	for _, e := range h.matches() {
		if e.group != group {
			group = e.group
			p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Strong, Text: group})
		}
		p.Lines = append(p.Lines, screentext.Line{Mark: e.key, Text: e.text})
	}
	return p
}
