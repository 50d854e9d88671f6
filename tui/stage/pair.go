package stage

import (
	"strings"

	"etcdscope/tui/frame"
)

// Pair is what stands above two runs that are shown at the same time, the left one and the right one.
type Pair struct {
	Names  [2]string // what they do not have in common
	Text   string    // where they part, or that they do not
	Parted bool      // the runs have parted: Text is lit up
	Says   string    // a caption instead of all that, for a hall; empty: none
	Lost   string    // what one of them has lost; empty: nothing
	Broken [2]bool   // something broke on this side, and not on the other
	Front  int       // the one that is shown where there is room for one
}

// PairW is the width from which two stages stand side by side.
const PairW = 120

// Draw draws two runs, each on its stage: side by side where there is room, else one of them and the other's headline.
func (q *Pair) Draw(f *frame.Frame, r frame.Rect, stages [2]*Stage, scenes [2]*Input) {
	if r.Empty() || scenes[0].View == nil || scenes[1].View == nil {
		return
	}
	for i, p := range stages {
		p.b = newBrush(f, scenes[i].Theme)
	}
	if r.W < PairW {
		q.drawFront(f, r, stages, scenes)
		return
	}
	rest := q.drawText(r, stages[0], scenes[0])
	half := (rest.W - 1) / 2
	left, right := rest.SplitLeft(half)
	line, right := right.SplitLeft(rest.W - 2*half)
	for i, side := range []frame.Rect{left, right} {
		title, body := side.SplitTop(q.nameRows(r, stages[0]))
		q.drawName(title, i, stages[i], scenes[i])
		stages[i].Draw(f, body, scenes[i])
	}
	sign := '│'
	if stages[0].b.ascii {
		sign = '|'
	}
	f.VLine(line.X, line.Y, line.H, plain(scenes[0].Theme.Stage.Line), sign)
}

// drawFront draws one run, and above it how the other is.
func (q *Pair) drawFront(f *frame.Frame, r frame.Rect, stages [2]*Stage, scenes [2]*Input) {
	names, rest := r.SplitTop(1)
	back := 1 - q.Front
	s := scenes[back]
	stages[back].Look(s)
	said := stages[back].said(s)
	head := strings.TrimSpace(said.Name + " " + said.Headline)
	half := [2]frame.Rect{}
	half[0], half[1] = names.SplitLeft(names.W / 2)
	q.drawName(half[q.Front], q.Front, stages[q.Front], scenes[q.Front])
	x := f.Text(half[back].X+2, names.Y, plain(s.Theme.Stage.Dim), q.Names[back]+"  ")
	st := bold(stages[back].tone(s))
	if q.Broken[back] {
		st = solid(&s.Theme.Stage, s.Theme.Stage.Lost)
		head = " " + head + " "
	}
	f.TextIn(frame.Rect{X: x, Y: names.Y, W: half[back].Right() - x, H: 1}, frame.Left, st, head)
	stages[q.Front].Draw(f, q.drawText(rest, stages[q.Front], scenes[q.Front]), scenes[q.Front])
}

// drawName draws the title of a side. Where something broke it is lit.
func (q *Pair) drawName(r frame.Rect, i int, p *Stage, s *Input) {
	t := &s.Theme.Stage
	st, name := frame.Style{FG: t.Text, BG: t.Seat, A: frame.Bold}, "  "+q.Names[i]
	switch {
	case q.Broken[i]:
		st, name = solid(t, t.Lost), "  "+string(s.Theme.Glyph.No)+" "+q.Names[i]
	case t.Mono:
		st = frame.Style{A: frame.Bold}
	}
	p.b.f.Fill(r, st, ' ')
	if r.H >= smallRows && hasLetters(name) && smallWidth(name) <= r.W {
		p.b.small(r.X, r.Y, st, name)
		return
	}
	p.b.f.TextIn(r.Row(r.H/2), frame.Left, st, name)
}

// nameRows is how high the titles are: large enough for the last row of a hall where there is room.
func (q *Pair) nameRows(r frame.Rect, p *Stage) int {
	if r.H < roomH || p.b.ascii {
		return 1
	}
	return smallRows
}

// drawText says where the two part, and first what one of them has lost; it returns what is left below.
func (q *Pair) drawText(r frame.Rect, p *Stage, s *Input) frame.Rect {
	if high := LargeRows(s.Theme, q.Says, r.W-4); high > 0 && high <= 2*smallRows {
		in, rest := r.SplitTop(high + 1)
		WriteLarge(p.b.f, in.Inset(2, 0), s.Theme, bold(s.Theme.Stage.Text), q.Says)
		return rest
	}
	if q.Says != "" {
		q.Text, q.Parted, q.Lost = q.Says, false, ""
	}
	t, y := &s.Theme.Stage, r.Y
	large := r.W >= PairW && r.H >= roomH && !p.b.ascii
	in := r.Inset(2, 0)
	lines, st := frame.Wrap(q.Text, in.W), plain(t.Dim)
	rows := max(2, len(lines))
	if large {
		rows = smallRows + 1 + len(lines)
	}
	switch {
	case q.Lost != "" && large && hasLetters(q.Lost) && smallWidth(q.Lost) <= in.W:
		p.b.small(in.X, y, bold(t.Lost), q.Lost)
		y += smallRows
	case q.Lost != "":
		if large {
			y++
		}
		p.b.f.Text(in.X-1, y, solid(t, t.Lost), " "+q.Lost+" ")
		y++
	case large:
		y += rows / 2
	}
	for i, line := range lines {
		if q.Parted && q.Lost == "" {
			p.b.f.Text(in.X-1, y+i, solid(t, t.Text), " "+line+" ")
			continue
		}
		p.b.f.Text(in.X, y+i, st, line)
	}
	_, rest := r.SplitTop(max(rows, y-r.Y+len(lines)))
	return rest
}
