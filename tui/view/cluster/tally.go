package cluster

import (
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// tally counts votes or acknowledgments toward a quorum, drawn as one box ("seat") per voter. In a joint configuration
// it has two rows.
type tally struct {
	explain.Tally
	hue    theme.Hue // hue of counted seats until they form a quorum
	coming theme.Hue // hue of seats whose response is in flight

	countShown bool // whether the count is already drawn in large digits
}

// emptyTally returns a tally with no votes, or nil if the configuration is unknown or joint.
func (p *painter) emptyTally() *tally {
	g := p.in.Connectivity
	if g.Conf == nil || len(g.Conf.VotersOutgoing) > 0 {
		return nil
	}
	return &tally{
		Tally: explain.Tally{NumRows: 1, Rows: [2]explain.TallyRow{{Voters: g.Voters, Quorum: g.Quorum}}},
		hue:   p.c.Neutral,
	}
}

// rows returns the number of screen rows that the tally needs if each voter's box has the given height. A height of 0
// selects the compact one-line form.
func (t *tally) rows(seatHeight int) int { return t.NumRows * (seatHeight + 1) }

// drawTally draws one box per voter, fills one box from the left for each vote or acknowledgment, and draws a bracket
// under as many boxes as a quorum needs.
func (p *painter) drawTally(r frame.Rect, t *tally, seatHeight int) {
	for i := range t.NumRows {
		var area frame.Rect
		area, r = r.SplitTop(seatHeight + 1)
		if area.Empty() {
			return
		}
		if t.NumRows > 1 {
			area = indent(area, p.line(area, span{[...]string{"C-new ", "C-old "}[i], p.c.Dim})-area.X)
		}
		p.drawSeats(area, t, &t.Rows[i], seatHeight)
	}
}

func (p *painter) drawSeats(r frame.Rect, t *tally, row *explain.TallyRow, height int) {
	hue := t.hue
	if row.Granted.Len() >= row.Quorum {
		hue = p.c.Committed
	}
	count := number(row.Granted.Len()) + "/" + number(row.Voters)
	space := r.W - len(count) - 1
	if t.countShown {
		space = r.W + 1
	}
	pitch := min(space/max(1, row.Voters), [...]int{5, 5, 7, 7}[height])
	if pitch%2 == 0 {
		pitch-- // a seat needs an even width to center a member name
	}
	if pitch < 3 {
		p.line(r, span{count + " ", bold(hue.Text)}, span{p.quorumText(row), p.c.Text})
		return
	}
	seat := frame.Rect{X: r.X, Y: r.Y, W: pitch - 1, H: max(height, 1)}
	put := func(style frame.Style, texts ...string) {
		p.drawSeat(seat, style, fitting(seat.W, texts...))
		seat.X += pitch
	}
	for _, id := range row.Granted.All() {
		put(hue.Solid, name(id))
	}
	for _, id := range row.InFlight.All() {
		put(t.coming.Soft, name(id)+"…", "…")
	}
	for range row.Voters - row.Granted.Len() - row.InFlight.Len() {
		put(p.c.Neutral.Soft, "··")
	}
	if !t.countShown {
		p.f.Text(seat.X, r.Y+(seat.H-1)/2, bold(hue.Text), count)
	}

	width := row.Quorum*pitch - 1
	if height == 0 {
		p.f.Rune(r.X+width, r.Y, p.c.Strong, '┃')
		rest := indent(r, seat.X+len(count)+1-r.X)
		p.line(rest, span{fitting(rest.W, p.quorumText(row), ""), p.c.Dim})
		return
	}
	p.drawBracket(r.Row(height), width, p.quorumText(row), hue)
}

// drawSeatLegend draws a legend for the voters' boxes of a tally while some responses are still in flight.
func (p *painter) drawSeatLegend(r frame.Rect, t *tally) {
	row, hue := &t.Rows[0], t.hue
	if row.InFlight.Len() == 0 || row.Granted.Len() == 0 {
		return
	}
	if row.Granted.Len() >= row.Quorum {
		hue = p.c.Committed
	}
	legend := []span{
		{name(row.Granted.All()[0]), hue.Solid},
		{" " + p.in.T("view.cluster.legend.counted") + "  ", p.c.Dim},
		{name(row.InFlight.All()[0]) + "…", t.coming.Soft},
		{" " + p.in.T("view.cluster.legend.in-flight"), p.c.Dim},
	}
	if spansWidth(legend) <= r.W {
		p.line(r, legend...)
	}
}

// drawSeat draws one voter's box in a tally. A tall box is inset by half a row at the top and bottom to separate it
// from adjacent text.
func (p *painter) drawSeat(r frame.Rect, style frame.Style, text string) {
	p.pill(r, style, text)
	if r.H >= 3 && style.BG != 0 && !p.in.Theme.Glyph.ASCII {
		p.f.Fill(r.Row(0), frame.Style{FG: style.BG}, '▄')
		p.f.Fill(r.Row(r.H-1), frame.Style{FG: style.BG}, '▀')
	}
}

func (p *painter) quorumText(row *explain.TallyRow) string {
	if p.in.Beginner {
		return p.in.T("view.cluster.novice.majority")
	}
	return p.in.T("view.cluster.quorum", "n", number(row.Quorum))
}

// drawBracket underlines the first width cells of r, with a label inside the bracket or after it.
func (p *painter) drawBracket(r frame.Rect, width int, label string, hue theme.Hue) {
	if r.Empty() {
		return
	}
	p.f.HLine(r.X, r.Y, width, hue.Text, '─')
	p.f.Rune(r.X, r.Y, hue.Text, '╰')
	p.f.Rune(r.X+width-1, r.Y, hue.Text, '╯')
	if label = " " + label + " "; frame.Width(label) <= width-2 {
		p.f.TextIn(frame.Rect{X: r.X, Y: r.Y, W: width, H: 1}, frame.Center, bold(hue.Text), label)
	} else {
		p.line(indent(r, width), span{label, bold(hue.Text)})
	}
}

// drawBigTally draws a tally for projector mode: the count in large digits beside a caption, and a tall box per voter
// below. It returns the unused area.
func (p *painter) drawBigTally(r frame.Rect, t *tally, caption string) frame.Rect {
	row, hue := &t.Rows[0], t.hue
	if row.Granted.Len() >= row.Quorum {
		hue = p.c.Committed
	}
	if t.NumRows == 1 && r.H > bigRows && r.H < bigRows+4 && usesBig(p.in) { // no space for the boxes
		end := p.drawBig(r.X, r.Y+1, hue.Text, number(row.Granted.Len())+"/"+number(row.Voters))
		side := indent(below(r, 1), end+1-r.X)
		p.f.TextWrap(frame.Rect{X: side.X, Y: side.Y, W: side.W, H: 2}, p.c.Strong, caption)
		p.line(side.Row(2), span{p.in.T("view.cluster.quorum-needs", "n", number(row.Quorum)), hue.Text})
		return below(r, bigRows+2)
	}
	if t.NumRows == 1 && r.H >= bigRows+2 && usesBig(p.in) {
		t.countShown = true
		end := p.drawBig(r.X, r.Y, hue.Text, number(row.Granted.Len())+"/"+number(row.Voters))
		p.f.TextWrap(frame.Rect{X: end + 1, Y: r.Y, W: r.Right() - end - 1, H: bigRows}, p.c.Strong, caption)
		r = below(r, bigRows)
	} else {
		p.line(r, span{caption, p.c.Strong})
		r = below(r, 1)
	}
	height := min(3, max(0, r.H/t.NumRows-1))
	p.drawTally(r, t, height)
	return below(r, t.rows(height)+1)
}

// counted returns the distinct members that are counted in a tally.
func counted(t *explain.Tally) (ids []raft.ID) {
	ids = append(ids, t.Rows[0].Granted.All()...)
	for _, id := range t.Rows[1].Granted.All() {
		if !t.Rows[0].Granted.Has(id) {
			ids = append(ids, id)
		}
	}
	return ids
}
