package cluster

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// entryState is how far an entry has come in one member's log.
type entryState uint8

const (
	inMemory entryState = iota
	onDisk
	committed   // the member knows that it is committed
	overwritten // the leader has another entry at its index, or the member has truncated it
	replacement // the leader's entry that will take the place of an overwritten one
)

// tile is an entry as it is drawn.
type tile struct {
	raft.Entry
	state entryState
	ghost bool // whether it is not in the member's log: not yet, or no longer
}

// logColumn is the place of one index in all logs.
type logColumn struct {
	index raft.Index
	tile  int // width of a tile
	width int // two tiles and an arrow wide if any member shows a replacement
}

// tiles returns what a member's row shows at an index: its entry and, if the logs are enlarged, the entry that it has
// replaced or will be replaced by. The older entry is first.
func (t *table) tiles(m *state.MemberView, i raft.Index) (list [2]tile, n int) {
	if !hasLog(m) {
		return list, 0
	}
	e, ok := m.Raft.Entry(i)
	if old, was := t.logs.truncatedAt(m.ID, i); was && t.enlarged && old.Term != e.Term {
		list[0], n = tile{old, overwritten, true}, 1
	}
	if !ok {
		return list, n
	}
	list[n] = tile{Entry: e, state: t.stateOf(m, i)}
	if n++; n == 1 && list[0].state == overwritten && t.enlarged {
		if next, ok := t.in.Connectivity.Lead.Raft.Entry(i); ok {
			list[1], n = tile{next, replacement, true}, 2
		}
	}
	return list, n
}

func (p *painter) stateOf(m *state.MemberView, i raft.Index) entryState {
	switch conflict := p.logs.conflict[m.ID-1]; {
	case conflict > 0 && i >= conflict:
		return overwritten
	case m.Up && i <= m.Raft.Commit:
		return committed
	case i <= p.durable(m):
		return onDisk
	}
	return inMemory
}

// stacked reports whether a tile has its term above its label, rather than before it.
func (t *table) stacked() bool { return t.enlarged && t.pitch > 2 }

// measure returns the column of an index, with labels of at most label cells.
func (t *table) measure(i raft.Index, label int) logColumn {
	c, pair := logColumn{index: i, tile: len(index(i))}, false
	for _, m := range t.in.View.Members {
		tiles, n := t.tiles(m, i)
		pair = pair || n == 2
		for k := range n {
			term, text := len(shortTerm(tiles[k].Term)), 0
			if label > 0 {
				text = min(label, t.labelWidth(&tiles[k].Entry))
			}
			if t.stacked() || text == 0 {
				c.tile = max(c.tile, max(term, text)+2)
			} else {
				c.tile = max(c.tile, term+text+3)
			}
		}
	}
	if c.width = c.tile; pair {
		c.width = 2*c.tile + 1
	}
	return c
}

// maxLabel is the width of the longest label of an entry.
const maxLabel = 30

func (t *table) labelWidth(e *raft.Entry) int { return frame.Width(view.EntryLabel(e, maxLabel)) }

// fitColumns returns the columns that fit into width cells and end at last. It shortens the labels, or leaves only
// the terms, until the columns reach back to first.
func (t *table) fitColumns(first, last raft.Index, width int) (columns []logColumn, label int) {
	labels := []int{maxLabel, 20, 14, 11, 8}
	if t.enlarged || width < 14 {
		labels = append(labels, 0)
	}
	for _, label = range labels {
		columns = columns[:0]
		for i, used := last, 0; i > 0; i-- {
			c := t.measure(i, label)
			if used += c.width + 1; used > width+1 {
				break
			}
			columns = append(columns, c)
		}
		if len(columns) > 0 && columns[len(columns)-1].index <= first {
			break
		}
	}
	if len(columns) == 0 && last > 0 {
		columns, label = append(columns, t.measure(last, 0)), 0
	}
	slices.Reverse(columns)
	return columns, label
}

