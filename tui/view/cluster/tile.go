package cluster

import (
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// entryState is the durability and commit state of an entry in one member's log.
type entryState uint8

// Entry states. Green always means that the member knows the entry is committed, and parentheses mean that the entry is
// not on the member's disk.
const (
	inMemory entryState = iota
	onDisk
	committed      // the member knows, or knew before it stopped, that the entry is committed
	committedEarly // committed by a quorum before this member's own fsync completed
	lost           // lost in the member's crash or power loss
	overwritten    // the leader has a different entry at this index
	truncated      // recently truncated by the member
)

// tile is a log entry together with its display state.
type tile struct {
	raft.Entry
	state entryState
}

// tiles returns the log entries to draw for a member at index i: the current entry and, if the logs are enlarged, the
// entry that was recently truncated at that index.
func (t *table) tiles(m *state.MemberView, i raft.Index) (list [2]tile, n int) {
	if !hasLog(m) {
		return list, 0
	}
	e, ok := m.Raft.Entry(i)
	if ok {
		list[0], n = tile{e, t.stateOf(m, i)}, 1
	}
	if old, was := t.logs.truncatedAt(m.ID, i); was && t.enlarged && old.Term != e.Term && n < t.pitch {
		list[n] = tile{old, truncated}
		n++
	}
	return list, n
}

func (p *painter) stateOf(m *state.MemberView, i raft.Index) entryState {
	tail := &p.logs.tails[m.ID-1]
	stored := i <= tail.durable || tail.survived > 0 && i >= tail.survived
	switch conflict := p.logs.conflict[m.ID-1]; {
	case tail.lost > 0 && i >= tail.lost:
		return lost
	case conflict > 0 && i >= conflict:
		return overwritten
	case i <= m.Raft.Commit && stored:
		return committed
	case i <= m.Raft.Commit:
		return committedEarly
	case stored:
		return onDisk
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

// stacked reports whether a log entry is drawn with its term above its label, rather than on the same line.
func (t *table) stacked() bool { return t.enlarged && t.pitch > 2 }

// tileStyle returns the style for an entry state and the brackets that identify the state without color. In projector
// mode the hue indicates the term, as in the Raft paper's figures, and committed entries are solid. Term 0 selects the
// neutral hue for the legend.
func (p *painter) tileStyle(s entryState, term raft.Term) (style frame.Style, left, right rune) {
	known, stored, red := p.c.Committed.Soft, p.c.WAL.Soft, p.c.Fault.Soft.With(frame.Strike)
	if p.in.Projector {
		hue := [...]theme.Hue{p.c.Follower, p.c.MVCC, p.c.WAL}[term%3]
		if term == 0 {
			hue = p.c.Neutral
		}
		known, stored, red = hue.Solid, bold(hue.Soft), p.c.Fault.Solid
	}
	switch s {
	case committed:
		return known, ' ', ' '
	case committedEarly:
		if known.BG == 0 {
			return known, '(', '✓'
		}
		return known, '(', ')'
	case onDisk:
		return stored, '[', ']'
	case overwritten:
		return red, '✗', ' '
	case lost, truncated:
		return p.c.Fault.Text.With(frame.Strike), '✗', ' '
	}
	return p.c.Neutral.Soft, '(', ')'
}

func (t *table) drawTile(r frame.Rect, e *tile, label int) {
	style, left, right := t.tileStyle(e.state, e.Term)
	edge := frame.Style{FG: style.FG, BG: style.BG}
	t.f.Clear(r, edge)
	if label == digitOnly {
		t.line(r, span{number(e.Term), style})
		return
	}
	t.f.Rune(r.X, r.Y, edge, left)
	t.f.Rune(r.Right()-1, r.Y, edge, right)
	text := style
	if o := t.subject.request; o != nil && o.Index == e.Index && o.Term == e.Term && e.state < lost && !t.in.Projector {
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
	if r.H > 1 {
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
	case committedEarly:
		return p.in.T("view.cluster.legend.committed-early")
	case lost:
		return p.in.T("view.cluster.legend.lost")
	case truncated:
		return p.in.T("view.cluster.legend.truncated")
	}
	return p.in.T("view.cluster.legend.memory")
}

// labelCache caches entry labels, which are drawn for every member in every frame. An entry's data is immutable, so its
// address serves as the key.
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
