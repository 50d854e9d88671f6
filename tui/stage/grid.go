package stage

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// form is how the entries of logs are written.
type form struct {
	high  int     // rows of the letters
	rows  int     // for a log
	top   content // in the letters
	below content // as text below them
}

// forms are tried in this order. Where logs differ and are long, they end as the Raft paper draws them: a number for
// each entry, which is its term.
var forms = [...]form{
	{smallRows, smallRows, both, blank},
	{smallRows, smallRows + 1, number, value},
	{1, 2, value, term},
	{1, 1, both, blank},
	{smallRows, smallRows, number, blank},
	{1, 1, number, blank},
}

// grid is where everything stands in the picture of nothing but logs.
type grid struct {
	form
	at          []raft.Index // the places that have room, oldest first
	width       []int        // of them, with a cell of air
	older       raft.Index   // the newest place that has none; 0: all have
	name        int          // cells before the logs
	says        int          // rows of what a member does, behind its log; 0: there is no room for that
	each        int          // rows for a log with its air
	head        int          // rows over a side of a cut network
	foot        int          // rows of what is explained below
	over, under int          // free rows over the logs, and under them
}

// lay finds the first form in which everything has room that must be seen: in large letters the places from which logs
// differ, otherwise all, and all beside a lesson, which speaks of them.
func (p *Stage) lay(r frame.Rect, s *Input) (q grid) {
	from, differ := p.parting(s)
	sides := p.reader.Connectivity().Groups
	if sides < 2 {
		sides = 0
	}
	rest := forms[len(forms)-1]
	for i, f := range forms {
		must := from
		if s.Reads || differ && i > 0 {
			must = 1
		}
		switch {
		case r.H < p.ring.count*f.rows+sides+1 || f.high > 1 && !p.b.enlarges():
			continue
		case !differ && f.top == number: // they would all be the same
			continue
		case !differ && f.high == 1 && rest.top == number:
			rest = f
		}
		if q = (grid{form: f}); p.fill(&q, r.W, must, s) {
			q.spread(r.H, p.ring.count, sides)
			return q
		}
	}
	q = grid{form: rest}
	p.fill(&q, r.W, p.last(s), s)
	q.spread(r.H, p.ring.count, sides)
	return q
}

// spread shares out the rows that logs leave free.
func (q *grid) spread(rows, logs, sides int) {
	left := rows - logs*q.rows - sides - 1
	q.each, q.head, q.foot = q.rows, min(1, sides), 1
	if q.high > 1 && left >= 2*sides {
		q.head, left = q.head*smallRows, left-2*sides
	}
	if left >= logs {
		q.each, left = q.each+1, left-logs
	}
	if q.high > 1 && left >= 2 {
		q.foot, left = smallRows, left-2
	}
	if left >= logs+2 {
		q.each, left = q.each+1, left-logs
	}
	q.over, q.under = max(0, min(1, left)), max(0, min(1, left-1))
}

// fill gives room to the newest places, and says whether all from one on have some.
func (p *Stage) fill(q *grid, room int, must raft.Index, s *Input) bool {
	q.name = nameCells
	if q.high > 1 {
		q.name = largeNameCells
	}
	room -= q.name
	says := p.widestRole(q.high, s) + 1
	if q.top == number { // how long a log is matters more
		says = 0
	}
	for i := p.last(s); i > 0 && i+lookAt > p.last(s); i-- {
		w := p.placeWidth(q, i, s)
		if w == 0 {
			continue
		}
		if w < 0 || (i >= must || len(q.at) == 0) && w > room {
			return false
		}
		if len(q.at) > 0 && i < must && w+says > room {
			q.older = i
			break
		}
		q.at, q.width = append(q.at, i), append(q.width, w)
		room -= w
	}
	slices.Reverse(q.at)
	slices.Reverse(q.width)
	switch {
	case says > 0 && room >= says:
		q.says = q.high
	case says > 0 && room > p.widestRole(1, s):
		q.says = 1
	}
	return true
}

// The cells of a member's name, with its sign.
const (
	nameCells      = 4
	largeNameCells = 7
)

func (p *Stage) last(s *Input) (last raft.Index) {
	for _, m := range s.View.Members {
		if p.ring.cast[m.ID-1] {
			last = max(last, m.Raft.Last)
		}
	}
	return last
}

