package dialog

import (
	"strconv"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Meaning explains one word, and leads on to those beside it. g goes back to where it was opened, esc closes all.
type Meaning struct{ Concept *glossary.Concept }

// Stops says that time stands still.
func (d *Meaning) Stops() bool { return true }

// Key goes on to another word, or back.
func (d *Meaning) Key(st *Stack, key string) bool {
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

// Click goes on to a word beside this one.
func (d *Meaning) Click(st *Stack, region string, n int) {
	if see := d.Concept.Related(); region == regionConcept && n >= 0 && n < len(see) {
		st.Open(&Meaning{Concept: see[n]})
	}
}

// Draw draws the word with an example and those beside it.
func (d *Meaning) Draw(s *Screen, r frame.Rect) {
	l := s.Lang
	e, title := d.Concept.In(l), d.Concept.In(l).Word
	if s.Lang == i18n.Chinese && title != d.Concept.In(i18n.English).Word { // the word that books and documents use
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
		if p.text == "" && len(lines) > body.H { // where room is short, air goes first
			continue
		}
		s.TextIn(frame.Rect{X: body.X, Y: y, W: body.W, H: 1}, frame.Left, p.st, p.text)
		y++
	}
	d.drawRelated(s, see)
	screentext.DrawKeys(s.Frame, foot, s.Theme.Key, s.word("dialog.meaning-keys"))
}

// Says is the word with what it means.
func (d *Meaning) Says(st *Stack, s *Screen) screentext.Page {
	e := d.Concept.In(s.Lang)
	p := screentext.Page{Title: e.Word, Text: e.Definition}
	p.Lines = append(p.Lines, screentext.Line{Text: e.Example})
	for i, c := range d.Concept.Related() {
		opens := func() { d.Click(st, regionConcept, i) }
		p.Choices = append(p.Choices, screentext.Choice{Text: c.In(s.Lang).Word, Do: opens})
	}
	p.Choices = append(p.Choices, screentext.Keys(s.word("dialog.meaning-keys"))...)
	return p
}

// drawRelated offers the words to go on to, each with its digit.
func (d *Meaning) drawRelated(s *Screen, r frame.Rect) {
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
