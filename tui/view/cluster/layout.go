package cluster

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

const (
	minSideBySide = 76          // minimum width for placing the panel next to the network
	minPanelBox   = 7           // minimum height for the panel to have a border
	tableChrome   = 3           // table rows other than members: title, column headers and legend
	maxBareRows   = 29          // maximum height of the network and the panel when there is no table
	bigPitch      = bigRows + 2 // minimum rows per member for large term digits in projector mode
	minNetwork    = 3           // height of one row of cards
)

// layout holds the rectangles of the view's parts. A part that does not fit has an empty rectangle.
type layout struct {
	network, panel, table frame.Rect

	boxed    bool // whether the network and the panel have borders
	enlarged bool // whether the Raft logs are enlarged
	pitch    int  // rows per member in the table
}

// arrange computes the layout for r. The result depends on the number of members but not on their state, so the parts
// move only when the logs are enlarged.
func arrange(r frame.Rect, in *view.Input, enlarged bool) layout {
	n := len(in.View.Members)
	l := layout{enlarged: enlarged}
	switch {
	case enlarged:
		l.pitch = enlargedPitch(r, n, usesBig(in))
	case in.Projector && r.H >= 24:
		r = r.Inset(0, 1)
	case in.Projector:
	case in.Hidden == view.AllLayers:
		r = r.Center(r.W, maxBareRows)
	case r.H-tableChrome-3*n >= 30:
		l.pitch = 3
	case r.H-tableChrome-2*n >= 26, r.H-tableChrome-2*n >= 16 && r.W >= minSideBySide:
		l.pitch = 2
	default:
		l.pitch = 1
	}
	top := r
	if l.pitch > 0 {
		top, l.table = r.SplitBottom(tableChrome + n*l.pitch)
		if top.H < minNetwork || enlarged && (in.Projector || top.H < 9) {
			l.table = r
			return l
		}
	}
	l.splitTop(top, in.Projector)
	return l
}

// networkHasFooter reports whether the last row of the network diagram is used to list the active faults.
func (l *layout) networkHasFooter() bool { return l.boxed || l.network.H >= 12 }

// enlargedPitch returns the number of table rows per member when the logs are enlarged. The default is three (a two-row
// entry and a blank row), more on tall screens or with large digits, and fewer if r is too short.
func enlargedPitch(r frame.Rect, members int, big bool) int {
	most := 3
	if big {
		most = bigPitch
	} else if r.H >= 50 {
		most++
	}
	return min(max((r.H-tableChrome+1)/members, 1), most)
}

// splitTop divides the space above the table between the network and the panel.
func (l *layout) splitTop(r frame.Rect, projector bool) {
	switch {
	case r.W >= minSideBySide && r.H >= 7:
		share := 38 // percent
		if projector {
			share = 34
		}
		l.network, l.panel = r.SplitLeft(r.W - min(max(r.W*share/100, 34), 64))
		l.boxed = r.H >= 11 && !projector
	case r.H >= 21 && !projector:
		l.network, l.panel = r.SplitBottom(max(minPanelBox, min(r.H-16, 12)))
		l.boxed = true
	case r.H >= 10:
		l.network, l.panel = r.SplitBottom(min(r.H/4, 5))
	case r.H > minNetwork:
		l.network, l.panel = r.SplitBottom(1)
	default:
		l.network = r
	}
}
