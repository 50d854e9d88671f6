package sequence

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// columns is the horizontal layout: timestamps, lifelines and notes. Narrow screens have only the lifelines, and
// projector mode omits the timestamps.
type columns struct {
	times, lanes, notes frame.Rect
	members             int
	left, pitch         int // column of the first lifeline, and distance to the next
}

func newColumns(r frame.Rect, members int, in *view.Input) columns {
	c := columns{members: members}
	timeWidth, noteWidth := 1, 0
	if r.W >= 56 && !in.Projector {
		latest := in.Now
		if e := eventAt(in, in.End); e != nil {
			latest = max(latest, e.At)
		}
		timeWidth = max(len("> 0000ms "), len(view.FormatTimestamp(latest))+len("> "))
	}
	if r.W >= 72 {
		noteWidth = min(max(r.W/4-5, 20), 44)
	}
	c.times, c.lanes = r.SplitLeft(timeWidth)
	c.lanes, c.notes = c.lanes.SplitLeft(c.lanes.W - noteWidth)
	_, c.notes = c.notes.SplitLeft(1)
	c.pitch = max(1, min(c.lanes.W*4/(4*members+2), 32))
	c.left = c.lanes.Right() - 1 - max(c.pitch*3/8, (c.lanes.W-c.pitch*members)/2-1) - members*c.pitch
	return c
}

// x returns the column of a lifeline.
func (c *columns) x(id raft.ID) int { return c.left + int(id)*c.pitch }

// painter draws rows.
type painter struct {
	columns
	f     *frame.Frame
	in    *view.Input
	muted bool // whether the current row is in the future or outside the causal chain
}

// tone returns the style of text in the current row.
func (p *painter) tone(st frame.Style) frame.Style {
	if p.muted {
		return p.in.Colors().Dim
	}
	return st
}

// stroke draws one rune of a line, keeping the cell's background.
func (p *painter) stroke(x, y int, st frame.Style, r rune) {
	if p.muted {
		st = p.in.Colors().Line
	}
	p.f.Rune(x, y, st.On(p.f.Cell(x, y).BG), r)
}

// put draws text padded with spaces at column x, shifted if necessary to stay within the lifeline area.
func (p *painter) put(x, y int, st frame.Style, text string) frame.Rect {
	text = " " + frame.Truncate(text, p.lanes.W-2, "…") + " "
	w := frame.Width(text)
	x = max(p.lanes.X, min(x, p.lanes.Right()-w))
	if st = p.tone(st); st.BG == 0 {
		st.BG = p.f.Cell(p.lanes.X-1, y).BG
	}
	p.f.Text(x, y, st, text)
	return frame.Rect{X: x, Y: y, W: w, H: 1}
}

func (p *painter) center(x, y int, st frame.Style, text string) frame.Rect {
	return p.put(x-(frame.Width(text)+1)/2, y, st, text)
}

// header labels the lifelines with the members' names and current roles.
func (p painter) header(y int, roles event.Roles) {
	p.lanes.W += p.notes.W // the last name may reach into the margin
	name := p.in.T("view.sequence.clients")
	if frame.Width(name)+4 > p.pitch {
		name = "c"
	}
	p.center(p.x(clients), y, p.in.Colors().Neutral.Soft, name)
	for id := raft.ID(1); int(id) <= p.members; id++ {
		role, hue := roleName(p.in, roles.Of(id))
		name, st := api.MemberName(id), hue.Soft.With(frame.Bold)
		if roles.Of(id) == event.RoleLeader {
			st = hue.Solid
		}
		if room := p.pitch - len(" n1   "); room >= min(frame.Width(role), len("follower")) {
			name += " " + view.ShortenValue(role, room)
		}
		r := frame.Rect{X: p.x(id), Y: y, W: len(name), H: 1}
		if p.pitch > len(" n1 ") {
			r = p.center(p.x(id), y, st, name)
		} else if p.pitch >= len(name) {
			p.f.Text(r.X, y, st, name)
		}
		if p.in.AddTarget(p.f, r, view.Selection{Kind: view.Member, Member: id}) {
			p.f.Tint(r, frame.Style{Attrs: frame.Underline})
		}
	}
}

// lifelineRunes gives each role its own line style, so that roles are distinguishable without color.
var lifelineRunes = [...]rune{
	event.RoleNone: ' ', event.RoleDown: '┊', event.RolePaused: '╎', event.RoleLearner: '│', event.RoleFollower: '│',
	event.RolePreCandidate: '║', event.RoleCandidate: '║', event.RoleLeader: '┃',
}

