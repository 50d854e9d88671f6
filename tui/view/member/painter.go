package member

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// painter draws one frame.
type painter struct {
	*layout
	f      *frame.Frame
	in     *view.Input
	m      *state.MemberView
	c      *theme.Colors // palette; gray while drawing the in-memory state of a member that is down
	route  *route
	wal    *walState
	leases *leaseList
	window window
}

// gray returns a copy of c in which all hues except Fault and Motion are gray.
func gray(c *theme.Colors) *theme.Colors {
	g := *c
	g.Text, g.Strong = c.Dim, c.Dim
	soft := frame.Style{FG: c.Dim.FG, BG: c.Neutral.Soft.BG}
	for _, hue := range g.Hues() {
		*hue = theme.Hue{Text: c.Dim, Soft: soft, Solid: soft}
	}
	g.Fault, g.Motion = c.Fault, c.Motion
	return &g
}

// storeOf returns the store of m or, if m is down, its last store. The result may be nil.
func storeOf(m *state.MemberView) *mvcc.View {
	if m.Stopped != nil {
		return m.Stopped.Store
	}
	return m.Store
}

// rowWriter writes pieces of text from left to right. The first piece that does not fit ends the row. Pieces are never
// truncated, because a truncated number would be misleading.
type rowWriter struct {
	f         *frame.Frame
	x, y, end int
}

// row returns a writer for row i of r. If i is out of range, the writer discards its input.
func (p *painter) row(r frame.Rect, i int) *rowWriter {
	if i < 0 || i >= r.H {
		return &rowWriter{f: p.f}
	}
	return &rowWriter{p.f, r.X, r.Y + i, r.Right()}
}

func (p *rowWriter) room() int { return p.end - p.x }

func (p *rowWriter) put(st frame.Style, text string) *rowWriter {
	if frame.Width(text) > p.room() {
		p.end = p.x
	} else {
		p.x = p.f.Text(p.x, p.y, st, text)
	}
	return p
}

// gap skips n cells.
func (p *rowWriter) gap(n int) *rowWriter {
	p.x = min(p.x+n, p.end)
	return p
}

// field writes a name, its value and a gap. It writes nothing unless both the name and the value fit.
func (p *painter) field(w *rowWriter, name string, st frame.Style, value string) {
	if frame.Width(name)+1+frame.Width(value) > w.room() {
		w.end = w.x
		return
	}
	w.put(p.c.Dim, name).gap(1).put(st, value).gap(2)
}

// fitting returns the first of the texts that takes at most width cells, or "".
func fitting(width int, texts ...string) string {
	for _, text := range texts {
		if frame.Width(text) <= width {
			return text
		}
	}
	return ""
}

func plus(n int64) string {
	if n <= 0 {
		return ""
	}
	return "+" + i18n.Number(n)
}

// hue returns the color of a box or arrow of the diagram.
func (p *painter) hue(of part) theme.Hue {
	switch of {
	case boxRaft, pipePropose, pipePeers:
		return p.c.Follower
	case boxCache, boxWAL, boxSnap, pipeWrite, pipeFsync, pipeLoad:
		return p.c.WAL
	case boxApply, boxLessor, pipeCommit, pipeApply, pipeResult, pipeLease:
		return p.c.Committed
	case boxIndex, boxBuffer, boxBolt, pipeMVCC, pipeRange, pipeBuffer, pipeBatch, pipeRebuild:
		return p.c.MVCC
	case boxWatch, pipeNotify, pipeDeliver:
		return p.c.Watch
	}
	return p.c.Neutral
}

// box draws the border of one box of the diagram and returns the box's content area. The title consists of layer and
// name, followed by note if there is space. count is the number of items that did not fit in the box and is always
// shown.
func (p *painter) box(of part, layer, name, note, count string) frame.Rect {
	r, hue := p.boxes[of], p.hue(of)
	if r.W < 6 || r.H < 2 {
		return frame.Rect{}
	}
	border := p.c.Line
	switch p.route.statusAt(of) {
	case done, active:
		border = hue.Text
	case failed:
		border = p.c.Fault.Text
	}
	outline := r
	if p.flat {
		outline.H++
	}
	p.f.PushClip(r)
	p.f.Box(outline, border, frame.Rounded, "", border)
	p.f.PopClip()
	end := r.Right() - 1
	if count != "" && frame.Width(count)+2 < r.W {
		end -= frame.Width(count) + 1
		p.f.Text(end, r.Y, p.c.Dim, " "+count)
	}
	title := &rowWriter{p.f, r.X + 1, r.Y, end}
	if full := " " + layer + " "; layer != "" && frame.Width(full+name)+1 <= title.room() {
		title.put(hue.Text.With(frame.Bold), full).put(p.c.Text, name+" ")
	} else {
		title.put(hue.Text.With(frame.Bold),
			fitting(title.room(), " "+name+" ", name, view.ShortenValue(name, title.room())))
	}
	if width := frame.Width(note) + 2; note != "" && width < title.room() {
		p.f.Text(end-width, r.Y, p.c.Dim, " "+note+" ")
	}
	p.boxStep(of)
	return p.inside(of)
}

// collapse draws an empty box as a single dim line at the end of the arrow that leads to the box, or omits the box in
// projector mode. It reports whether the box was collapsed. A box on the highlighted route is never collapsed.
func (p *painter) collapse(of part, name string) bool {
	r := p.boxes[of]
	if p.route.at(of) != nil || r.W < 6 || r.H < 2 {
		return false
	}
	if p.in.Projector {
		return true
	}
	y := r.Y
	if of == boxWatch {
		y = r.Bottom() - 1
	}
	p.f.HLine(r.X, y, r.W, p.c.Line, '╌')
	text := fitting(r.W-1, " "+p.in.T("view.member.vacant", "name", name)+" ", " "+name+" ")
	p.f.Text(r.X+1, y, p.c.Dim, text)
	return true
}

// boxStep writes, on the bottom border of a box, the label of the request's step that takes place in that box.
func (p *painter) boxStep(of part) {
	var shown *step
	for i := range p.route.steps {
		s := &p.route.steps[i]
		if s.box == of && s.pipe == noPart && (shown == nil || s.status > shown.status) {
			shown = s
		}
	}
	if r := p.boxes[of]; shown != nil && !p.flat {
		end := r.Right() - 1
		if of == boxRaft {
			end = min(end, r.X+r.W/2) // the commit index is written on the same border
		}
		p.stepLabel(&rowWriter{p.f, r.X + 1, r.Bottom() - 1, end}, shown, true)
	}
}

// selectable makes the area r clickable as the object s of the displayed member, and highlights r if s is selected.
func (p *painter) selectable(r frame.Rect, s view.Selection) {
	s.Member = p.m.ID
	if !r.Empty() && p.in.AddTarget(p.f, r, s) {
		p.f.Tint(r, p.c.Motion.Soft.With(frame.Bold|frame.Underline))
	}
}

// emphasis returns the style of an item, such as a log entry or key, in a box. onRoute tells whether the item belongs
// to the highlighted request. Such an item is drawn solid once the request has reached the box, and in the Motion hue
// while the box's step is active.
func (p *painter) emphasis(hue theme.Hue, box part, onRoute bool) frame.Style {
	if !onRoute || p.route.statusAt(box) < done {
		return hue.Soft
	}
	if s := p.route.current(); s != nil && s.box == box && s.status == active {
		return p.c.Motion.Solid
	}
	return hue.Solid
}