// parting is the first place at which two logs have different entries, or at which one has just lost some; or else the
// last place of all.
func (p *Stage) parting(s *Input) (at raft.Index, differ bool) {
	at = p.last(s)
	for i := range p.thrown {
		if e := &p.thrown[i]; e.Event == p.moment.Event {
			at, differ = min(at, e.Index), true
		}
	}
	for i := at - min(at, lookAt) + 1; i <= at; i++ {
		there := raft.Term(0)
		for _, m := range s.View.Members {
			e, ok := m.Raft.Entry(i)
			if !ok || !p.ring.cast[m.ID-1] {
				continue
			}
			if there != 0 && there != e.Term {
				return i, true
			}
			there = e.Term
		}
	}
	return at, differ
}

// placeWidth is how wide a place must be for what the members have there, and had; 0: that is nothing to show, -1: the
// letters have no signs for it.
func (p *Stage) placeWidth(q *grid, i raft.Index, s *Input) int {
	w, was := 0, 0
	add := func(m *state.MemberView, e *raft.Entry) int {
		if !p.tells(q.top, m, e, s) {
			return 0
		}
		top := q.spelt(p.content(q.top, m, e, s))
		if !hasLines(q.high, top) {
			return -1
		}
		return q.wide(top, p.content(q.below, m, e, s))
	}
	for _, m := range s.View.Members {
		if e, ok := m.Raft.Entry(i); ok && p.ring.cast[m.ID-1] && w >= 0 {
			if n := add(m, &e); n < 0 || n > w {
				w = n
			}
		}
	}
	for j := range p.thrown {
		if e := &p.thrown[j]; e.Index == i && p.ring.cast[e.Who-1] && w >= 0 {
			m := p.reader.Connectivity().Member(e.Who)
			if add(m, &e.Entry) > 0 {
				was = max(was, lineWidth(q.high, string(s.Theme.Glyph.No)+p.crossed(q, m, &e.Entry, s))+1)
			}
		}
	}
	if w <= 0 && was == 0 {
		return w
	}
	return w + was + 1
}

// spelt is a text in the signs that its letters have.
func (q *grid) spelt(text string) string {
	if q.high > 1 {
		return tall(text)
	}
	return text
}

// wide is how many cells an entry takes.
func (q *grid) wide(top, below string) int {
	w := lineWidth(q.high, top) + q.edges()
	if below != "" {
		w = max(w, frame.Width(below)+1)
	}
	return w
}

// edges are the cells of an entry's shape beside its letters.
func (q *grid) edges() int {
	if q.top == number && q.below == blank {
		return 0
	}
	return 2
}

// tells says whether an entry is worth a place: where writes are read, only those; where terms are, all but the members
// that a cluster begins with.
func (p *Stage) tells(c content, m *state.MemberView, e *raft.Entry, s *Input) bool {
	if c == value || c == both {
		return p.brick(s, m, e) != ""
	}
	return e.Type == raft.EntryNormal || int(e.Index) > len(s.View.Members)
}

// crossed is what is written of an entry that a log has lost, beside the one that took its place.
func (p *Stage) crossed(q *grid, m *state.MemberView, e *raft.Entry, s *Input) string {
	c := number
	if q.top != number {
		c = value
	}
	return q.spelt(p.content(c, m, e, s))
}

// does is what a member does that is no ordinary follower.
func (p *Stage) does(s *Input, m *state.MemberView) string {
	if m.IsLeader() && !m.Paused {
		return i18n.LeadsTerm(s.Lang, m.Raft.Term)
	}
	return p.role(s, m)
}

func (p *Stage) doesStyle(s *Input, m *state.MemberView) frame.Style {
	t := &s.Theme.Stage
	switch {
	case !m.Up || m.Paused:
		return bold(t.Lost)
	case m.IsLeader():
		return bold(t.Leads)
	case m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate:
		return bold(t.Asks)
	}
	return bold(t.Text)
}

func (p *Stage) widestRole(high int, s *Input) (w int) {
	for _, m := range s.View.Members {
		if p.ring.cast[m.ID-1] {
			w = max(w, lineWidth(high, p.does(s, m)))
		}
	}
	return w
}
