package stage

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// columns are the places of the logs at which some member has a client's write, newest last.
type columns struct {
	at    [maxColumns]raft.Index
	width [maxColumns]int // as the widest write, and one cell of air
	n     int
	older bool // there are more
}

const (
	maxColumns = 12
	lookAt     = 64 // entries of each log that are searched for writes
)

// drawLogs draws the logs below each other, one brick a write. While the network is cut they stand by their sides.
func (p *Stage) drawLogs(r frame.Rect, s *Input) {
	g := p.reader.Connectivity()
	cols := p.columns(s)
	headings, high := 0, 1
	if g.Groups > 1 {
		if high = 1; r.H >= 4*p.ring.count+smallRows*g.Groups && r.W >= 44 && p.b.enlarges() {
			high = smallRows
		}
		headings = high * g.Groups
	}
	empty := cols.n == 0 && !written(s.View)
	if s.byLink() && r.H > headings+p.ring.count {
		r = p.drawLogsTitle(r, empty, s)
	}
	rows := min(4, max(1, (r.H-headings)/max(1, p.ring.count)))
	for i := range cols.n {
		cols.width[i] = p.brickWidth(cols.at[i], p.largeLogs(rows), s)
	}
	y := r.Y
	for side := range max(1, g.Groups) {
		if g.Groups > 1 {
			p.drawSideName(frame.Rect{X: r.X, Y: y, W: r.W, H: high}, side, s)
			y += high
		}
		for _, m := range s.View.Members {
			if p.ring.cast[m.ID-1] && (g.Groups < 2 || max(0, g.Side(m.ID)) == side) && y+min(rows, 3) <= r.Bottom() {
				p.drawLog(frame.Rect{X: r.X, Y: y, W: r.W, H: rows}, m, &cols, s)
				y += rows
			}
		}
	}
	row := frame.Rect{X: r.X, Y: y, W: r.W, H: 1}
	switch {
	case y >= r.Bottom():
	case empty && !s.byLink():
		p.b.f.TextIn(row, frame.Left, plain(s.Theme.Stage.Dim), i18n.Say(s.Lang, i18n.NothingYet))
	case cols.n > 0 && !g.Syncs():
		left, right := p.sides(true)
		text := string([]rune{left, ' ', right, ' '}) + i18n.Say(s.Lang, i18n.InMemory)
		p.b.f.TextIn(row, frame.Left, plain(s.Theme.Stage.Text), text)
	}
}

// drawLogsTitle says what the list is, and returns the room below.
func (p *Stage) drawLogsTitle(r frame.Rect, empty bool, s *Input) frame.Rect {
	title := i18n.Text("side.logs")[s.Lang]
	if empty {
		if title = i18n.Text("side.nothing-yet")[s.Lang]; frame.Width(title) > r.W {
			title = i18n.Say(s.Lang, i18n.NothingYet)
		}
	}
	top, rest := r.SplitTop(1)
	p.b.f.TextIn(top, frame.Left, plain(s.Theme.Stage.Dim), title)
	return rest
}

// drawSideName says how many members run on a side, or are there if none runs, and whether they can commit.
func (p *Stage) drawSideName(r frame.Rect, side int, s *Input) {
	g, t := p.reader.Connectivity(), &s.Theme.Stage
	all, up, can := 0, 0, false
	for _, m := range s.View.Members {
		if g.Side(m.ID) == side && g.Voter(m.ID) {
			if all++; m.Up {
				up++
			}
			can = can || g.Reaches(m.ID)
		}
	}
	n := up
	if n == 0 {
		n = all
	}
	label, st := i18n.CannotCommit, plain(t.Dim)
	if can {
		label, st = i18n.CanCommit, bold(t.Text)
	}
	text := i18n.Count(s.Lang, label, n, g.Of)
	if s.byLink() {
		words := i18n.Text("side.cannot-write")
		if can {
			words = i18n.Text("side.can-write")
		}
		text = words.In(s.Lang, "n", i18n.Number(n), "of", i18n.Number(g.Of))
	}
	if r.H >= smallRows && hasLetters(text) && smallWidth(text) <= r.W {
		p.b.small(r.X, r.Y, st, text)
		return
	}
	p.b.f.TextIn(r, frame.Left, st, text)
}

// columns finds the newest places with writes.
func (p *Stage) columns(s *Input) columns {
	var c columns
	var last raft.Index
	for _, m := range s.View.Members {
		last = max(last, m.Raft.Last)
	}
	for i := last; i > 0 && i+lookAt > last && !c.older; i-- {
		writes := slices.ContainsFunc(s.View.Members, func(m *state.MemberView) bool {
			e, ok := m.Raft.Entry(i)
			return ok && p.ring.cast[m.ID-1] && p.brick(s, m, &e) != ""
		})
		switch {
		case !writes:
		case c.n == maxColumns:
			c.older = true
		default:
			c.at[c.n] = i
			c.n++
		}
	}
	slices.Reverse(c.at[:c.n])
	return c
}

