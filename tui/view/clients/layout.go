package clients

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

type panel int

const (
	requestsPanel panel = iota
	pathPanel
	leasesPanel
	locksPanel
	numPanels
)

const (
	minWidth = 16 // narrower panels are not drawn
	border   = 2  // rows used by a box's border
)

// selectedPanel returns the panel that shows the selection. A selected request is shown in the critical path panel.
func (v *View) selectedPanel(in *view.Input) panel {
	switch {
	case v.leases.selected(in) >= 0:
		return leasesPanel
	case v.selectedContender(in) >= 0:
		return locksPanel
	case v.selectedRequest(in) >= 0 || v.zoomed:
		return pathPanel
	}
	return requestsPanel
}

// layout returns the rectangle of each panel. If r is large enough, every panel has a fixed position.
func (v *View) layout(r frame.Rect, in *view.Input) (boxes [numPanels]frame.Rect) {
	switch {
	case v.zoomed:
		boxes[v.selectedPanel(in)] = r
	case r.W >= 96 && r.H >= 26 && !in.Projector && !v.onlyLocks():
		// The row of lease and lock panels may grow, but only into space that the requests panel does not need.
		leases, locks := max(2*len(v.leases.list), 2)+border, max(len(v.contenders)+1, 2)+border
		free := r.H - max(2*len(v.chart.Bars)+8, r.H/3)
		var bottom frame.Rect
		boxes[requestsPanel], bottom = r.SplitBottom(max(min(r.H*3/7, 28), min(leases+locks, free)))
		boxes[pathPanel], bottom = bottom.SplitLeft(r.W / 2)
		locks = max(min(locks, bottom.H/2), min(bottom.H-leases, max(locks, bottom.H/2)))
		boxes[leasesPanel], boxes[locksPanel] = bottom.SplitBottom(locks)
	default:
		for p, h := range v.stack(r.H, in) {
			boxes[p], r = r.SplitTop(h)
		}
	}
	return boxes
}

// onlyLocks reports whether the clients contend for locks without sending requests of their own. The requests panel,
// which would be empty, is then omitted.
func (v *View) onlyLocks() bool { return len(v.chart.Bars) == 0 && len(v.contenders) > 0 }

// stack lays out the panels vertically. It divides h rows among the non-empty panels, serving the selected panel first.
// The requests panel gets the remaining rows.
func (v *View) stack(h int, in *view.Input) (heights [numPanels]int) {
	const chartChrome = 5 // rows for the faults, the axis and the explanation
	var wanted [numPanels]int
	if n := len(v.chart.Bars); n > 0 {
		v.path.follow(in, v.chart.Bars[v.focus(in)].Op)
		wanted[requestsPanel], wanted[pathPanel] = n+chartChrome, len(v.path.steps(in))+2
	}
	wanted[leasesPanel], wanted[locksPanel] = 2*len(v.leases.list), len(v.contenders)
	grant := func(p panel, rows int) {
		if wanted[p] > 0 && (heights[p] > 0 || h > border) {
			more := max(0, min(min(rows, wanted[p])+border-heights[p], h))
			heights[p], h = heights[p]+more, h-more
		}
	}
	selected := v.selectedPanel(in)
	grant(selected, 2)
	for _, rows := range []int{2, 4} {
		grant(requestsPanel, rows+2)
		grant(locksPanel, rows)
		grant(leasesPanel, rows)
	}
	for _, p := range []panel{selected, requestsPanel, locksPanel, leasesPanel} {
		grant(p, wanted[p])
	}
	if h >= wanted[pathPanel] && !in.Projector { // an unselected path is shown only if it fits completely
		grant(pathPanel, wanted[pathPanel])
	}
	if v.onlyLocks() && heights[locksPanel] > 0 {
		heights[locksPanel] += h
	} else if heights[requestsPanel] > 0 || h > border {
		heights[requestsPanel] += h
	}
	return heights
}
