package stage

import (
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// drawSeats draws one seat for each voter, from the right, and returns how many cells they take. While the voters
// change there are two rows, the new voters above. They have room cells.
func (p *Stage) drawSeats(r frame.Rect, scale, room int, s *Input) int {
	rows := p.seats.N
	if rows == 0 {
		return 0
	}
	height := (3*scale - (rows - 1)) / rows
	if height < 1 {
		height = 1
	}
	width := 0
	for i := range rows {
		row := &p.seats.Rows[i]
		w, line := seatWidth(row.Of, room, scale)
		all := row.Of*(w+1) - 1 + line
		at := frame.Rect{X: r.Right() - 2 - all, Y: r.Y + i*(height+1), W: all, H: height}
		if x := p.drawRow(at, row, w, line, p.tone(s), s); x > 0 && rows == 1 {
			text := i18n.Say(s.Lang, i18n.MoreThanHalf)
			if s.Demo || s.byLink() { // half of what?
				text = p.needs().With(s.Lang, "need", row.Need)
			}
			p.b.f.Text(x+1-frame.Width(text), at.Bottom(), plain(s.Theme.Stage.Dim), text)
		}
		width = max(width, all+2)
	}
	return width
}

// leastSeat is how many cells the name of a member needs.
const leastSeat = 3

// seatWidth is how wide a seat is, and how much room the line behind the majority takes: seats give way to the
// headline.
func seatWidth(n, room, scale int) (w, line int) {
	w, line = 6, 3
	if scale > 1 {
		w, line = 11, 5
	}
	for w > leastSeat && n*(w+1)+line > room {
		w--
	}
	return w, line
}

// drawRow draws the seats of one majority, the taken ones in a colour. It returns the column of the line behind the
// majority; 0: there is none.
func (p *Stage) drawRow(r frame.Rect, row *explain.Row, w, line int, c frame.Color, s *Input) (fence int) {
	t := &s.Theme.Stage
	yes, coming, rival := row.Yes.All(), row.Coming.All(), row.Rival.All()
	x := r.X
	for i := range row.Of {
		if i == row.Need && len(rival) == 0 {
			fence = x + line/2 - 1
			p.drawFence(fence, r, s)
			x += line
		}
		seat := frame.Rect{X: x, Y: r.Y, W: w, H: r.H}
		back := row.Of - 1 - i
		switch {
		case i < len(yes):
			p.drawSeat(seat, c, true, yes[i], s)
		case i-len(yes) < len(coming):
			p.drawSeat(seat, t.Seat, false, coming[i-len(yes)], s)
		case back < len(rival):
			p.drawSeat(seat, t.Timer, true, rival[back], s)
		default:
			p.drawSeat(seat, t.Seat, false, raft.None, s)
		}
		x += w + 1
	}
	return fence
}

// drawFence draws the line behind the majority.
func (p *Stage) drawFence(x int, r frame.Rect, s *Input) {
	t := &s.Theme.Stage
	sign := '▌'
	if p.b.ascii {
		sign = '|'
	}
	p.b.f.VLine(x, r.Y, r.H, plain(t.Text), sign)
}

// drawSeat draws one seat. A name on an empty one is an answer on its way.
func (p *Stage) drawSeat(r frame.Rect, c frame.Color, taken bool, who raft.ID, s *Input) {
	t := &s.Theme.Stage
	name := ""
	if who != raft.None {
		name = i18n.Member(who)
	}
	st := solid(t, c)
	switch {
	case taken && p.b.ascii:
		p.b.fill(r, color(c))
	case taken:
		p.b.f.Fill(r, st, ' ')
	case t.Mono || p.b.ascii:
		p.b.f.Fill(r, plain(t.Dim), '.')
		st = bold(t.Text)
	default:
		st = frame.Style{FG: t.Text, BG: c, A: frame.Bold}
		p.b.f.Fill(r, st, ' ')
	}
	if name == "" {
		return
	}
	if r.W >= 11 && r.H >= 5 && !p.b.ascii && !t.Mono {
		ground := color(st.BG)
		x := r.X + (r.W-textPixels(name))/2
		p.b.text(x, r.Y+1, 0, 1, color(st.FG), ground, name)
		return
	}
	if w := smallWidth(name); r.W >= largeNameCells && r.H >= smallRows && p.b.enlarges() {
		p.b.small(r.X+(r.W-w+1)/2, r.Y+(r.H-smallRows)/2, st, name)
		return
	}
	p.b.f.Text(r.X+(r.W-frame.Width(name)+1)/2, r.Y+r.H/2, st, name)
}

// needs says what the seats count.
func (p *Stage) needs() i18n.String {
	switch p.moment.Kind {
	case explain.PreVote, explain.Campaign, explain.SplitVote, explain.Elected:
		return i18n.Text("side.needs-votes")
	case explain.ReadIndexPending:
		return i18n.Text("side.needs-answers")
	}
	return i18n.Text("side.needs-copies")
}
