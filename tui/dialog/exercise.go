package dialog

import (
	"etcdscope/lessons/exercise"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Exercise presents a drill on Figure 2 of the Raft paper.
type Exercise struct {
	Drill  *exercise.Drill
	Report func(error) // receives the result of generating an exercise
}

// Dimensions of the dialog in cells.
const (
	exerciseWidth, exerciseHeight = 80, 24
	exerciseLabel, exerciseColumn = 17, 4
)

// Pauses implements Dialog.
func (x *Exercise) Pauses() bool { return true }

// Key implements Dialog. A letter answers, and enter continues. Keys that would act on the cluster are consumed.
func (x *Exercise) Key(st *Stack, key string) bool {
	switch key {
	case "a", "b", "c", "d":
		x.Drill.Answer(int(key[0] - 'a'))
	case "enter", "space":
		x.Report(x.Drill.Next())
	case "esc":
		st.Close()
	case "L", "q", "ctrl+c":
		return false
	}
	return true
}

// Click implements Dialog. It chooses the clicked option.
func (x *Exercise) Click(_ *Stack, region string, n int) {
	if region == regionChoice {
		x.Drill.Answer(n)
	}
}

// ScreenText implements Dialog.
func (x *Exercise) ScreenText(_ *Stack, s *Screen) screentext.Page {
	page := x.Drill.Page(s.Lang)
	p := screentext.Page{Title: page.Title}
	for _, b := range page.Blocks {
		kind := screentext.Strong
		for _, text := range b.Lines() {
			p.Lines, kind = append(p.Lines, screentext.Line{Kind: kind, Text: text}), screentext.Plain
		}
	}
	p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Question, Text: page.Question})
	if page.Verdict == "" {
		for i, option := range page.Options {
			p.Choices = append(p.Choices, screentext.Choice{Key: string(rune('a' + i)), Text: option, Primary: true})
		}
	} else {
		p.Lines = append(p.Lines, exerciseFeedback(s, &page)...)
		p.Choices = []screentext.Choice{{Key: "enter", Text: s.text("exercise.continue"), Primary: true}}
	}
	p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Faint, Text: page.Score})
	p.Choices = append(p.Choices, screentext.Choice{Key: "esc", Text: s.text("exercise.close")})
	return p
}

func exerciseFeedback(s *Screen, p *exercise.Page) []screentext.Line {
	if p.Correct {
		return []screentext.Line{{Kind: screentext.Good, Mark: string(s.Theme.Glyph.Yes), Text: p.Verdict}, {Text: p.Rule}}
	}
	return []screentext.Line{
		{Kind: screentext.Bad, Mark: string(s.Theme.Glyph.No), Text: p.Verdict},
		{Text: p.Rule},
		{Kind: screentext.Hint, Text: p.Overlooked},
	}
}

// Draw implements Dialog. It covers the cluster and its banner, which have nothing to do with the exercise.
func (x *Exercise) Draw(s *Screen, _ frame.Rect) {
	p := x.Drill.Page(s.Lang)
	r := s.Bounds()
	s.Clear(r, s.Theme.Text)
	s.Region(Region, r)
	rest, foot := s.Box(r, exerciseWidth, exerciseHeight, p.Title).Inset(1, 0).SplitBottom(1)
	gap := 0
	if rest.H >= exerciseHeight-4 {
		gap = 1
	}
	for i := range p.Blocks {
		_, rest = rest.SplitTop(drawExerciseBlock(s, rest, &p, &p.Blocks[i]) + gap)
	}
	_, rest = rest.SplitTop(s.TextWrap(rest, s.Theme.Question, p.Question))
	keys := []screentext.KeyHint{{Key: "esc", Label: "esc", Text: s.text("exercise.close")}}
	if p.Verdict == "" {
		for i, option := range p.Options {
			row := rest.Row(i)
			s.Rune(row.X+2, row.Y, s.Theme.Key, rune('a'+i))
			s.Text(row.X+5, row.Y, s.Theme.Text, option)
			s.RegionN(regionChoice, i, row)
		}
	} else {
		for _, line := range exerciseFeedback(s, &p) {
			s.Text(rest.X, rest.Y, line.Kind.Style(s.Theme), line.Mark)
			_, text := rest.SplitLeft(2)
			_, rest = rest.SplitTop(s.TextWrap(text, line.Kind.Style(s.Theme), line.Text))
		}
		keys = append([]screentext.KeyHint{{Key: "enter", Label: "enter", Text: s.text("exercise.continue")}}, keys...)
	}
	screentext.DrawKeyHints(s.Frame, foot, s.Theme, keys)
	s.TextIn(foot, frame.Right, s.Theme.Faint, p.Score)
}

// drawExerciseBlock draws b, marks the fields that the feedback cites, and returns the number of rows used.
func drawExerciseBlock(s *Screen, r frame.Rect, p *exercise.Page, b *exercise.Block) int {
	s.TextIn(r.Row(0), frame.Left, s.Theme.Strong, b.Title)
	style := func(f exercise.Field) frame.Style {
		if p.Cites(f) {
			return s.Theme.Question
		}
		return s.Theme.Faint
	}
	x, y := r.X+2, r.Y+1
	for _, f := range b.Fields {
		width := frame.Width(f.Name) + 1 + frame.Width(f.Values[0])
		if x+width > r.Right() {
			x, y = r.X+2, y+1
		}
		s.Text(x, y, style(f), f.Name)
		s.Text(x+frame.Width(f.Name)+1, y, s.Theme.Text, f.Values[0])
		x += width + 3
	}
	for _, row := range b.Rows {
		y++
		s.Text(r.X+2, y, style(row), row.Name)
		for i, value := range row.Values {
			s.Text(r.X+exerciseLabel+(row.Column+i)*exerciseColumn, y, s.Theme.Text, value)
		}
	}
	return y + 1 - r.Y
}
