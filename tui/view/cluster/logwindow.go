package cluster

import (
	"slices"
	"strconv"

	"etcdscope/cluster/command/cue"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Special label widths that show only the term of an entry.
const (
	termOnly  = 0  // " t4 "
	digitOnly = -1 // "4", as in Figure 7 of the Raft paper
)

// logColumn is the column for one index across all logs.
type logColumn struct {
	index raft.Index
	label int // width of the longest label, termOnly or digitOnly
	width int
}

// measure returns the column of an index, with labels of at most label cells.
func (t *table) measure(i raft.Index, label int) logColumn {
	c := logColumn{index: i, label: label, width: len(number(i))}
	for _, m := range t.in.View.Members {
		tiles, n := t.tiles(m, i)
		for k := range n {
			switch term := len(shortTerm(tiles[k].Term)); {
			case label == digitOnly:
				c.width = max(c.width, term-1)
			case label == termOnly:
				c.width = max(c.width, term+2)
			case t.pitch >= bigPitch && n == 1:
				c.width = max(c.width, max(bigWidth(number(tiles[k].Term)), min(label, t.labelWidth(&tiles[k].Entry)))+2)
			case t.stacked() && n == 1:
				c.width = max(c.width, max(term, min(label, t.labelWidth(&tiles[k].Entry)))+2)
			default:
				c.width = max(c.width, term+min(label, t.labelWidth(&tiles[k].Entry))+3)
			}
		}
	}
	if label != digitOnly {
		c.width = max(c.width, len(index(i)), len("snap"))
	}
	return c
}

// maxLabel is the width of the longest label of an entry.
const maxLabel = 30

func (t *table) labelWidth(e *raft.Entry) int { return frame.Width(t.labels.get(e, maxLabel)) }

// extend prepends columns for earlier log indexes until width cells are used. last is the log index of the last of the
// given columns.
func (t *table) extend(columns []logColumn, last raft.Index, label, width int) []logColumn {
	for _, c := range columns {
		width -= c.width + 1
	}
	for i := last - raft.Index(len(columns)); i > 0; i-- {
		c := t.measure(i, label)
		if width -= c.width + 1; width < -1 {
			break
		}
		columns = slices.Insert(columns, 0, c)
	}
	return columns
}

// fitColumns returns the log columns that fit in width cells and end at index last. If the columns do not reach back to
// index first, fitColumns makes them narrower in stages: it shortens the labels, then shows only the term for older
// entries, and finally shows only the term for all entries.
func (t *table) fitColumns(first, last raft.Index, width int) (columns []logColumn) {
	reaches := func() bool { return len(columns) > 0 && columns[0].index <= first }
	for _, label := range [...]int{maxLabel, 20, 16, 14, 11, 8} {
		if columns = t.extend(columns[:0], last, label, width); reaches() {
			return columns
		}
		if !t.enlarged && label <= 16 && label >= 14 && len(columns) == 2 && width >= 38 {
			break // prefer two readable entries to three truncated ones
		}
	}
	columns = t.extend(columns, last, termOnly, width)
	for _, label := range [...]int{termOnly, digitOnly} {
		if t.enlarged && !reaches() {
			columns = t.extend(columns[:0], last, label, width)
		}
	}
	return columns
}

// widen distributes some of the unused width among the columns.
func widen(columns []logColumn, width int) {
	const most = 4
	for _, c := range columns {
		width -= c.width + 1
	}
	for i := range columns {
		columns[i].width += max(0, min(most, width/len(columns))) &^ 1
	}
}

// window returns the columns to draw: the newest, or those around the selected entry.
func (t *table) window(width int) []logColumn {
	const least = 3
	before := func(i, n raft.Index) raft.Index { return max(i, n+1) - n }
	last := t.logs.last
	first := before(last, least-1)
	if t.enlarged && t.logs.diverges > 0 {
		first = min(first, before(t.logs.diverges, 1))
	}
	columns := t.fitColumns(first, last, width)
	if at := t.anchor(); len(columns) > 0 && at < columns[0].index && at > 0 {
		last = min(last, at+raft.Index(len(columns))/2)
		columns = t.fitColumns(min(at, before(last, least-1)), last, width)
		if len(columns) == 0 || columns[0].index > at {
			return t.fitColumns(at, at, width)
		}
	}
	return columns
}

// anchor returns the index that must be visible: that of the selected entry or the first highlighted one, or 0.
func (t *table) anchor() raft.Index {
	if s := &t.in.Selection; s.Kind == view.Entry {
		return s.Index
	}
	for _, h := range t.in.Highlights {
		if i, err := strconv.ParseUint(h.Value, 10, 64); err == nil && h.Part == cue.PartEntry {
			return raft.Index(i)
		}
	}
	return 0
}