// newest is the last write in a member's log that was not refused. A member whose disk was wiped has none, and one
// without power only what its disk has.
func (p *Stage) newest(s *Input, m *state.MemberView) (raft.Entry, bool) {
	if !m.Up && len(m.Disk.Files) == 0 {
		return raft.Entry{}, false
	}
	for i := m.Raft.Last; i > 0 && i+lookAt > m.Raft.Last; i-- {
		kept := m.Up || m.DownReason != state.DownPowerOff || p.reader.Connectivity().OnDisk(m, i)
		if e, ok := m.Raft.Entry(i); ok && kept && p.brick(s, m, &e) != "" && p.took(s, m, &e) {
			return e, true
		}
	}
	return raft.Entry{}, false
}

// took says whether an entry that a member has applied changed its data. All members agree on that, until their data
// differ.
func (p *Stage) took(s *Input, m *state.MemberView, e *raft.Entry) bool {
	v := p.reader.Written(s.View, e)
	switch {
	case !p.reader.TookEffect(s.View, e):
		return false
	case !s.Violation.Splits() || m.Store == nil || v.IsZero() || m.Raft.Applied < e.Index:
		return true
	}
	return slices.ContainsFunc(m.Store.Recent(lookAt), func(x mvcc.Event) bool { return v.Made(&x) })
}

// replaced says whether a member has applied a later write of the same key.
func (p *Stage) replaced(s *Input, m *state.MemberView, e *raft.Entry) bool {
	key := p.reader.Written(s.View, e).Key
	for i := e.Index + 1; key != "" && i <= m.Raft.Applied && i < e.Index+lookAt; i++ {
		if later, ok := m.Raft.Entry(i); ok && p.reader.Written(s.View, &later).Key == key && p.took(s, m, &later) {
			return true
		}
	}
	return false
}

// copyStyle is green for what is committed, and plain for what may still be lost. A member that is down keeps it.
func (p *Stage) copyStyle(s *Input, m *state.MemberView, e *raft.Entry) frame.Style {
	t := &s.Theme.Stage
	switch {
	case !m.Up:
		return plain(t.Dim)
	case s.View.Committed(e):
		return bold(t.Safe)
	}
	return bold(t.Text)
}

// brick is what an entry of a member's log does to the keys, in a few characters; "" is nothing.
func (p *Stage) brick(s *Input, m *state.MemberView, e *raft.Entry) string {
	v := p.reader.Changes(s.View, &m.Raft, e)
	if v.IsZero() {
		return ""
	}
	key := brickKey{s.Lang, v}
	text, known := p.bricks[key]
	if !known {
		text = write(s.Lang, v)
		if p.bricks == nil || len(p.bricks) > lookAt {
			p.bricks = make(map[brickKey]string)
		}
		p.bricks[key] = text
	}
	return text
}

// brickKey is a write and the language in which it is told.
type brickKey struct {
	lang  i18n.Lang
	value explain.Value
}

// drawLog draws the log of one member: as many of the newest writes as there is room for.
func (p *Stage) drawLog(r frame.Rect, m *state.MemberView, cols *columns, s *Input) {
	t, name, st := &s.Theme.Stage, i18n.Member(m.ID), p.nameStyle(s, m)
	large, x := p.largeLogs(r.H), r.X+4
	if large {
		r.Y++
		x = r.X + 6
		p.b.small(r.X, r.Y, st, name)
	} else {
		r.Y += min(1, (r.H-1)/2)
		p.b.f.Text(r.X, r.Y, st, name)
	}
	if cols.n > 0 && m.Raft.First > 1 && m.Raft.First > min(m.Raft.Last, cols.at[cols.n-1]) { // it has a snapshot only
		row := frame.Rect{X: x, Y: r.Y, W: -1, H: 1}
		for i := 0; i < cols.n && cols.at[i] < m.Raft.First; i++ { // it reaches as far as they do
			row.W += cols.width[i]
		}
		if large {
			row.Y++
		}
		row.W = max(min(row.W, r.Right()-x), frame.Width(i18n.Say(s.Lang, i18n.AllData)))
		p.b.f.Fill(row, solid(t, t.Safe), ' ')
		p.b.f.TextIn(row, frame.Center, solid(t, t.Safe), i18n.Say(s.Lang, i18n.AllData))
		return
	}
	if !m.Up && len(m.Disk.Files) == 0 { // its log was deleted
		return
	}
	from := cols.n
	for room := r.Right() - x; from > 0; from-- {
		if room < cols.width[from-1] {
			break
		}
		room -= cols.width[from-1]
	}
	if from > 0 || cols.older {
		below := 0
		if large {
			below = smallRows - 1
		}
		p.b.f.Rune(x-1, r.Y+below, plain(t.Text), s.Theme.Glyph.Ellipsis)
	}
	for i := from; i < cols.n; i++ {
		w := cols.width[i]
		if e, ok := m.Raft.Entry(cols.at[i]); ok && p.brick(s, m, &e) != "" {
			p.drawBrick(frame.Rect{X: x, Y: r.Y, W: w - 1, H: r.H}, &e, m, s)
		}
		x += w
	}
}