// window returns the columns to draw: the newest, or those around the selected entry.
func (t *table) window(width int) ([]logColumn, int) {
	const least = 3
	before := func(i, n raft.Index) raft.Index { return max(i, n+1) - n }
	last := t.logs.last
	first := before(last, least-1)
	if t.enlarged && t.logs.diverges > 0 {
		first = min(first, before(t.logs.diverges, 1))
	}
	columns, label := t.fitColumns(first, last, width)
	if s := &t.in.Selection; s.Kind == view.Entry && len(columns) > 0 && s.Index < columns[0].index && s.Index > 0 {
		last = s.Index + raft.Index(len(columns)-1)/2
		if columns, label = t.fitColumns(s.Index, last, width); columns[0].index > s.Index {
			return t.fitColumns(s.Index, s.Index, width)
		}
	}
	return columns, label
}

func (t *table) drawLogs() {
	r := t.log
	r.W--
	if lead := t.in.Connectivity.Lead; t.enlarged && lead != nil && r.W >= 66 {
		var progress frame.Rect
		r, progress = r.SplitLeft(r.W - len(" match next"))
		t.drawProgress(progress, lead)
	}
	t.f.PushClip(r)
	columns, label := t.window(r.W)
	t.drawIndexes(r.Row(0), columns)
	var used uint8 // a bit for each entryState
	for i, m := range t.in.View.Members {
		used |= t.drawLog(t.cell(r, i), m, columns, label)
	}
	t.f.PopClip()

	title := []span{{" " + t.in.T("view.cluster.log.title") + " ", bold(t.c.Follower.Text)}}
	if len(columns) > 0 {
		if older := columns[0].index - 1; older > 0 {
			t.line(indent(t.names.Row(0), 1), span{"+" + number(older), t.c.Dim})
		}
		if newer := t.logs.last - columns[len(columns)-1].index; newer > 0 {
			title = append(title, span{"+" + number(newer) + " → ", t.c.Strong})
		}
	}
	if i := index(t.logs.committed); t.logs.committed > 0 {
		text := fitting(t.log.W-spansWidth(title)-2, t.in.T("view.cluster.log.committed", "index", i), "commit "+i, "✓"+i)
		title = append(title, span{"· ", t.c.Dim}, span{text + " ", t.c.Committed.Text})
	}
	at := titleRow(t.log)
	at.X--
	t.line(at, title...)
	t.drawLogLegend(used)
}

func (t *table) drawIndexes(r frame.Rect, columns []logColumn) {
	for _, c := range columns {
		style, mark := t.c.Dim, ""
		if c.index <= t.logs.committed {
			style, mark = t.c.Committed.Text, " ✓"
		}
		var head frame.Rect
		head, r = r.SplitLeft(c.width + 1)
		t.line(head, span{fitting(c.width, " "+index(c.index)+mark, " "+index(c.index), index(c.index)), style})
	}
}

// drawLog draws a member's entries and returns a bit for each state that they are in.
func (t *table) drawLog(r frame.Rect, m *state.MemberView, columns []logColumn, label int) (used uint8) {
	switch {
	case r.Empty():
		return 0
	case !hasLog(m) || m.Raft.Last == 0:
		t.line(r, span{" " + t.in.T("view.cluster.log.empty"), t.c.Dim})
		return 0
	case len(columns) > 0 && m.Raft.Last < columns[0].index && !t.showsTruncated(m):
		t.line(r, span{" ← " + t.in.T("view.cluster.log.ends", "index", index(m.Raft.Last)), t.c.Candidate.Text})
		return 0
	}
	height, x, compacted := 1, r.X, 0
	if t.stacked() {
		height = min(2, r.H)
	}
	for _, c := range columns {
		if c.index < m.Raft.First {
			compacted += c.width + 1
		}
		tiles, n := t.tiles(m, c.index)
		for k := range n {
			at := frame.Rect{X: x + k*(c.tile+1), Y: r.Y, W: c.tile, H: height}
			if k == 1 {
				t.f.Rune(at.X-1, at.Y, t.c.Strong, '→')
			}
			t.drawTile(at, &tiles[k], label)
			if used |= 1 << tiles[k].state; !tiles[k].ghost {
				t.selectable(at, view.Selection{Kind: view.Entry, Member: m.ID, Index: c.index})
			}
		}
		x += c.width + 1
	}
	if compacted > 0 {
		text := fitting(compacted-1, t.in.T("view.cluster.log.snapshot", "index", index(m.Raft.First-1)), "snapshot", "snap")
		t.pill(frame.Rect{X: r.X, Y: r.Y, W: compacted - 1, H: height}, t.c.MVCC.Soft, text)
	}
	return used
}