func (p *painter) lifelines(y int, roles event.Roles, walls uint16) {
	c := p.in.Colors()
	p.stroke(p.x(clients), y, c.Line, '│')
	for id := raft.ID(1); int(id) <= p.members; id++ {
		role, x := roles.Of(id), p.x(id)
		hue := roleHue(c, role)
		if role >= event.RolePreCandidate && !p.muted && p.pitch >= 6 {
			p.f.Clear(frame.Rect{X: x - 1, Y: y, W: 3, H: 1}, frame.Style{BG: hue.Soft.BG})
		}
		p.stroke(x, y, hue.Text, lifelineRunes[role])
		if walls>>id&1 == 1 && p.pitch >= 3 {
			p.stroke(x+p.pitch/2, y, c.Fault.Text, '╏')
		}
	}
}

// tip returns the column in which an arrow ends: before its receiver, or at the partition that stopped it.
func (p *painter) tip(c *caption, a *arrow) int {
	step := cmp.Compare(a.to, c.from)
	if a.loss != nil && a.loss.Note.Code == event.LinkCut && p.pitch >= 4 {
		for id := int(c.from); id != int(a.to); id += step {
			if gap := min(id, id+step); c.walls>>gap&1 == 1 {
				return p.x(raft.ID(gap)) + p.pitch/2
			}
		}
	}
	return p.x(a.to) - step
}

// slot returns a screen column at which a label of the given width fits on a row's arrows without covering an
// arrowhead. The preferred position is the middle of the arrow segment nearest to the sender.
func (p *painter) slot(c *caption, width int) (x int, ok bool) {
	from := p.x(c.from)
	marks := append(make([]int, 0, maxMembers+1), from)
	for i := range c.arrows {
		marks = append(marks, p.tip(c, &c.arrows[i]))
	}
	slices.Sort(marks)
	best := p.lanes.W
	for i := 1; i < len(marks); i++ {
		left, right := marks[i-1], marks[i]
		if distance := max(left-from, from-right); right-left-1 >= width+2 && distance <= best {
			x, ok, best = (left+right+1-width-2)/2, true, distance
		}
	}
	return x, ok
}

// labelSlot returns a screen column for a row's label. Unlike slot, it may also place the label beside the arrows,
// preferably on the sender's side.
func (p *painter) labelSlot(c *caption) (x int, ok bool) {
	width := frame.Width(c.label)
	if x, ok := p.slot(c, width); ok {
		return x, true
	}
	from := p.x(c.from)
	left, right := from, from
	for _, a := range c.arrows {
		left, right = min(left, p.x(a.to)), max(right, p.x(a.to))
	}
	before, after := left-1-(width+2), right+2
	fitsBefore, fitsAfter := before >= p.lanes.X, after+width+2 <= p.lanes.Right()
	if len(c.arrows) > 1 { // a broadcast's label must be next to the sender
		fitsBefore, fitsAfter = fitsBefore && left == from, fitsAfter && right == from
	}
	if fitsBefore && (left == from || !fitsAfter) {
		return before, true
	}
	return after, fitsAfter
}

// height returns the number of lines of a row: two if its label needs a line above the arrows.
func (p *painter) height(c *caption) int {
	if c.kind == roleRow && p.notes.Empty() && c.e.Kind == event.UserCommand {
		return 2
	}
	if len(c.arrows) == 0 {
		return 1
	}
	if _, ok := p.labelSlot(c); ok && c.payload == "" {
		return 1
	}
	return 2
}

// row draws a row into r, which has the row's height.
func (p *painter) row(r frame.Rect, c *caption, above *row) {
	y := r.Bottom() - 1
	if r.H > 1 {
		p.lifelines(r.Y, above.roles, c.walls)
	}
	if c.kind == idleRow || c.kind == commandRow {
		st := c.hue.Text
		if c.kind == idleRow {
			st = p.in.Colors().Line
		}
		for x := p.lanes.X; x < p.lanes.Right(); x++ {
			p.stroke(x, y, st, '╌')
		}
	}
	p.lifelines(y, c.roles, c.walls)
	switch {
	case len(c.arrows) > 0:
		p.drawArrows(y, c)
		p.arrowLabels(r, c)
	case c.kind == roleRow:
		p.roleChips(r, c)
	case c.kind == idleRow:
		p.center(p.lanes.X+p.lanes.W/2, y, p.in.Colors().Dim, c.label)
	case c.kind == commandRow:
		p.center(p.lanes.X+p.lanes.W/2, y, c.hue.Solid, c.label)
	default:
		p.center(p.x(c.from), y, c.hue.Soft, c.label)
	}
	p.note(y, c)
}

