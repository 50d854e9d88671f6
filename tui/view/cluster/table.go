package cluster

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// table draws one row per member. Each column rectangle includes the header row.
type table struct {
	*painter
	blocks   bool // whether log entries are drawn as large blocks, for the projector
	pitch    int
	enlarged bool

	listsFaults bool // whether the fault list replaces the legend because the network has no footer

	box                          frame.Rect
	names, log, wal, mvcc, watch frame.Rect
}

// newTable divides the table into columns, one per storage layer. The column of a hidden layer is left empty, and is
// removed only if all layers to its right are hidden too.
func (p *painter) newTable(l *layout) *table {
	t := &table{painter: p, pitch: l.pitch, enlarged: l.enlarged, box: l.table, listsFaults: !l.networkHasFooter()}
	if l.table.W < 60 { // omit the side borders on narrow screens
		t.box.X, t.box.W = t.box.X-1, t.box.W+2
	}
	rest := t.box.Inset(1, 1)
	nameWidth := 5
	if l.network.Empty() || l.enlarged {
		nameWidth = 9 // include the term
		if l.pitch > 2 && l.table.W >= 60 {
			nameWidth = 11 // include the role too
		}
	}
	t.names, rest = rest.SplitLeft(nameWidth)

	wal, mvcc, watch := columnWidths(l.table.W)
	if l.enlarged && (p.in.LargeLogs || p.in.Projector || l.table.W < 110) && l.table.W < 180 {
		wal, mvcc, watch = 0, 0, 0
	}
	if wal == 0 && mvcc > 0 && p.in.Shows(view.WAL) && !p.in.Shows(view.MVCC) {
		wal = len("| on disk ")
	}
	if watch == 0 && mvcc > 0 && p.in.Shows(view.Watch) && !p.in.Shows(view.WAL) {
		watch = mvcc
	}
	if !p.in.Shows(view.WAL) && p.in.Shows(view.MVCC) && len(p.in.Highlights) > 0 {
		wal = 0 // a lesson that skips the WAL has no gap in its place
	}
	const idle = len("│ Watch  ")
	if watch > idle && !p.hasWatchers() {
		mvcc, watch = mvcc+watch-idle, idle
	}
	if l.table.W >= 110 && mvcc > 0 && !l.enlarged {
		mvcc = max(mvcc, min(p.storeWidth(), l.table.W-wal-watch-47))
	}
	for _, c := range []struct {
		rect   *frame.Rect
		width  int
		layers view.Layers // this column's layer and those to its right
	}{{&t.watch, watch, view.Watch}, {&t.mvcc, mvcc, view.MVCC | view.Watch}, {&t.wal, wal, view.AllLayers &^ view.Log}} {
		if p.in.Hidden&c.layers != c.layers {
			rest, *c.rect = rest.SplitLeft(rest.W - c.width)
		}
	}
	t.log = rest
	return t
}

// columnWidths returns the widths of the columns after the Raft log, each with its separator.
func columnWidths(total int) (wal, mvcc, watch int) {
	switch {
	case total >= 150:
		return 17, total * 22 / 100, total * 16 / 100
	case total >= 110:
		return 14, 25, 18
	case total >= 94:
		return 10, 24, 17
	case total >= minSideBySide:
		return 10, 17, 11
	case total >= 56:
		return 10, 17, 0
	case total >= 34:
		return 0, max(12, min(total-31, 17)), 0
	}
	return 0, 0, 0
}

func (t *table) draw() {
	t.f.Box(t.box, t.c.Line, frame.Rounded, "", t.c.Line)
	if t.names.Empty() || t.box.H < tableChrome {
		return
	}
	for i, m := range t.in.View.Members {
		t.drawName(t.cell(t.names, i), m)
	}
	if t.in.Shows(view.Log) {
		t.drawLogs()
	}
	if r := t.open(t.wal, view.WAL, t.c.WAL, "WAL"); !r.Empty() {
		t.drawWALs(r)
		t.addAreas(r, cue.PartWAL)
	}
	if r := t.open(t.mvcc, view.MVCC, t.c.MVCC, "MVCC"); !r.Empty() {
		t.drawStores(r)
		t.addAreas(r, cue.PartStore)
	}
	if r := t.open(t.watch, view.Watch, t.c.Watch, "Watch"); !r.Empty() {
		t.drawWatchers(r)
	}
	t.drawDividers()
}

