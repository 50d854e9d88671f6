package stage

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// ring is where the members stand. They keep their places, whatever happens to the network.
type ring struct {
	area  frame.Rect
	count int
	below bool                  // a row is kept free below the lowest members
	cast  [config.MaxNodes]bool // the members on the stage
	at    [config.MaxNodes]vec  // centre of each member, in dots of the area
	r     float64               // radius of a member, in dots
	rows  int                   // its height in cells
	rim   []dot
	disc  []block
}

// block is a cell of a solid disc: its place from the centre's cell.
type block struct {
	x, y int
	r    rune
}

// drawRing draws members, what flies between them, and the clients that talk to them.
func (p *Stage) drawRing(r frame.Rect, s *Input) {
	p.place(r, s)
	p.taken = p.taken[:0]
	p.dots.reset(r.W, r.H)
	p.drawPaths(s)
	p.drawSparks(s)
	for _, m := range s.View.Members {
		if p.ring.cast[m.ID-1] {
			p.drawRim(s, m)
		}
	}
	p.dots.flush(&p.b, r.X, r.Y)
	p.drawTear(s)
	p.drawMarks(s)
	for _, m := range s.View.Members {
		if p.ring.cast[m.ID-1] {
			p.drawMember(s, m)
		}
	}
	p.drawClients(s)
	p.drawLabels(s)
}

// onStage says whether a member is shown: those of the cluster, and all that run.
func onStage(g *explain.Connectivity, m *state.MemberView) bool { return m.Up || g.Belongs(m.ID) }

// place decides where the members stand and how large they are. It works only when something of that has changed.
func (p *Stage) place(r frame.Rect, s *Input) {
	var cast [config.MaxNodes]bool
	n := 0
	for _, m := range s.View.Members {
		if onStage(p.reader.Connectivity(), m) {
			cast[m.ID-1] = true
			n++
		}
	}
	if p.ring.area == r && p.ring.cast == cast && p.ring.below == below(s) {
		return
	}
	p.ring.area, p.ring.cast, p.ring.count, p.ring.below = r, cast, n, below(s)
	p.tear = tear{}
	if below(s) {
		r.H--
	}
	var at []vec
	for _, rows := range []int{9, 7, 5, 3} {
		p.ring.rows, p.ring.r = rows, float64(2*rows)
		at = polygon(n, float64(2*r.W), float64(4*r.H), p.ring.r)
		if apart(at) >= 2.9*p.ring.r {
			break
		}
	}
	next := 0
	for i := range cast {
		if cast[i] {
			p.ring.at[i] = at[next]
			next++
		}
	}
	p.ring.rim = rimDots(p.ring.r, min(3, p.ring.r/3))
	p.ring.disc = discBlocks(p.ring.r)
}

// below says whether what a member holds stands below it: on its rim it takes no room, but cuts the circle off.
func below(s *Input) bool { return s.Near && s.Reads }

// apart is the least distance between two places.
func apart(at []vec) float64 {
	least := math.Inf(1)
	for i := range at {
		for j := range i {
			least = min(least, at[i].dist(at[j]))
		}
	}
	return least
}

// polygon returns n places on a ring that fills the area, moved to whole cells so that all members have the same shape.
func polygon(n int, w, h, r float64) []vec {
	out := make([]vec, n)
	lo, hi := vec{9, 9}, vec{-9, -9}
	for i := range out {
		a := float64(i) / float64(n) * 2 * math.Pi
		out[i] = vec{math.Sin(a), -math.Cos(a)}
		lo = vec{min(lo.x, out[i].x), min(lo.y, out[i].y)}
		hi = vec{max(hi.x, out[i].x), max(hi.y, out[i].y)}
	}
	wide := min(w, h*1.7)
	for i, v := range out {
		x, y := stretch(v.x, lo.x, hi.x, r, wide)+(w-wide)/2, stretch(v.y, lo.y, hi.y, r, h)
		out[i] = vec{math.Round(x/2) * 2, math.Round((y-2)/4)*4 + 2}
	}
	return out
}

// stretch moves v from between lo and hi to between r and size-r.
func stretch(v, lo, hi, r, size float64) float64 {
	if hi-lo < 0.01 {
		return size / 2
	}
	return r + (v-lo)/(hi-lo)*(size-2*r)
}

// discBlocks are the cells of a solid disc, in quarters.
func discBlocks(r float64) []block {
	var out []block
	cells := int(r/2) + 1
	for cy := -cells; cy <= cells; cy++ {
		for cx := -cells; cx <= cells; cx++ {
			n := 0
			for q := range 4 {
				x, y := float64(cx*2+q%2)+0.5, float64(cy*4+q/2*2)-1
				if math.Hypot(x, y) < r {
					n |= 1 << q
				}
			}
			if n > 0 {
				out = append(out, block{cx, cy, quarters[n]})
			}
		}
	}
	return out
}