func (t *table) showsTruncated(m *state.MemberView) bool {
	_, ok := t.logs.truncatedAt(m.ID, m.Raft.Last+1)
	return ok && t.enlarged
}

// look returns the style of a state, and the brackets that tell it apart without color.
func (p *painter) look(s entryState) (style frame.Style, left, right rune) {
	switch s {
	case committed:
		return p.c.Committed.Soft, ' ', ' '
	case onDisk:
		return p.c.WAL.Soft, '[', ']'
	case overwritten:
		return p.c.Fault.Soft, '✗', ' '
	case replacement:
		return p.c.Leader.Text, '<', '>'
	}
	return p.c.Neutral.Soft, '(', ')'
}

func (t *table) drawTile(r frame.Rect, e *tile, label int) {
	style, left, right := t.look(e.state)
	t.f.Clear(r, style)
	t.f.Rune(r.X, r.Y, style, left)
	t.f.Rune(r.Right()-1, r.Y, style, right)
	if e.state == overwritten {
		style = style.With(frame.Strike)
	}
	text := style
	if o := t.story.request; o != nil && o.Index == e.Index && o.Term == e.Term && e.state != overwritten {
		text = t.c.Strong.Over(style)
	}
	if t.enlarged {
		style = bold(style)
	}
	inside := r.Inset(1, 0)
	end := t.line(inside, span{shortTerm(e.Term), style})
	if t.stacked() {
		inside = inside.Row(1)
	} else {
		inside = indent(inside, end+1-inside.X)
	}
	t.line(inside, span{view.EntryLabel(&e.Entry, min(label, inside.W)), text})
}

// drawProgress draws the leader's matchIndex and nextIndex for each follower.
func (t *table) drawProgress(r frame.Rect, lead *state.MemberView) {
	match, next := r.SplitLeft(len(" match"))
	t.f.TextIn(match.Row(0), frame.Right, t.c.Dim, "match")
	t.f.TextIn(next.Row(0), frame.Right, t.c.Dim, "next")
	for _, p := range lead.Raft.Progress {
		if p.ID != lead.ID && int(p.ID) <= len(t.in.View.Members) {
			t.f.TextIn(t.cell(match, int(p.ID)-1), frame.Right, t.c.Text, number(p.Match))
			t.f.TextIn(t.cell(next, int(p.ID)-1), frame.Right, t.c.Text, number(p.Next))
		}
	}
}

// drawLogLegend explains the tiles in the bottom border. The rare states are explained only while they are used.
func (t *table) drawLogLegend(used uint8) {
	r := indent(t.box.Row(t.box.H-1), min(t.log.X-t.box.X, t.box.W/16))
	r.W--
	for s := inMemory; s <= replacement; s++ {
		style, left, right := t.look(s)
		text := string(left) + t.stateWord(s) + string(right)
		if (s <= committed || used&(1<<s) != 0) && frame.Width(text) <= r.W {
			r = indent(r, t.line(r, span{text, style})+1-r.X)
		}
	}
	if key := " " + t.in.T("view.cluster.legend.notation") + " "; frame.Width(key) < r.W {
		t.line(indent(r, 1), span{key, t.c.Dim})
	}
}

func (p *painter) stateWord(s entryState) string {
	switch s {
	case onDisk:
		return p.in.T("view.cluster.legend.disk")
	case committed:
		return p.in.T("view.cluster.legend.committed")
	case overwritten:
		return p.in.T("view.cluster.legend.overwritten")
	case replacement:
		return p.in.T("view.cluster.legend.replacement")
	}
	return p.in.T("view.cluster.legend.memory")
}
