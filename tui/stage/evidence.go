package stage

import (
	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Evidence is what the right column shows instead of timers and logs after the question "why?".
type Evidence struct {
	Because string // the reason, where the sentence of the picture is another one
	Lines   []i18n.EvidenceLine
	Near    bool // the reader is: usual letters are read better than enlarged ones
}

// Draw draws the lines as large as all of them have room for.
func (e *Evidence) Draw(f *frame.Frame, r frame.Rect, t *theme.Theme) {
	b := newBrush(f, t)
	if e.Because != "" {
		rows := f.TextWrap(r, bold(t.Stage.Text), e.Because)
		_, r = r.SplitTop(rows + 1)
	}
	n, high, named := max(1, len(e.Lines)), smallRows, e.named()
	if b.ascii || e.Near || r.H < max(n*smallRows, largeH) || !e.large(r.W) {
		high = 1
	}
	air := min(1, max(0, r.H/n-high))
	for i := range e.Lines {
		_, r = r.SplitTop(b.drawLine(r, high, &e.Lines[i], named, t))
		_, r = r.SplitTop(e.drawSpan(&b, r, &e.Lines[i].Span, t) + air)
	}
}

// drawSpan draws below a line when that began and ended, on the time that all such lines share. It returns how many
// rows that takes.
func (e *Evidence) drawSpan(b *brush, r frame.Rect, l *explain.Span, t *theme.Theme) int {
	if *l == (explain.Span{}) || r.H == 0 || r.W <= markW+1 {
		return 0
	}
	all := *l
	for i := range e.Lines {
		if o := e.Lines[i].Span; o != (explain.Span{}) {
			all.From, all.To = min(all.From, o.From), max(all.To, o.To)
		}
	}
	column := func(at clock.Time) int {
		return r.X + markW + int(at-all.From)*(r.W-markW-1)/int(max(1, all.To-all.From))
	}
	from, to := column(l.From), column(l.To)
	st := bold(t.Stage.Text)
	b.f.HLine(from, r.Y, to-from, st, t.Glyph.Rail)
	b.f.Rune(from, r.Y, st, t.Glyph.Head)
	b.f.Rune(to, r.Y, st, t.Glyph.Head)
	return 1
}

// named says whether a line begins with a member.
func (e *Evidence) named() bool {
	for i := range e.Lines {
		if e.Lines[i].Name != "" {
			return true
		}
	}
	return false
}

// largeH is how high the column is at least where sentences have large letters.
const largeH = roomH - 12

// The columns of a line: the member, the mark, and what is said.
const (
	nameW      = 3
	nameLargeW = 6
	markW      = 4
)

// large says whether all lines fit in large letters.
func (e *Evidence) large(w int) bool {
	if e.named() {
		w -= nameLargeW
	}
	for i := range e.Lines {
		if text := e.Lines[i].Text; !hasLetters(text) || markW+smallWidth(text) > w {
			return false
		}
	}
	return true
}

// drawLine draws a member, a mark and what is said of it at the top of r, in letters of a height. It returns how many
// rows that takes.
func (b *brush) drawLine(r frame.Rect, high int, l *i18n.EvidenceLine, named bool, t *theme.Theme) int {
	if r.H < high {
		return r.H
	}
	write := func(x int, st frame.Style, text string) int {
		if high == smallRows {
			b.small(x, r.Y, st, text)
			return high
		}
		return b.f.TextWrap(frame.Rect{X: x, Y: r.Y, W: r.Right() - x, H: r.H}, st, text)
	}
	x := r.X
	if named {
		write(x, bold(t.Stage.Text), l.Name)
		if x += nameW; high == smallRows {
			x += nameLargeW - nameW
		}
	}
	if l.Mark != explain.Plain {
		c, sign := t.Stage.Safe, t.Glyph.Yes
		if l.Mark == explain.Fails {
			c, sign = t.Stage.Lost, t.Glyph.No
		}
		st := solid(&t.Stage, c)
		b.f.Fill(frame.Rect{X: x, Y: r.Y, W: markW - 1, H: high}, st, ' ')
		write(x+high%smallRows, st, string(sign))
	}
	return write(x+markW, bold(t.Stage.Text), l.Text)
}

// drawWinners says below the timers and logs which members can win now, and with whose votes, while there is no leader
// and some cannot win. It returns the room that is left.
func (p *Stage) drawWinners(r frame.Rect, s *Input) frame.Rect {
	g := p.reader.Connectivity()
	if s.Cue != nil || s.byLink() || g.Lead != nil || g.Conf == nil || asking(p.moment.Kind) { // an election has its seats
		return r
	}
	chances, all := g.Chances(), true
	for i := range chances {
		all = all && chances[i].Wins
	}
	rest, table := r.SplitBottom(len(chances) + 1)
	if all || rest.H < 2*p.ring.count+1 {
		return r
	}
	p.b.f.TextIn(table.Row(0), frame.Left, plain(s.Theme.Stage.Dim), i18n.Say(s.Lang, i18n.WhoCanWin))
	for i := range chances {
		proof := chances[i].Evidence()
		line := i18n.Evidence(s.Lang, &proof)
		p.b.drawLine(table.Row(i+1), 1, &line, true, s.Theme)
	}
	return rest
}