// cellOf is the cell of a place in dots.
func (p *Stage) cellOf(v vec) (x, y int) {
	return p.ring.area.X + int(math.Floor(v.x/2)), p.ring.area.Y + int(math.Floor(v.y/4))
}

// ends are the points where a path between two members leaves their rims.
func (p *Stage) ends(a, b raft.ID) (from, to vec) {
	from, to = p.ring.at[a-1], p.ring.at[b-1]
	l := from.dist(to)
	if l < 2*p.ring.r+4 {
		return from, to
	}
	return from.to(to, (p.ring.r+2)/l), to.to(from, (p.ring.r+2)/l)
}

// drawRim draws what is round a member: a follower's election timer, the frame of a candidate, the broken one of a
// member that is down.
func (p *Stage) drawRim(s *Input, m *state.MemberView) {
	t, g := &s.Theme.Stage, p.reader.Connectivity()
	c := p.ring.at[m.ID-1]
	put := func(d *dot, rank uint8, col frame.Color) {
		p.dots.set(int(c.x)+int(d.x), int(c.y)+int(d.y), rank, col)
	}
	off := rankDown
	if m.Up {
		off = rankEdge
	}
	left := timerLeft(m)
	for i := range p.ring.rim {
		d := &p.ring.rim[i]
		switch {
		case !m.Up || m.Paused:
			if int(d.turn*24)%3 != 0 && d.outer {
				put(d, off, t.Dim)
			}
		case g.Learner(m.ID):
			if int(d.turn*48)%2 == 0 && d.outer {
				put(d, rankEdge, t.Timer)
			}
		case m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate:
			put(d, rankAsks, t.Asks)
		case s.Cue != nil && s.Cue.Curtain:
			if d.outer {
				put(d, rankEdge, t.Line)
			}
		case float64(d.turn) < left:
			put(d, rankRim, t.Timer)
		case d.outer:
			put(d, rankEdge, t.Line)
		}
	}
}

// timerLeft is how much of its election timer a member has left, 0 to 1.
func timerLeft(m *state.MemberView) float64 {
	if m.Raft.Timeout == 0 {
		return 0
	}
	return 1 - float64(m.Raft.Elapsed)/float64(m.Raft.Timeout)
}

// drawMember writes the member's name, and in one word what it is.
func (p *Stage) drawMember(s *Input, m *state.MemberView) {
	t := &s.Theme.Stage
	x, y := p.cellOf(p.ring.at[m.ID-1])
	name, word := i18n.Member(m.ID), p.role(s, m)
	st, ws := bold(t.Text), bold(t.Text)
	switch {
	case m.IsLeader() && !m.Paused:
		p.drawDisc(x, y, s)
		st = solid(t, t.Leads)
		ws = st
	case !m.Up:
		st, ws = plain(t.Dim), bold(t.Lost)
	case word == i18n.Say(s.Lang, i18n.Asks):
		if ws = bold(t.Asks); s.Near { // usual letters leave room to say for what
			word = i18n.Text("side.wants-to-lead")[s.Lang]
		}
	}
	if s.Selected == m.ID || p.chosen(s, m) {
		st = solid(t, t.Text)
		name = " " + name + " "
	}
	place := frame.Rect{X: x - p.ring.rows, Y: y - p.ring.rows/2, W: 2 * p.ring.rows, H: p.ring.rows}
	p.b.f.RegionN(RegionMember, int(m.ID), place)
	p.writeName(x, y, st, ws, name, word)
	figure := cmp.Or(p.revision(s, m), space(s.Lang, m), leaseLeft(s, m))
	trouble := figure
	if disk := i18n.DiskLabel(s.Lang, m); disk != "" && m.Up {
		trouble = disk
	}
	// The lowest members have one row below them. A figure is what the moment is about, so it gets that row.
	yields := trouble != "" && trouble == figure && y+p.ring.rows/2+1 >= p.ring.area.Bottom()
	if s.Reads && (!yields || below(s)) { // the logs have given their place to the lesson
		at := y
		if below(s) {
			at++
		}
		if text, st := p.holds(s, m); text != "" {
			if p.onRim(s, x, at, st, text); at == y {
				y++
			}
		}
	}
	if trouble != "" {
		p.onRim(s, x, y, bold(t.Text), trouble)
	}
}