func (p *painter) drawArrows(y int, c *caption) {
	colors, from := p.in.Colors(), p.x(c.from)
	for _, dashed := range []bool{true, false} { // draw dashed segments first, so that solid ones cover them
		for i := range c.arrows {
			a, tip := &c.arrows[i], p.tip(c, &c.arrows[i])
			step, line := cmp.Compare(tip, from), '╌'
			if !dashed {
				if line = '─'; a.delivery == inFlight {
					tip = from + int(float64(tip-from)*a.progress)
				}
			} else if a.delivery != inFlight {
				continue
			}
			for x := from + step; (tip-x)*step >= 0 && step != 0; x += step {
				if (x-from)%p.pitch != 0 {
					p.stroke(x, y, c.hue.Text, line)
				}
			}
		}
	}
	for i := range c.arrows {
		a, tip := &c.arrows[i], p.tip(c, &c.arrows[i])
		heads, st := [...]rune{delivered: '▶', inFlight: '▷', lost: '✕'}, c.hue.Text
		if a.to < c.from {
			heads[delivered], heads[inFlight] = '◀', '◁'
		}
		if a.delivery == lost {
			st = colors.Fault.Text.With(frame.Bold)
		}
		p.f.Rune(tip, y, p.tone(st).On(p.f.Cell(tip, y).BG), heads[a.delivery])
	}
	if p.in.Shows(view.WAL) && afterFsync(p.in, c.arrows) {
		p.stroke(from, y, colors.WAL.Text, '◆')
	} else {
		p.stroke(from, y, c.hue.Text, '●')
	}
}

func (p *painter) arrowLabels(r frame.Rect, c *caption) {
	colors, y := p.in.Colors(), r.Bottom()-1
	st := colors.Text
	switch {
	case c.kind == requestRow || c.payload != "" || c.kind == sendRow && c.hue == &colors.Candidate:
		st = c.hue.Text.With(frame.Bold)
	case c.hue == &colors.Neutral:
		st = colors.Dim
	case c.kind == responseRow || c.hue == &colors.Fault || r.H > 1:
		st = c.hue.Text
	}
	if r.H == 1 {
		x, _ := p.labelSlot(c)
		p.put(x, y, st, c.label)
		return
	}
	label := c.label
	if c.payload != "" {
		if x, ok := p.slot(c, frame.Width(c.payload)); ok {
			p.put(x, y, c.hue.Soft, c.payload)
		} else {
			label += "  " + c.payload
		}
	}
	x := p.x(c.from) + 1
	if !slices.ContainsFunc(c.arrows, func(a arrow) bool { return a.to > c.from }) {
		x -= frame.Width(label) + 3
	}
	p.put(x, r.Y, st, label)
}

func (p *painter) roleChips(r frame.Rect, c *caption) {
	if r.H > 1 {
		p.center(p.lanes.X+p.lanes.W/2, r.Y, p.in.Colors().Strong, c.note)
	}
	alone := c.changed&(c.changed-1) == 0
	for id := raft.ID(1); int(id) <= p.members; id++ {
		if c.changed>>id&1 == 0 {
			continue
		}
		label, hue := c.roleLabel(p.in, id)
		st := hue.Solid
		if role := c.roles.Of(id); role != event.RoleLeader && role != event.RoleDown {
			st = hue.Soft.With(frame.Bold)
		}
		switch room := p.pitch*3/4 - 2; {
		case alone:
			p.center(p.x(id), r.Bottom()-1, st, label)
		case room >= 3:
			p.center(p.x(id), r.Bottom()-1, st, frame.Truncate(label, room, "…"))
		default:
			p.f.Rune(p.x(id), r.Bottom()-1, p.tone(hue.Text), '■')
		}
	}
}

func (p *painter) note(y int, c *caption) {
	st, text := p.in.Colors().Dim, c.note
	if c.noteHue != nil {
		st = c.noteHue.Text
	} else if p.in.Projector {
		return
	}
	if dots := strings.Repeat("●", c.votes) + strings.Repeat("○", max(0, c.voters-c.votes)); c.voters > 0 &&
		frame.Width(dots)+1+frame.Width(text) <= p.notes.W {
		text = dots + " " + text
	}
	p.f.TextIn(frame.Rect{X: p.notes.X, Y: y, W: p.notes.W, H: 1}, frame.Left,
		p.tone(st).On(p.f.Cell(p.notes.X, y).BG), text)
}

func roleHue(c *theme.Colors, role event.MemberRole) *theme.Hue {
	switch role {
	case event.RoleLeader:
		return &c.Leader
	case event.RoleCandidate, event.RolePreCandidate:
		return &c.Candidate
	case event.RoleFollower:
		return &c.Follower
	case event.RoleDown, event.RolePaused:
		return &c.Fault
	}
	return &c.Neutral
}
