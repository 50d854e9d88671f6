package dialog

import (
	"slices"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Glossary is a dialog that lists the glossary's terms. It first shows a few that were on screen when it opened, and
// the rest on request. Typing searches all terms.
type Words struct {
	here, rest []*glossary.Concept
	all        bool // whether rest is shown too
	Typed      string
	at         int // index of the selected term
	first      int // index of the first visible row
	page       int
}

// maxOnScreenTerms is the maximum number of terms that are listed initially.
const few = 6

// NewGlossary returns a Glossary that starts with the terms mentioned in text.
func WordsOf(l i18n.Lang, text string) *Words {
	g := &Words{here: glossary.Mentioned(l, text)}
	g.here, g.all = g.here[:min(len(g.here), few)], len(g.here) == 0
	g.rest = slices.DeleteFunc(glossary.Concepts(), func(c *glossary.Concept) bool { return slices.Contains(g.here, c) })
	return g
}

// Shown returns the listed terms: those that match the query or, if none does, the nearest one.
func (g *Words) Shown() []*glossary.Concept {
	if g.folded() {
		return g.here
	}
	if g.Typed == "" {
		return slices.Concat(g.here, g.rest)
	}
	found := glossary.Search(g.Typed)
	if near := glossary.Nearest(g.Typed); len(found) == 0 && near != nil {
		return []*glossary.Concept{near}
	}
	return found
}

// folded reports whether the remaining terms are collapsed into one row.
func (g *Words) folded() bool { return !g.all && g.Typed == "" }

// noMatchNotice returns the notice for a query without matches, or "" if there are matches.
func (g *Words) nothing(s *Screen) string {
	switch {
	case g.Typed == "" || len(glossary.Search(g.Typed)) > 0:
		return ""
	case glossary.Nearest(g.Typed) != nil:
		return s.word("dialog.word-near", "typed", g.Typed)
	}
	return s.word("dialog.no-such-word", "typed", g.Typed)
}

// Pauses implements Dialog.
func (g *Words) Stops() bool { return true }

// Key implements Dialog. It moves the selection or edits the query.
func (g *Words) Key(st *Stack, key string) bool {
	n := max(len(g.Shown()), 1)
	if g.folded() {
		n++
	}
	switch key {
	case "up", "shift+tab":
		g.at = (g.at + n - 1) % n
	case "down", "tab":
		g.at = (g.at + 1) % n
	case "pgup":
		g.at = max(g.at-g.page, 0)
	case "pgdown":
		g.at = min(g.at+g.page, n-1)
	case "home":
		g.at = 0
	case "end":
		g.at = n - 1
	case "enter":
		g.Click(st, regionConcept, g.at)
	case "esc":
		st.closeGlossary()
	default:
		g.edit(key)
	}
	return true
}

// closeGlossary closes the list and all entries opened from it.
func (st *Stack) closeGlossary() {
	for OfGlossary(st.Top()) {
		st.Close()
	}
}

// IsGlossary reports whether d is a *Glossary or a *GlossaryEntry.
func OfGlossary(d Dialog) bool {
	switch d.(type) {
	case *Words, *Meaning:
		return true
	}
	return false
}

// edit applies a key to the query.
func (g *Words) edit(key string) {
	before := g.Typed
	switch runes := []rune(g.Typed); {
	case key == "ctrl+u":
		g.Typed = ""
	case (key == "backspace" || key == "ctrl+h") && len(runes) > 0:
		g.Typed = string(runes[:len(runes)-1])
	case key == "space" && g.Typed != "":
		g.Typed += " "
	case isText(key) && len(runes) < longestSearch:
		g.Typed += key
	}
	if g.Typed != before {
		g.at, g.all = 0, true
	}
}

// maxQueryLen is the maximum length of the query in runes. No term is longer.
const longestSearch = 24

// Click implements Dialog. It opens the clicked term or expands the list.
func (g *Words) Click(st *Stack, region string, n int) {
	switch words := g.Shown(); {
	case region != regionConcept:
	case n < len(words):
		g.at = n
		st.Open(&Meaning{Concept: words[n]})
	case g.folded():
		g.at, g.all = n, true
	}
}

// glossaryRow is one row of the list: a heading, a term with the start of its definition, or a continuation line.
type glossaryRow struct {
	of          int // index of the term, or -1 for a heading
	name, means string
}

// rows lays out the list in width cells. It also returns the width of the name column.
func (g *Words) rows(s *Screen, width int) (rows []glossaryRow, names int) {
	l, words := s.Lang, g.Shown()
	for _, c := range words {
		names = max(names, frame.Width(c.In(l).Word))
	}
	titles := map[int]string{}
	if g.Typed == "" && len(g.here) > 0 {
		titles[0], titles[len(g.here)] = s.word("dialog.words-here"), s.word("dialog.words-others")
	}
	if none := g.nothing(s); none != "" {
		rows = append(rows, glossaryRow{of: -1, name: none})
	}
	for i, c := range words {
		if title := titles[i]; title != "" {
			rows = append(rows, glossaryRow{of: -1, name: title})
		}
		name := c.In(l).Word
		means := c.In(l).Definition
		if by := c.FoundBy(l, g.Typed); by != "" { // show which alias matched
			means = "(" + by + ") " + means
		}
		for _, line := range frame.Wrap(means, width-names-4) {
			rows = append(rows, glossaryRow{i, name, line})
			name = ""
		}
	}
	if g.folded() {
		rows = append(rows, glossaryRow{of: len(words), name: "...", means: g.others(s)})
	}
	return rows, names
}

func (g *Words) others(s *Screen) string { return s.word("dialog.words-all", "n", len(g.rest)) }

// glossaryWidth is the maximum width of the glossary dialogs, which fits a definition on one line.
const glossaryWidth = 90

// Draw implements Dialog. The list takes the full height unless it is folded.
func (g *Words) Draw(s *Screen, r frame.Rect) {
	high := r.H
	if g.folded() {
		rows, _ := g.rows(s, min(glossaryWidth, r.W)-4)
		high = len(rows) + 4 // plus the border, query and key hints
	}
	in := s.Box(r, glossaryWidth, high, s.word("dialog.words")).Inset(1, 0)
	search, in := in.SplitTop(1)
	in, foot := in.SplitBottom(1)
	hint, st := s.word("dialog.search-help"), s.Theme.Faint
	if g.Typed != "" {
		hint, st = g.Typed+"_", s.Theme.Strong
	}
	s.TextIn(search, frame.Left, st, s.word("dialog.search")+hint)
	rows, names := g.rows(s, in.W)
	g.page = max(in.H, 1)
	g.scroll(rows, in.H)
	for i := range min(in.H, len(rows)-g.first) {
		g.drawRow(s, in.Row(i), rows[g.first+i], names)
	}
	screentext.DrawKeys(s.Frame, foot, s.Theme.Key, s.word("dialog.words-keys"))
}

// ScreenText implements Dialog. The terms that were on screen come first, with their definitions.
func (g *Words) Says(st *Stack, s *Screen) screentext.Page {
	p := screentext.Page{Title: s.word("dialog.words"), Choices: screentext.Keys(s.word("dialog.text-close"))}
	opens := func(i int) func() { return func() { g.Click(st, regionConcept, i) } }
	for i, c := range g.Shown() {
		word := screentext.Choice{Text: c.In(s.Lang).Word, Do: opens(i)}
		if i < len(g.here) && g.Typed == "" {
			word.Main, word.Note = true, c.In(s.Lang).Definition
		}
		p.Choices = append(p.Choices, word)
	}
	if g.folded() {
		p.Choices = append(p.Choices, screentext.Choice{Text: g.others(s), Do: opens(len(g.here))})
	}
	return p
}

// scroll keeps all rows of the selected term visible, including the heading above the first term.
func (g *Words) scroll(rows []glossaryRow, h int) {
	from := slices.IndexFunc(rows, func(r glossaryRow) bool { return r.of == g.at })
	if from < 0 {
		g.first = 0
		return
	}
	to := from
	for to < len(rows) && rows[to].of == g.at {
		to++
	}
	if from == 1 {
		from = 0
	}
	g.first = max(0, min(max(g.first, to-h), from))
}

func (g *Words) drawRow(s *Screen, r frame.Rect, row glossaryRow, names int) {
	if row.of < 0 {
		s.TextIn(r, frame.Left, s.Theme.Faint, row.name)
		return
	}
	s.TextIn(frame.Rect{X: r.X + 2, Y: r.Y, W: names, H: 1}, frame.Left, s.Theme.Strong, row.name)
	s.Text(r.X+names+4, r.Y, s.Theme.Text, row.means)
	if row.of == g.at {
		s.Tint(r, s.Theme.Selected)
		if row.name != "" {
			s.Rune(r.X, r.Y, s.Theme.Key, s.Theme.Glyph.Prompt)
		}
	}
	s.RegionN(regionConcept, row.of, r)
}

// TermAt returns the glossary term displayed at the cell (x, y), or nil.
func (s *Screen) WordAt(x, y int) *glossary.Concept {
	if s.Cell(x, y).W == 0 { // right half of a wide character
		x--
	}
	before := s.PlainIn(frame.Rect{Y: y, W: x, H: 1})
	return glossary.MentionedAt(s.Lang, s.PlainIn(s.Bounds().Row(y)), len(before))
}