// revision is that of a member, while the moment is that their data differs. In a page it stays: the logs look alike.
func (p *Stage) revision(s *Input, m *state.MemberView) string {
	told := p.moment.Kind == explain.InvariantViolated && p.moment.Violation.Splits()
	if stays := s.byLink() && s.Violation.Splits() && m.Up; !told && !stays || m.Store == nil {
		return ""
	}
	return i18n.Text("side.revision").In(s.Lang, "n", strconv.FormatInt(m.Store.Revision, 10))
}

// holds is the newest write of a member: that of its log, or of its data where a snapshot has taken the log's place.
func (p *Stage) holds(s *Input, m *state.MemberView) (string, frame.Style) {
	if e, ok := p.newest(s, m); ok {
		return p.brick(s, m, &e), p.copyStyle(s, m, &e)
	}
	if m.Up && m.Store != nil && m.Raft.First > 1 {
		for _, x := range m.Store.Recent(1) {
			return write(s.Lang, explain.Value{Key: string(x.KV.Key), Value: string(x.KV.Value), Gone: x.Delete}),
				bold(s.Theme.Stage.Safe)
		}
	}
	return "", frame.Style{}
}

// onRim writes on the lower rim of a member, where any size has room for it.
func (p *Stage) onRim(s *Input, x, y int, st frame.Style, text string) {
	w := frame.Width(text) + 2
	left := x - w/2
	if s.Reads { // a text begins there
		left = min(left, p.ring.area.Right()+2-w)
	}
	box := frame.Rect{X: left, Y: y + p.ring.rows/2, W: w, H: 1}
	p.b.f.TextIn(box, frame.Left, st, " "+text+" ")
	p.taken = append(p.taken, box)
}

// RegionMember is the name of a member's place for the mouse; its number is the member's.
const RegionMember = "member"

// chosen says whether a member's name is a key now: it can be bet on, or was.
func (p *Stage) chosen(s *Input, m *state.MemberView) bool {
	return s.Cue != nil && m.Up && (s.Cue.Choose || s.Cue.Bet == m.ID)
}

// writeName writes the name in the middle, large where the member is, with the word below it.
func (p *Stage) writeName(x, y int, st, ws frame.Style, name, word string) {
	if p.roomy() {
		top := y - 1
		if word != "" {
			top--
		}
		p.b.small(x-smallWidth(name)/2, top, st, name)
		p.b.f.Text(x-frame.Width(word)/2, top+3, ws, word)
		return
	}
	if first, second, two := strings.Cut(word, " "); two && p.ring.rows > 3 { // in one row they would cross the rim
		p.b.f.Text(x-frame.Width(name)/2, y-1, st, name)
		p.b.f.Text(x-frame.Width(first)/2, y, ws, first)
		p.b.f.Text(x-frame.Width(second)/2, y+1, ws, second)
		return
	}
	p.b.f.Text(x-frame.Width(name)/2, y, st, name)
	if p.ring.rows > 3 {
		p.b.f.Text(x-frame.Width(word)/2, y+1, ws, word)
	}
}

// drawDisc draws the one thing on the stage that is solid: a leader.
func (p *Stage) drawDisc(x, y int, s *Input) {
	t := &s.Theme.Stage
	for _, b := range p.ring.disc {
		switch {
		case p.b.ascii:
			p.b.f.Rune(x+b.x, y+b.y, plain(t.Leads), '#')
		default:
			p.b.f.Rune(x+b.x, y+b.y, plain(t.Fill(t.Leads)), b.r)
		}
	}
}

// role is in one word what a member is, if it is not an ordinary follower.
func (p *Stage) role(s *Input, m *state.MemberView) string {
	g := p.reader.Connectivity()
	switch {
	case s.Cue != nil && s.Cue.Back == m.ID && m.Up:
		return i18n.Say(s.Lang, i18n.BackLabel)
	case !g.Belongs(m.ID) && s.View.IsRemoved(m.ID):
		return i18n.Say(s.Lang, i18n.RemovedLabel)
	case !m.Up && m.DownReason == state.DownNotStarted:
		return i18n.Say(s.Lang, i18n.NewLabel)
	case !m.Up:
		return i18n.Say(s.Lang, i18n.DownLabel)
	case m.Paused:
		return i18n.Say(s.Lang, i18n.PausedLabel)
	case s.View.IsForeign(m):
		return i18n.Say(s.Lang, i18n.StrangerLabel)
	case m.Raft.Role == raft.Leader:
		return i18n.Say(s.Lang, i18n.Leader)
	case m.Raft.Role == raft.Candidate, m.Raft.Role == raft.PreCandidate:
		return i18n.Say(s.Lang, i18n.Asks)
	case g.Learner(m.ID):
		return i18n.Say(s.Lang, i18n.LearnerLabel)
	case !g.Belongs(m.ID):
		return i18n.Say(s.Lang, i18n.NewLabel)
	}
	return ""
}
