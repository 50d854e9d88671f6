package stage

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// Where logs are the story they have the whole stage: a row for each member, and what a log has thrown away beside what
// took its place.

// aboutLogs are the moments that the ring cannot show.
var aboutLogs = [explain.NumKinds]bool{
	explain.LogMismatch: true, explain.LogTruncated: true, explain.EntryReplaced: true, explain.PriorTermEntry: true,
}

// pictureOf is what is shown: what was asked for, or the logs while they are the story and nothing stands beside them.
func (p *Stage) pictureOf(s *Input) Picture {
	told := s.Cue == nil || s.Cue.Hall
	if s.Picture == Ring && told && s.Side == nil && !s.Reads && !s.byLink() && aboutLogs[p.moment.Kind] {
		return Logs
	}
	return s.Picture
}

// drawOnlyLogs draws the logs of all members, and below them what their signs mean.
func (p *Stage) drawOnlyLogs(r frame.Rect, s *Input) {
	p.thrown = p.reader.Dropped(&s.Instant)
	p.place(r, s)
	p.shown = [states]bool{}
	g, q := p.reader.Connectivity(), p.lay(r, s)
	y := r.Y + q.over
	for side := range max(1, g.Groups) {
		if g.Groups > 1 {
			p.drawSideName(frame.Rect{X: r.X, Y: y, W: r.W, H: q.head}, side, s)
			y += q.head
		}
		for _, m := range s.View.Members {
			if p.ring.cast[m.ID-1] && (g.Groups < 2 || max(0, g.Side(m.ID)) == side) && y+q.rows <= r.Bottom() {
				p.drawWholeLog(frame.Rect{X: r.X, Y: y, W: r.W, H: q.each}, m, &q, s)
				y += q.each
			}
		}
	}
	if y += q.under; y < r.Bottom() {
		p.drawFoot(frame.Rect{X: r.X, Y: y, W: r.W, H: min(q.foot, r.Bottom()-y)}, &q, s)
	}
}

// drawWholeLog draws a member's name, its log, and what it does.
func (p *Stage) drawWholeLog(r frame.Rect, m *state.MemberView, q *grid, s *Input) {
	p.b.f.RegionN(RegionMember, int(m.ID), r)
	does, st, says := p.does(s, m), p.doesStyle(s, m), q.says
	end := r.X + q.name
	for n, i := range q.at {
		if says > 0 || i <= m.Raft.Last {
			end += q.width[n]
		}
	}
	if says == 0 && end+frame.Width(does) < r.Right() { // where this log leaves room
		says = 1
	}
	switch free := r.H > q.rows; {
	case says > 0 || !free:
	case q.high > 1: // or below the name
		p.b.f.Text(r.X, r.Y+q.rows, st, does)
	default: // or above the log
		p.b.f.Text(r.X+q.name, r.Y, st, does)
		r.Y++
	}
	x := p.b.line(r.X, r.Y, q.high, p.nameStyle(s, m), i18n.Member(m.ID))
	if sign := p.roleSign(s, m); sign != 0 && says == 0 {
		p.b.f.Rune(x, r.Y, st, sign)
	}
	p.drawPlaces(r.X+q.name, r.Y, m, q, s)
	if p.hides(m, q, s) {
		p.b.f.Rune(r.X+q.name-1, r.Y+q.high-1, plain(s.Theme.Stage.Text), s.Theme.Glyph.Ellipsis)
	}
	if says > 0 {
		p.b.line(end+1, r.Y+(q.high-says)/2, says, st, does)
	}
}

// hides says whether a member has entries before the first that is shown.
func (p *Stage) hides(m *state.MemberView, q *grid, s *Input) bool {
	if q.older == 0 || m.Raft.Last == 0 || m.Raft.First > 1 {
		return q.older > 0 && m.Raft.Last > 0
	}
	for i := min(q.older, m.Raft.Last); i > 0; i-- {
		if e, ok := m.Raft.Entry(i); ok && p.tells(q.top, m, &e, s) {
			return true
		}
	}
	return false
}

// drawPlaces draws a log.
func (p *Stage) drawPlaces(x, y int, m *state.MemberView, q *grid, s *Input) {
	if !m.Up && len(m.Disk.Files) == 0 { // it was deleted
		return
	}
	p.drawSnapshot(x, y, m, q, s)
	for n, i := range q.at {
		at := frame.Rect{X: x, Y: y, W: q.width[n] - 1, H: q.high}
		if e, ok := m.Raft.Entry(i); ok && p.tells(q.top, m, &e, s) {
			at.X = p.drawEntry(at, m, &e, q, s)
		}
		for j := range p.thrown {
			if e := &p.thrown[j]; e.Who == m.ID && e.Index == i && p.tells(q.top, m, &e.Entry, s) {
				p.drawThrown(at.X, y, e, m, q, s)
			}
		}
		x += q.width[n]
	}
}

// drawSnapshot draws what stands for the entries that a member has deleted because its data have them.
func (p *Stage) drawSnapshot(x, y int, m *state.MemberView, q *grid, s *Input) {
	w := 0
	for n, i := range q.at {
		if i < m.Raft.First && m.Raft.First > 1 {
			w += q.width[n]
		}
	}
	if w == 0 {
		return
	}
	t, text := &s.Theme.Stage, i18n.Say(s.Lang, i18n.AllData)
	r := frame.Rect{X: x, Y: y, W: w - 1, H: q.high}
	if frame.Width(text) == w {
		r.W = w
	}
	p.b.f.Fill(r, solid(t, t.Safe), ' ')
	if q.high > 1 && lineWidth(q.high, text) < r.W {
		p.b.line(x+1, y, q.high, solid(t, t.Safe), text)
		return
	}
	p.b.f.TextIn(r.Row(r.H/2), frame.Center, solid(t, t.Safe), text)
}

// drawEntry draws an entry and returns the column behind it.
func (p *Stage) drawEntry(r frame.Rect, m *state.MemberView, e *raft.Entry, q *grid, s *Input) int {
	top, below := q.spelt(p.content(q.top, m, e, s)), p.content(q.below, m, e, s)
	r.W = q.wide(top, below)
	switch of := p.state(s, m, e); {
	case q.edges() > 0:
		p.b.line(r.X+(r.W-lineWidth(q.high, top))/2, r.Y, q.high, p.drawState(r, of, s), top)
	case of == committed: // numbers stand on one area
		ground := frame.Rect{X: r.X - 1, Y: r.Y, W: r.W + 1, H: r.H}
		p.b.line(r.X, r.Y, q.high, p.drawState(ground, of, s), top)
	default:
		p.shown[of] = true
		p.b.line(r.X, r.Y, q.high, bold(s.Theme.Stage.Text), top)
	}
	if below != "" {
		under := frame.Rect{X: r.X, Y: r.Bottom(), W: r.W, H: 1}
		p.b.f.TextIn(under, frame.Center, plain(s.Theme.Stage.Text), below)
	}
	return r.Right()
}

// drawThrown draws what a log has lost, beside what it has in its place.
func (p *Stage) drawThrown(x, y int, e *explain.DroppedEntry, m *state.MemberView, q *grid, s *Input) {
	st := p.drawState(frame.Rect{X: x + 1, Y: y, H: q.high}, thrown(s, e), s)
	p.b.line(x+1+lineWidth(q.high, string(s.Theme.Glyph.No)), y, q.high, st, p.crossed(q, m, &e.Entry, s))
}
