// Package cluster draws the cluster view, the default screen.
//
// The view has three parts. The network shows the members as cards on a ring, with their clients, the messages in
// flight and the faults (network.go). The panel next to it tracks the current election or request (panel.go). The table
// below has one row per member, with columns in the order of the write path: Raft log, WAL, MVCC store and watchers
// (table.go). layout.go decides which parts fit.
package cluster

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// View is the cluster view. It implements [view.View].
type View struct {
	summary summary
	canvas  canvas

	keepLarge bool // whether the user has enlarged the logs
	keepSmall bool // whether the user has overridden automatic enlargement; reset when that ends
}

// New returns a cluster view.
func New() *View { return &View{} }

// Name returns "cluster".
func (*View) Name() string { return "cluster" }

// Draw draws the view into r.
func (v *View) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	if r.Empty() || isEmpty(in) {
		return
	}
	f.PushClip(r)
	defer f.PopClip()

	p := v.painter(f, in)
	l := arrange(in.DrawPrograms(f, r), in, v.enlarged(in))
	if !l.table.Empty() {
		t := p.newTable(&l)
		p.watchColumn = !t.watch.Empty() && in.Shows(view.Watch)
		t.draw()
	}
	if !l.network.Empty() {
		p.drawNetwork(&l, &v.canvas)
	}
	if !l.panel.Empty() {
		p.drawPanel(l.panel, l.boxed && l.panel.H >= minPanelBox)
	}
}

func isEmpty(in *view.Input) bool { return in.View == nil || len(in.View.Members) == 0 }

func (v *View) painter(f *frame.Frame, in *view.Input) *painter {
	v.summary.update(in)
	return &painter{f: f, in: in, c: in.Colors(), summary: &v.summary}
}

// enlarged reports whether the Raft logs get most of the space.
func (v *View) enlarged(in *view.Input) bool {
	v.summary.update(in)
	wanted := in.LargeLogs || v.summary.repairing(in)
	v.keepSmall = v.keepSmall && wanted
	return in.Shows(view.Log) && (v.keepLarge || wanted && !v.keepSmall)
}
