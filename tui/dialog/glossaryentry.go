package dialog

import (
	"strconv"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// GlossaryEntry is a dialog that defines one term and links to related terms. g goes back one page, and esc closes the
// whole glossary.
type GlossaryEntry struct{ Concept *glossary.Concept }

// Pauses implements Dialog.
func (d *GlossaryEntry) Pauses() bool { return true }

// Key implements Dialog. A digit opens a related term.
func (d *GlossaryEntry) Key(st *Stack, key string) bool {
	switch key {
	case "esc", "q":
		st.closeGlossary()
	case "g", "enter", "backspace":
		st.Close()
	case "L":
		return false
	default:
		if n, err := strconv.Atoi(key); err == nil {
			d.Click(st, regionConcept, n-1)
		}
	}
	return true
}

// Click implements Dialog. It opens a related term.
func (d *GlossaryEntry) Click(st *Stack, region string, n int) {
	if see := d.Concept.Related(); region == regionConcept && n >= 0 && n < len(see) {
		st.Open(&GlossaryEntry{Concept: see[n]})
	}
}

// Draw implements Dialog.
func (d *GlossaryEntry) Draw(s *Screen, r frame.Rect) {
	l := s.Lang
	e, title := d.Concept.In(l), d.Concept.In(l).Word
	// add the English term, which documentation uses
	if s.Lang == i18n.Chinese && title != d.Concept.In(i18n.English).Word {
		title += "  " + d.Concept.In(i18n.English).Word
	}
	width := min(glossaryWidth, r.W) - 4
	type line struct {
		st   frame.Style
		text string
	}
	var lines []line
	for _, p := range []line{
		{s.Theme.Strong, e.Definition}, {s.Theme.Text, e.Example},
	} {
		if p.text == "" {
			continue
		}
		for _, text := range frame.Wrap(p.text, width) {
			lines = append(lines, line{p.st, text})
		}
		lines = append(lines, line{})
	}
	in := s.Box(r, glossaryWidth, len(lines)+5, title).Inset(1, 0)
	body, foot := in.SplitBottom(1)
	body, see := body.SplitBottom(2)
	y := body.Y
	for _, p := range lines {
		if p.text == "" && len(lines) > body.H { // drop blank lines if space is short
			continue
		}
		s.TextIn(frame.Rect{X: body.X, Y: y, W: body.W, H: 1}, frame.Left, p.st, p.text)
		y++
	}
	d.drawRelated(s, see)
	screentext.DrawKeys(s.Frame, foot, s.Theme.Key, s.text("dialog.meaning-keys"))
}

// ScreenText implements Dialog.
func (d *GlossaryEntry) ScreenText(st *Stack, s *Screen) screentext.Page {
	e := d.Concept.In(s.Lang)
	p := screentext.Page{Title: e.Word, Text: e.Definition}
	p.Lines = append(p.Lines, screentext.Line{Text: e.Example})
	for i, c := range d.Concept.Related() {
		opens := func() { d.Click(st, regionConcept, i) }
		p.Choices = append(p.Choices, screentext.Choice{Text: c.In(s.Lang).Word, Do: opens})
	}
	p.Choices = append(p.Choices, screentext.ParseKeys(s.text("dialog.meaning-keys"))...)
	return p
}

// drawRelated draws the related terms with their digit keys.
func (d *GlossaryEntry) drawRelated(s *Screen, r frame.Rect) {
	x, y := r.X, r.Y
	for i, c := range d.Concept.Related() {
		digit, word := strconv.Itoa(i+1), c.In(s.Lang).Word
		width := len(digit) + 1 + frame.Width(word)
		if x+width > r.Right() {
			x, y = r.X, y+1
		}
		s.RegionN(regionConcept, i, frame.Rect{X: x, Y: y, W: width, H: 1})
		x = s.Text(x, y, s.Theme.Key, digit)
		x = s.Text(x+1, y, s.Theme.Text, word) + 3
	}
}
