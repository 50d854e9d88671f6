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
type Glossary struct {
	here, rest []*glossary.Concept
	all        bool // whether the terms that were not on screen are listed too
	Query      string
	at         int // index of the selected term
	first      int // index of the first visible row
	page       int
}

// maxOnScreenTerms is the maximum number of terms that are listed initially.
const maxOnScreenTerms = 6

// NewGlossary returns a Glossary that starts with the terms mentioned in text.
func NewGlossary(l i18n.Lang, text string) *Glossary {
	g := &Glossary{here: glossary.Mentioned(l, text)}
	g.here, g.all = g.here[:min(len(g.here), maxOnScreenTerms)], len(g.here) == 0
	g.rest = slices.DeleteFunc(glossary.Concepts(), func(c *glossary.Concept) bool { return slices.Contains(g.here, c) })
	return g
}

// Shown returns the listed terms: those that match the query or, if none does, the nearest one.
func (g *Glossary) Shown() []*glossary.Concept {
	if g.folded() {
		return g.here
	}
	if g.Query == "" {
		return slices.Concat(g.here, g.rest)
	}
	found := glossary.Search(g.Query)
	if near := glossary.Nearest(g.Query); len(found) == 0 && near != nil {
		return []*glossary.Concept{near}
	}
	return found
}

// folded reports whether the remaining terms are collapsed into one row.
func (g *Glossary) folded() bool { return !g.all && g.Query == "" }

// noMatchNotice returns the notice for a query without matches, or "" if there are matches.
func (g *Glossary) noMatchNotice(s *Screen) string {
	switch {
	case g.Query == "" || len(glossary.Search(g.Query)) > 0:
		return ""
	case glossary.Nearest(g.Query) != nil:
		return s.text("dialog.word-near", "typed", g.Query)
	}
	return s.text("dialog.no-such-word", "typed", g.Query)
}

// Pauses implements Dialog.
func (g *Glossary) Pauses() bool { return true }

// Key implements Dialog. It moves the selection or edits the query.
func (g *Glossary) Key(st *Stack, key string) bool {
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
	for IsGlossary(st.Top()) {
		st.Close()
	}
}

// IsGlossary reports whether d is a *Glossary or a *GlossaryEntry.
func IsGlossary(d Dialog) bool {
	switch d.(type) {
	case *Glossary, *GlossaryEntry:
		return true
	}
	return false
}

// edit applies a key to the query.
func (g *Glossary) edit(key string) {
	before := g.Query
	switch runes := []rune(g.Query); {
	case key == "ctrl+u":
		g.Query = ""
	case (key == "backspace" || key == "ctrl+h") && len(runes) > 0:
		g.Query = string(runes[:len(runes)-1])
	case key == "space" && g.Query != "":
		g.Query += " "
	case isText(key) && len(runes) < maxQueryLen:
		g.Query += key
	}
	if g.Query != before {
		g.at, g.all = 0, true
	}
}

// maxQueryLen is the maximum length of the query in runes. No term is longer.
const maxQueryLen = 24

// Click implements Dialog. It opens the clicked term or expands the list.
func (g *Glossary) Click(st *Stack, region string, n int) {
	switch words := g.Shown(); {
	case region != regionConcept:
	case n < len(words):
		g.at = n
		st.Open(&GlossaryEntry{Concept: words[n]})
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
func (g *Glossary) rows(s *Screen, width int) (rows []glossaryRow, names int) {
	l, words := s.Lang, g.Shown()
	for _, c := range words {
		names = max(names, frame.Width(c.In(l).Word))
	}
	titles := map[int]string{}
	if g.Query == "" && len(g.here) > 0 {
		titles[0], titles[len(g.here)] = s.text("dialog.words-here"), s.text("dialog.words-others")
	}
	if none := g.noMatchNotice(s); none != "" {
		rows = append(rows, glossaryRow{of: -1, name: none})
	}
	for i, c := range words {
		if title := titles[i]; title != "" {
			rows = append(rows, glossaryRow{of: -1, name: title})
		}
		name := c.In(l).Word
		means := c.In(l).Definition
		if by := c.MatchedName(l, g.Query); by != "" { // show which alias matched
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

func (g *Glossary) others(s *Screen) string { return s.text("dialog.words-all", "n", len(g.rest)) }

// glossaryWidth is the maximum width of the glossary dialogs, which fits a definition on one line.
const glossaryWidth = 90

// Draw implements Dialog. The list takes the full height unless it is folded.
func (g *Glossary) Draw(s *Screen, r frame.Rect) {
	high := r.H
	if g.folded() {
		rows, _ := g.rows(s, min(glossaryWidth, r.W)-4)
		high = len(rows) + 4 // plus the border, query and key hints
	}
	in := s.Box(r, glossaryWidth, high, s.text("dialog.words")).Inset(1, 0)
	search, in := in.SplitTop(1)
	in, foot := in.SplitBottom(1)
	hint, st := s.text("dialog.search-help"), s.Theme.Faint
	if g.Query != "" {
		hint, st = g.Query+"_", s.Theme.Strong
	}
	s.TextIn(search, frame.Left, st, s.text("dialog.search")+hint)
	rows, names := g.rows(s, in.W)
	g.page = max(in.H, 1)
	g.scroll(rows, in.H)
	for i := range min(in.H, len(rows)-g.first) {
		g.drawRow(s, in.Row(i), rows[g.first+i], names)
	}
	screentext.DrawKeys(s.Frame, foot, s.Theme.Key, s.text("dialog.words-keys"))
}

// ScreenText implements Dialog. The terms that were on screen come first, with their definitions.
func (g *Glossary) ScreenText(st *Stack, s *Screen) screentext.Page {
	p := screentext.Page{Title: s.text("dialog.words"), Choices: screentext.ParseKeys(s.text("dialog.text-close"))}
	opens := func(i int) func() { return func() { g.Click(st, regionConcept, i) } }
	for i, c := range g.Shown() {
		word := screentext.Choice{Text: c.In(s.Lang).Word, Do: opens(i)}
		if i < len(g.here) && g.Query == "" {
			word.Primary, word.Note = true, c.In(s.Lang).Definition
		}
		p.Choices = append(p.Choices, word)
	}
	if g.folded() {
		p.Choices = append(p.Choices, screentext.Choice{Text: g.others(s), Do: opens(len(g.here))})
	}
	return p
}

// scroll keeps all rows of the selected term visible, including the heading above the first term.
func (g *Glossary) scroll(rows []glossaryRow, h int) {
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

func (g *Glossary) drawRow(s *Screen, r frame.Rect, row glossaryRow, names int) {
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
func (s *Screen) TermAt(x, y int) *glossary.Concept {
	if s.Cell(x, y).W == 0 { // right half of a wide character
		x--
	}
	before := s.PlainText(frame.Rect{Y: y, W: x, H: 1})
	return glossary.MentionedAt(s.Lang, s.PlainText(s.Bounds().Row(y)), len(before))
}
