package cluster

import (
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
	unsynced    // the member went down before the entry was known to be on disk
	overwritten // the leader has another entry at its index
	truncated   // the member has just removed it
	replacement // the leader's entry that will take the place of an overwritten one
)

// tile is an entry as it is drawn.
type tile struct {
	raft.Entry
	state entryState
}

// tiles returns what a member's row shows at an index: its entry and, if the logs are enlarged, the entry that it has
// replaced or will be replaced by. The older entry is first.
func (t *table) tiles(m *state.MemberView, i raft.Index) (list [2]tile, n int) {
	if !hasLog(m) {
		return list, 0
	}
	e, ok := m.Raft.Entry(i)
	if old, was := t.logs.truncatedAt(m.ID, i); was && t.enlarged && old.Term != e.Term {
		list[0], n = tile{old, truncated}, 1
	}
	if !ok {
		return list, n
	}
	list[n] = tile{Entry: e, state: t.stateOf(m, i)}
	if n++; n == 1 && list[0].state == overwritten && t.enlarged {
		if next, ok := t.in.Connectivity.Leader.Raft.Entry(i); ok {
			list[1], n = tile{next, replacement}, 2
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
	case !m.Up:
		return unsynced
	}
	return inMemory
}

// tileHeight returns the number of rows of a tile that has a label.
func (t *table) tileHeight() int {
	switch {
	case t.pitch >= bigPitch:
		return bigRows + 1
	case t.stacked():
		return 2
	}
	return 1
}

// stacked reports whether a tile has its term above its label, rather than before it.
func (t *table) stacked() bool { return t.enlarged && t.pitch > 2 }

// look returns the style of a state, and the brackets that tell it apart without color.
func (p *painter) look(s entryState) (style frame.Style, left, right rune) {
	switch s {
	case committed:
		return p.c.Committed.Soft, ' ', ' '
	case onDisk:
		return p.c.WAL.Soft, '[', ']'
	case unsynced:
		return p.c.Fault.Text, '(', ')'
	case overwritten:
		return p.c.Fault.Soft.With(frame.Strike), '✗', ' '
	case truncated:
		return p.c.Fault.Text.With(frame.Strike), '✗', ' '
	case replacement:
		if p.c.Leader.Soft.BG == 0 {
			return p.c.Leader.Soft, '+', ' '
		}
		return p.c.Leader.Soft, ' ', ' '
	}
	return p.c.Neutral.Soft, '(', ')'
}

func (t *table) drawTile(r frame.Rect, e *tile, label int) {
	style, left, right := t.look(e.state)
	edge := frame.Style{FG: style.FG, BG: style.BG}
	t.f.Clear(r, edge)
	if label == digitOnly {
		t.line(r, span{number(e.Term), style})
		return
	}
	t.f.Rune(r.X, r.Y, edge, left)
	t.f.Rune(r.Right()-1, r.Y, edge, right)
	text := style
	if o := t.story.request; o != nil && o.Index == e.Index && o.Term == e.Term && e.state <= committed {
		text = t.c.Strong.Over(style)
	}
	if t.enlarged {
		style = bold(style)
	}
	inside := r.Inset(1, 0)
	if label == termOnly {
		t.f.TextIn(inside, frame.Center, style, shortTerm(e.Term))
		return
	}
	if r.H > bigRows {
		t.f.TextIn(inside, frame.Center, text, t.labels.get(&e.Entry, min(label, inside.W)))
		term := number(e.Term)
		t.drawBig(r.Center(bigWidth(term), r.H).X, r.Y+1, edge, term)
		return
	}
	end := t.line(inside, span{shortTerm(e.Term), style})
	if t.stacked() {
		inside = inside.Row(1)
	} else {
		inside = indent(inside, end+1-inside.X)
	}
	t.line(inside, span{t.labels.get(&e.Entry, min(label, inside.W)), text})
}

func (p *painter) stateWord(s entryState) string {
	switch s {
	case onDisk:
		return p.in.T("view.cluster.legend.disk")
	case committed:
		return p.in.T("view.cluster.legend.committed")
	case overwritten:
		return p.in.T("view.cluster.legend.overwritten")
	case unsynced:
		return p.in.T("view.cluster.legend.unsynced")
	case truncated:
		return p.in.T("view.cluster.legend.truncated")
	case replacement:
		return p.in.T("view.cluster.legend.replacement")
	}
	return p.in.T("view.cluster.legend.memory")
}

// labelCache holds the labels of entries, which every member shows in every frame. An entry's data never changes, so
// its address identifies it.
type labelCache map[labelKey]string

type labelKey struct {
	data  *byte
	width int
}

func (c *labelCache) get(e *raft.Entry, width int) string {
	const capacity = 1024
	if len(e.Data) == 0 {
		return view.EntryLabel(e, width)
	}
	key := labelKey{&e.Data[0], width}
	label, ok := (*c)[key]
	if !ok {
		if *c == nil || len(*c) >= capacity {
			*c = labelCache{}
		}
		label = view.EntryLabel(e, width)
		(*c)[key] = label
	}
	return label
}
