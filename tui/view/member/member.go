// Package member draws the internals of one server as etcd's architecture diagram, filled with the member's data.
//
// A write moves down the left column (API, Raft, WAL), across (apply) and down the right column (treeIndex, buffer,
// bbolt). A double line separates memory from disk. The boxes always show the member's current state; the arrows
// between them are called pipes. One route is highlighted: the path of the selected or latest request, entry or
// maintenance task, drawn as lettered steps that are pending, active or done.
//
// route.go and subject.go determine the content, and layout.go determines the positions. With
// view.Input.Auth, the view draws the member's users, roles and permissions instead (auth.go).
package member

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// View is the member view.
type View struct {
	layout  layout
	journal journal
	wal     walState
	leases  leaseList
	tour    tour

	authScroll int // rows by which the user has scrolled the auth picture
}

// tour records which step of the highlighted route the user chose to have explained. The choice expires when the time
// or the selection changes.
type tour struct {
	now       clock.Time
	pos       uint64
	selection view.Selection
	step      int // 1-based; 0 if no step is chosen
}

func newTour(in *view.Input, step int) tour { return tour{in.Now, in.Pos, in.Selection, step} }

// New returns the member view.
func New() *View { return &View{} }

// Name returns "member".
func (*View) Name() string { return "member" }

// follow updates the view's caches for the member m and returns the route (request or task) to highlight.
func (v *View) follow(in *view.Input, m *state.MemberView) *route {
	v.journal.update(in, m.ID)
	v.wal.update(m)
	v.leases.update(m, in.Now)
	r := router{in: in, m: m, journal: &v.journal, wal: &v.wal}
	r.build()
	if i := v.tour.step; v.tour == newTour(in, i) && i > 0 && i <= len(r.steps) && !r.lossReport {
		r.chosen = &r.steps[i-1]
	}
	return &r.route
}

// Draw draws the selected member, or else the leader.
func (v *View) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	m := in.Member()
	if m == nil || r.Empty() {
		return
	}
	if in.Auth {
		f.PushClip(r)
		defer f.PopClip()
		v.drawAuth(f, r, in, m)
		return
	}
	if s := subjectsOf(in); v.layout.bounds != r || v.layout.subjects != s {
		v.layout = newLayout(r, s)
	}
	f.PushClip(r)
	defer f.PopClip()
	p := painter{
		layout: &v.layout, f: f, in: in, m: m, c: in.Colors(), route: v.follow(in, m), wal: &v.wal, leases: &v.leases,
	}
	p.drawHeader()
	if r.W < minWidth || r.H < 10 {
		return
	}
	p.window = p.newWindow()
	p.drawList()
	p.drawCaption()
	p.drawVerticals()
	p.drawCrossings()
	p.drawBoxes()
	p.drawClient()
	p.drawDelivery()
}

// boxParts lists the names by which a lesson can highlight each box.
var boxParts = [...][]cue.Part{
	boxAPI: {cue.PartAPI}, boxRaft: {cue.PartRaft, cue.PartLog}, boxCache: {cue.PartPageCache}, boxWAL: {cue.PartWAL},
	boxApply: {cue.PartApply}, boxLessor: {cue.PartLessor}, boxSnap: {cue.PartSnap}, boxWatch: {cue.PartWatchers},
	boxIndex: {cue.PartTreeIndex, cue.PartStore}, boxBuffer: {cue.PartBuffer, cue.PartStore},
	boxBolt: {cue.PartBolt, cue.PartStore},
}

func (p *painter) addAreas(box part) {
	for _, name := range boxParts[box] {
		p.in.AddArea(p.boxes[box], name, p.m.ID)
	}
}

// drawBoxes draws the boxes of the visible layers. The in-memory state of a member that is down is drawn in gray.
func (p *painter) drawBoxes() {
	colors, memory := p.c, p.c
	if !p.m.Up {
		memory = gray(colors)
	}
	for _, b := range [...]struct {
		part part
		draw func(*painter)
	}{
		{boxAPI, (*painter).drawAPI},
		{boxRaft, (*painter).drawRaft},
		{boxCache, (*painter).drawCache},
		{boxApply, (*painter).drawApply},
		{boxLessor, (*painter).drawLessor},
		{boxWatch, (*painter).drawWatchers},
		{boxIndex, (*painter).drawIndex},
		{boxBuffer, (*painter).drawBuffer},
		{boxSnap, (*painter).drawSnap},
		{boxBolt, (*painter).drawBolt},
		{boxWAL, (*painter).drawWAL},
	} {
		p.c = memory
		if p.boxes[b.part].Y > p.divider || b.part == boxCache && p.m.DownReason != state.DownPowerOff {
			p.c = colors
		}
		if p.in.Shows(b.part.layer()) && (b.part != boxWatch || !p.lessorReplacesWatchers()) {
			b.draw(p)
			p.addAreas(b.part)
		}
	}
	p.c = colors
}