// nameStyle marks the leader and members that are down.
func (p *Stage) nameStyle(s *Input, m *state.MemberView) frame.Style {
	t := &s.Theme.Stage
	switch {
	case s.Selected == m.ID:
		return solid(t, t.Text)
	case m.IsLeader():
		return bold(t.Leads)
	case !m.Up:
		return plain(t.Dim)
	}
	return bold(t.Text)
}

// roleSign is one sign for what a member is; 0 is a follower.
func (p *Stage) roleSign(s *Input, m *state.MemberView) rune {
	g := &s.Theme.Glyph
	switch {
	case !m.Up:
		return g.Down
	case m.IsLeader():
		return g.Leader
	case m.Raft.Role == raft.Candidate:
		return g.Candidate
	}
	return 0
}

// brickWidth is how wide a column is: as its widest write, and one cell of air.
func (p *Stage) brickWidth(i raft.Index, large bool, s *Input) int {
	w := 3
	for _, m := range s.View.Members {
		e, ok := m.Raft.Entry(i)
		if !ok || !p.ring.cast[m.ID-1] {
			continue
		}
		text := p.brick(s, m, &e)
		if large && hasLetters(text) {
			w = max(w, smallWidth(tall(text))+2)
		} else {
			w = max(w, frame.Width(text)+2)
		}
	}
	return w + 1
}

// largeLogs says whether the logs have large letters: a brick is as high as its letters and a cell of air.
func (p *Stage) largeLogs(rows int) bool { return rows > smallRows && p.b.enlarges() }

// drawBrick draws one entry: an outline until it is committed, then green, and solid once this member has applied it.
// What a power cut would take from this member has a broken outline and is never solid.
func (p *Stage) drawBrick(r frame.Rect, e *raft.Entry, m *state.MemberView, s *Input) {
	t := &s.Theme.Stage
	text, large := p.brick(s, m, e), p.largeLogs(r.H)
	above := r.H >= smallRows && !p.b.ascii && !t.Mono // room for half a cell
	if r.H = 1; large {
		r.H = smallRows
	}
	st, loose := bold(t.Text), !p.reader.Connectivity().OnDisk(m, e.Index)
	switch {
	case loose && m.DownReason == state.DownPowerOff && s.byLink(): // nobody has explained a broken outline: it is gone
		return
	case m.Raft.Applied >= e.Index && !p.took(s, m, e): // it changed nothing
		st = plain(t.Dim)
		p.b.f.Rune(r.X, r.Y+r.H/2, st, p.vain())
	case loose:
		if st = plain(t.Dim); s.View.Committed(e) {
			st = plain(t.Safe)
		}
		p.outline(r, loose, s)
	case !s.View.Committed(e):
		p.outline(r, loose, s)
	case m.Raft.Applied >= e.Index, s.byLink():
		if st = solid(t, t.Safe); s.byLink() && p.replaced(s, m, e) { // or one seat would seem to be sold twice
			st.A |= frame.Strike
		}
	default:
		st = frame.Style{FG: t.Safe, BG: t.Ground, A: frame.Bold}
	}
	if st.BG != 0 || st.A&frame.Reverse != 0 {
		ground := st
		ground.A &^= frame.Strike
		p.b.f.Fill(r, ground, ' ')
		if above {
			p.b.f.HLine(r.X, r.Y-1, r.W, plain(st.BG), '▄')
		}
		if above && !large {
			p.b.f.HLine(r.X, r.Bottom(), r.W, plain(st.BG), '▀')
		}
	}
	if large && hasLetters(text) {
		p.b.small(r.X+1, r.Y, st, tall(text))
		return
	}
	p.b.f.Text(r.X+1, r.Y+r.H/2, st, text)
}

// sides are those of a brick that may still be lost; those of a loose one, which is in memory only, are broken.
func (p *Stage) sides(loose bool) (left, right rune) {
	switch {
	case loose && p.b.ascii:
		return ':', ':'
	case loose:
		return '┊', '┊'
	case p.b.ascii:
		return '(', ')'
	}
	return '▏', '▕'
}

func (p *Stage) outline(r frame.Rect, loose bool, s *Input) {
	left, right := p.sides(loose)
	p.b.f.VLine(r.X, r.Y, r.H, plain(s.Theme.Stage.Text), left)
	p.b.f.VLine(r.Right()-1, r.Y, r.H, plain(s.Theme.Stage.Text), right)
}