// addAreas records that a column shows the given part of each member.
func (t *table) addAreas(column frame.Rect, part cue.Part) {
	for i, m := range t.in.View.Members {
		t.in.AddArea(t.cell(column, i), part, m.ID)
	}
}

// open draws a column's separator and title, and returns the area for the column's contents.
func (t *table) open(column frame.Rect, layer view.Layers, hue theme.Hue, title string) frame.Rect {
	if column.W < 6 || !t.in.Shows(layer) {
		return frame.Rect{}
	}
	t.f.VLine(column.X, column.Y, column.H, t.c.Line, '│')
	t.line(titleRow(column), span{"▸", t.c.Dim}, span{" " + title + " ", bold(hue.Text)})
	return indent(column, 2)
}

// titleRow returns the part of the top border above a column.
func titleRow(column frame.Rect) frame.Rect {
	return frame.Rect{X: column.X, Y: column.Y - 1, W: column.W, H: 1}
}

// cell returns the i-th member's area in a column. If a member has several rows, the last row is reserved for the line
// that marks a network partition.
func (t *table) cell(column frame.Rect, i int) frame.Rect {
	rows := t.pitch
	if rows > 1 && !t.blocks && (rows > 2 || t.dividesAfter(i)) {
		rows--
	}
	return frame.Rect{X: column.X, Y: column.Y + 1 + i*t.pitch, W: column.W, H: rows}.Intersect(column)
}

func (t *table) dividesAfter(i int) bool {
	return i+1 < len(t.in.View.Members) && t.partition.side[i] != t.partition.side[i+1]
}

func (t *table) drawName(r frame.Rect, m *state.MemberView) {
	c := t.describeRole(m)
	margin := span{" ", t.c.Dim}
	if len(t.partition.sides) > 1 && t.pitch == 1 && t.partition.side[m.ID-1] != t.partition.largest() {
		margin = span{"▌", t.c.Fault.Text} // there is no row for a divider
		if len(t.partition.sides) > 2 {
			margin = span{string(rune('A' + t.partition.side[m.ID-1])), t.c.Fault.Solid}
		}
	}
	style := bold(c.hue.Text)
	if t.in.Selection.Member == m.ID {
		style = style.With(frame.Reverse)
	}
	t.line(r, margin, span{name(m.ID), style}, span{c.symbol, c.hue.Text})
	if r.W > 5 && (m.Up || m.Raft.Term > 0) {
		t.line(indent(r, 5), span{shortTerm(m.Raft.Term), t.c.Text})
		t.in.AddArea(indent(r.Row(0), 5), cue.PartTerm, m.ID)
		if r.H > bigRows && r.W > bigWidth(name(m.ID)) {
			t.drawBig(r.X+1, r.Y+1, c.hue.Text, name(m.ID))
		} else if r.H > 1 && t.pitch > 2 && frame.Width(c.role) < r.W-1 {
			t.line(indent(r.Row(1), 1), span{c.role, c.hue.Text})
		}
	}
	t.in.AddTarget(t.f, r.Row(0), view.Selection{Kind: view.Member, Member: m.ID})
}

// drawDividers draws the partition boundaries across the table, labeled with whether each side has a quorum.
func (t *table) drawDividers() {
	for i := range t.in.View.Members {
		r := t.box.Inset(1, 1).Row((i + 1) * t.pitch)
		if t.pitch == 1 || !t.dividesAfter(i) || r.Empty() {
			continue
		}
		if len(t.watches[i]) >= t.pitch && t.watchColumn {
			r.W = t.watch.X - r.X
		}
		above, under := t.sideStatus(t.partition.side[i]), t.sideStatus(t.partition.side[i+1])
		above.text, under.text = " ▲ "+above.text+"  ", " ▼ "+under.text+" "
		t.f.HLine(r.X, r.Y, r.W, t.c.Fault.Text, '╌')
		t.line(indent(r, t.names.W-1), above, under)
	}
}
