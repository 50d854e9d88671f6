package stage

import (
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// drawFoot says below the logs which members store the write that waits, and what the shapes mean: large, or else as
// text.
func (p *Stage) drawFoot(r frame.Rect, q *grid, s *Input) {
	if len(q.at) == 0 {
		p.b.f.TextIn(r.Row(0), frame.Left, plain(s.Theme.Stage.Dim), i18n.Say(s.Lang, i18n.NothingYet))
		return
	}
	of, waits := p.reader.Waiting(&s.Instant)
	if writing(p.moment.Kind) {
		of, waits = p.moment, true
	}
	waits = waits && s.Side == nil // beside a lesson there is no room: the seats stand beside the headline
	high, spelt := 1, hasLines(smallRows, p.waits(smallRows, &of, s))
	if r.H >= smallRows && spelt && p.legendWidth(smallRows, waits, &of, q, s) <= r.W {
		high = smallRows
	}
	x := r.X
	if waits {
		x = p.drawWaiting(frame.Rect{X: x, Y: r.Y, W: r.W, H: high}, &of, s) + noteGap
	}
	if text := i18n.Say(s.Lang, i18n.NumbersAreTerms); q.top == number && x+lineWidth(high, text) <= r.Right() {
		x = p.b.line(x, r.Y, high, bold(s.Theme.Stage.Text), text) + noteGap
	}
	for _, i := range p.explained(waits) {
		text := i18n.Say(s.Lang, stateWords[i])
		if w := signCells + 1 + lineWidth(high, text); x+w <= r.Right() {
			p.drawState(frame.Rect{X: x, Y: r.Y, W: signCells, H: high}, i, s)
			x = p.b.line(x+signCells+1, r.Y, high, bold(s.Theme.Stage.Text), text) + noteGap
		}
	}
}

// The cells of a shape that is explained, and between two of them.
const (
	signCells = 3
	noteGap   = 4
)

// explained are the states that have been drawn; of what waits its own line speaks.
func (p *Stage) explained(waits bool) (out []entryState) {
	for i, shown := range p.shown {
		if shown && (entryState(i) != open || !waits) {
			out = append(out, entryState(i))
		}
	}
	return out
}

func (p *Stage) legendWidth(high int, waits bool, of *explain.Situation, q *grid, s *Input) (w int) {
	if waits {
		w = p.waitingWidth(high, of, s) + noteGap
	}
	for _, i := range p.explained(waits) {
		w += signCells + 1 + noteGap + lineWidth(high, i18n.Say(s.Lang, stateWords[i]))
	}
	if q.top == number {
		w += lineWidth(high, i18n.Say(s.Lang, i18n.NumbersAreTerms))
	}
	return w
}

// seatCells are the cells of a seat beside the write that waits, by the height of the letters, and of the line behind
// the majority.
func seatCells(high int) (seat, line int) {
	if high > 1 {
		return 7, 3
	}
	return leastSeat, 3
}

func (p *Stage) waitingWidth(high int, of *explain.Situation, s *Input) int {
	return lineWidth(high, p.waits(high, of, s)) + 3 + p.copiesWidth(high, of) + 1 +
		lineWidth(high, i18n.Say(s.Lang, i18n.Uncommitted))
}

func (p *Stage) copiesWidth(high int, of *explain.Situation) (w int) {
	seats := p.reader.Replicas(of)
	for _, row := range seats.Rows[:seats.N] {
		seat, line := seatCells(high)
		w += row.Of*(seat+1) + line
	}
	return w
}

// waits is the write that waits, in the signs of its letters.
func (p *Stage) waits(high int, of *explain.Situation, s *Input) string {
	text := write(s.Lang, of.Value)
	if high > 1 {
		return tall(text)
	}
	return text
}

// drawWaiting draws the write that waits for its majority, and the voters that store it. It returns the column behind
// that.
func (p *Stage) drawWaiting(r frame.Rect, of *explain.Situation, s *Input) int {
	x := p.drawWrite(r.X, r.Y, r.H, of, s)
	x = p.drawCopies(x, r.Y, r.H, of, s)
	if word := i18n.Say(s.Lang, i18n.Uncommitted); x+lineWidth(r.H, word) <= r.Right() {
		return p.b.line(x, r.Y, r.H, bold(s.Theme.Stage.Text), word)
	}
	return x
}

func (p *Stage) drawWrite(x, y, high int, of *explain.Situation, s *Input) int {
	text := p.waits(high, of, s)
	box := frame.Rect{X: x, Y: y, W: lineWidth(high, text) + 2, H: high}
	p.b.line(x+1, y, high, p.drawState(box, open, s), text)
	return box.Right() + 1
}

func (p *Stage) drawCopies(x, y, high int, of *explain.Situation, s *Input) int {
	seats := p.reader.Replicas(of)
	for i := range seats.N {
		w, line := seatCells(high)
		all := seats.Rows[i].Of*(w+1) + line
		p.drawRow(frame.Rect{X: x, Y: y, W: all, H: high}, &seats.Rows[i], w, line, s.Theme.Stage.Text, s)
		x += all
	}
	return x + 1
}

// drawPending says below the timers which members store the write that waits, while there is no leader that could tell.
// It returns the room that is left.
func (p *Stage) drawPending(r frame.Rect, s *Input) frame.Rect {
	of, waits := p.reader.Waiting(&s.Instant)
	if !waits {
		return r
	}
	word := i18n.Say(s.Lang, i18n.Uncommitted)
	for _, high := range [...]int{smallRows, 1} {
		rest, under := r.SplitBottom(2*high + 1)
		text := p.waits(high, &of, s)
		wide := max(lineWidth(high, text)+3+lineWidth(high, word), p.copiesWidth(high, &of))
		if rest.H <= high*p.ring.count || wide > r.W || !hasLines(high, text) || high > 1 && !p.b.enlarges() {
			continue
		}
		x := p.drawWrite(under.X, under.Y+1, high, &of, s)
		p.b.line(x, under.Y+1, high, bold(s.Theme.Stage.Text), word)
		p.drawCopies(under.X, under.Y+1+high, high, &of, s)
		return rest
	}
	return r
}
