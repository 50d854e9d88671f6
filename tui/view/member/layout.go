package member

import "etcdscope/tui/frame"

// listRows is the height of the list of steps: one row for the title and one for each step of the longest route.
const listRows = 15

// minWidth is the width below which only the header is drawn.
const minWidth = 30

// middleBoxes lists the boxes between the diagram's left and right columns. Narrow layouts omit these boxes.
var middleBoxes = [...]part{boxApply, boxLessor, boxSnap}

// layout holds the positions of the diagram's parts. It depends only on the view's size and on a lesson's subjects, so
// parts do not move when the member's state changes. A part that does not fit has an empty rectangle.
type layout struct {
	subjects subjects

	bounds  frame.Rect
	header  frame.Rect
	strip   frame.Rect // one-row step summary, used if neither the list nor the header can show the steps
	list    frame.Rect
	caption frame.Rect
	boxes   [boxBolt + 1]frame.Rect

	left    int  // width of the column of clients and peers
	gapX    int  // columns between two boxes
	gapY    int  // rows between two boxes
	lane    int  // row of the pipe to the watching client, or -1
	divider int  // row of the line between memory and disk
	flat    bool // whether boxes are drawn without a bottom border
}

// heights holds the number of rows of each horizontal band of the diagram, from top to bottom.
type heights struct{ strip, lane, api, gap, raft, cache, file, caption int }

func (h *heights) total() int {
	const header, divider = 1, 1
	return header + h.strip + h.lane + h.api + 2*h.gap + h.raft + h.cache + divider + h.file + h.caption
}

// bands divides the height among the diagram's horizontal bands. Each band gets its minimum height, and any remaining
// rows are assigned in a fixed order of priority.
func bands(width, height int) (h heights, flat bool) {
	h = heights{api: 3, gap: 1, raft: 5, cache: 3, file: 3}
	if width < 76 {
		h.strip = 1
	}
	var none int
	lane, wrap := &h.lane, &h.caption
	if width < 76 {
		lane = &none
	}
	if width >= 160 {
		wrap = &none
	}
	order := []*int{
		&h.raft, &h.file, &h.raft, &h.caption, wrap, &h.api, &h.raft, &h.cache, &h.file, &h.raft, lane, &h.api, &h.file,
		&h.raft, &h.cache, &h.file, &h.raft, &h.raft,
	}
	if flat = height < h.total(); flat {
		h.api, h.gap, h.raft, h.cache, h.file = 2, 0, 2, 2, 2
		order = []*int{&h.raft, &h.file, &h.raft, &h.api, &h.raft, &h.file, &h.cache, &h.raft, &h.file}
	} else if height >= 42 {
		h.gap = 2 + min(height/52, 1)
	}
	for i := 0; h.total() < height; i++ {
		if i < len(order) {
			*order[i]++
		} else {
			*[]*int{&h.raft, &h.file, &h.cache, &h.raft, &h.api, &h.file}[(i-len(order))%6]++
		}
	}
	return h, flat
}

func newLayout(r frame.Rect, s subjects) layout {
	l := layout{subjects: s, bounds: r, lane: -1, gapX: 3}
	mid := 0
	switch {
	case r.W >= 160:
		l.left, mid, l.gapX = 28, 22, 6
	case r.W >= 100:
		l.left, mid, l.gapX = 22, 15, 4
	case r.W >= 76:
		l.left, mid = 9, 12
	case r.W >= 60:
		mid = 12
	}
	between := l.gapX
	if mid > 0 {
		between += mid + l.gapX
	}
	rest := max(0, r.W-l.left-between)
	right := max(rest*2/5, min(rest/2, 17))
	h, flat := bands(r.W, r.H)
	if s.disk && !flat {
		h.favorDisk()
	}
	l.flat, l.gapY = flat, h.gap
	l.header, l.strip = frame.Rect{X: r.X, Y: r.Y, W: r.W, H: 1}, frame.Rect{X: r.X, Y: r.Y + 1, W: r.W, H: h.strip}
	y := r.Y + 1 + h.strip
	if h.lane > 0 {
		l.lane = y
	}
	y += h.lane
	band := func(a, b part, height, after int) {
		l.boxes[a] = frame.Rect{X: r.X + l.left, Y: y, W: rest - right, H: height}
		l.boxes[b] = frame.Rect{X: r.Right() - right, Y: y, W: right, H: height}
		y += height + after
	}
	band(boxAPI, boxWatch, h.api, h.gap)
	band(boxRaft, boxIndex, h.raft, h.gap)
	band(boxCache, boxBuffer, h.cache, 1)
	l.divider = y - 1
	band(boxWAL, boxBolt, h.file, 0)
	l.caption = frame.Rect{X: r.X, Y: y, W: r.W, H: h.caption}
	if mid > 0 {
		l.placeMiddle(mid)
	} else if s.lessor {
		l.boxes[boxLessor] = l.boxes[boxWatch]
	}
	if top := l.boxes[boxRaft].Bottom(); l.left >= 20 && r.Bottom()-top >= listRows {
		top = min(top+l.gapY-1, r.Bottom()-listRows)
		l.list = frame.Rect{X: r.X, Y: top, W: l.left - 1, H: r.Bottom() - top}
		_, l.caption = l.caption.SplitLeft(l.left + 1)
	}
	return l
}

// placeMiddle places the apply loop, the lessor and the snapshot files between the two columns.
func (l *layout) placeMiddle(width int) {
	raft, wal := l.boxes[boxRaft], l.boxes[boxWAL]
	x := raft.Right() + l.gapX
	apply := frame.Rect{X: x, Y: raft.Y, W: width, H: min(max(raft.H/2, 4), 6, raft.H)}
	l.boxes[boxApply] = apply
	y := apply.Bottom() + min(l.gapY, 1)
	bottom := max(raft.Bottom(), min(y+4, l.divider))
	l.boxes[boxLessor] = frame.Rect{X: x, Y: y, W: width, H: bottom - y}
	l.boxes[boxSnap] = frame.Rect{X: x, Y: wal.Y, W: width, H: min(wal.H, max(3, 1+l.cellLines(boxWAL)))}
}

// inside returns the content area of a box.
func (l *layout) inside(p part) frame.Rect {
	r := l.boxes[p]
	pad := 1
	if r.W >= 26 || r.W >= 15 && (p == boxApply || p == boxLessor || p == boxSnap) {
		pad = 2
	}
	bottom := 1
	if l.flat {
		bottom = 0
	}
	return frame.Rect{X: r.X + pad, Y: r.Y + 1, W: max(0, r.W-2*pad), H: max(0, r.H-1-bottom)}
}

// cellLines returns the height of an entry in the page cache or the WAL file.
func (l *layout) cellLines(p part) int {
	rows := l.inside(p).H
	switch {
	case p == boxCache && rows >= 4, rows >= 6:
		return 3
	case p == boxCache && rows >= 2, rows >= 3:
		return 2
	}
	return 1
}

// columns returns the number of log entries that fit side by side, and the width of each entry excluding the gap. If
// long is true and the width allows, the entries get fewer and wider columns.
func (l *layout) columns(long bool) (n, width int) {
	room := l.inside(boxRaft).W
	if l.boxes[boxRaft].W-room > 2 {
		room++ // the last gap may overlap the padding
	}
	want := 10
	if long && room >= 60 {
		want = 18
	} else if long && (room >= 39 || l.cellLines(boxWAL) == 1) {
		want = 13
	}
	n = max(2, (room+1)/want)
	return n, max(0, room/n-1)
}
