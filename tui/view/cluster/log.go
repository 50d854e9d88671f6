package cluster

import (
	"slices"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

func (t *table) drawLogs() {
	r := t.log
	r.W--
	wanted := slices.ContainsFunc(t.in.Highlights, func(h cue.Highlight) bool { return h.Part == cue.PartProgress })
	if lead := t.in.Connectivity.Leader; t.enlarged && lead != nil && (r.W >= 66 || wanted && r.W >= 24) {
		var progress frame.Rect
		r, progress = r.SplitLeft(r.W - len(" match next"))
		t.drawProgress(progress, lead)
	}
	t.f.PushClip(r)
	columns := t.window(r.W)
	if t.enlarged {
		widen(columns, r.W)
	}
	t.drawIndexes(r.Row(0), columns)
	var used uint8 // a bit for each entryState
	for i, m := range t.in.View.Members {
		used |= t.drawLog(t.cell(r, i), m, columns)
	}
	t.f.PopClip()
	t.addAreas(r, cue.PartLog)

	t.drawLogTitle(columns)
	if faults := t.faults(); t.listsFaults && len(faults) > 0 {
		t.drawFaultLine(t.box.Row(t.box.H-1).Inset(1, 0), faults)
	} else {
		t.drawLogLegend(used)
	}
}

// drawLogTitle draws the commit index and the numbers of hidden older and newer entries.
func (t *table) drawLogTitle(columns []logColumn) {
	title := []span{{" " + t.in.T("view.cluster.log.title") + " ", bold(t.c.Follower.Text)}}
	var older raft.Index
	if len(columns) > 0 {
		older = columns[0].index - 1
		if newer := t.logs.last - columns[len(columns)-1].index; newer > 0 {
			title = append(title, span{"+" + number(newer) + " → ", t.c.Strong})
		}
	}
	if i := index(t.logs.committed); t.logs.committed > 0 {
		text := fitting(t.log.W-spansWidth(title)-2, t.in.T("view.cluster.log.committed", "index", i), "commit "+i, "✓"+i)
		title = append(title, span{"· ", t.c.Dim})
		at := indent(titleRow(t.log), spansWidth(title)-1)
		at.W = min(at.W, frame.Width(text))
		t.in.AddArea(at, cue.PartCommit, raft.None)
		title = append(title, span{text + " ", t.c.Committed.Text})
	}
	if text := "· " + t.in.T("view.cluster.log.older", "n", number(older)) + " "; older > 0 {
		if spansWidth(title)+frame.Width(text) <= t.log.W {
			title = append(title, span{text, t.c.Dim})
		}
		t.line(t.names.Row(0), span{fitting(t.names.W, " ←"+number(older)+" ", "←"+number(older)), t.c.Dim})
	}
	at := titleRow(t.log)
	at.X--
	t.line(at, title...)
}

func (t *table) drawIndexes(r frame.Rect, columns []logColumn) {
	for _, c := range columns {
		style, mark := t.c.Dim, ""
		if c.index <= t.logs.committed {
			style, mark = t.c.Committed.Text, " ✓"
			if term := t.winningTerm(c.index); term != "" {
				mark = fitting(c.width-len(index(c.index))-1, " ✓ "+t.in.T("view.cluster.log.in-term", "term", term), " ✓"+term)
			}
		}
		var head frame.Rect
		head, r = r.SplitLeft(c.width + 1)
		text := fitting(c.width, " "+index(c.index)+mark, " "+index(c.index), index(c.index))
		switch c.label {
		case digitOnly:
			text = number(c.index)
		case termOnly:
			head, text = indent(head, (c.width-len(index(c.index))+1)/2), index(c.index)
		}
		t.line(head, span{text, style})
	}
}

// winningTerm returns the term of the committed entry at index i if some member has a conflicting entry there, or else
// "".
func (t *table) winningTerm(i raft.Index) (term string) {
	disputed := false
	for _, m := range t.in.View.Members {
		if e, ok := m.Raft.Entry(i); ok && t.in.View.Committed(&e) {
			term = shortTerm(e.Term)
		} else if ok && hasLog(m) {
			disputed = true
		}
	}
	if !disputed {
		return ""
	}
	return term
}

// drawLog draws a member's entries and returns the set of entry states that it drew, as a bit mask.
func (t *table) drawLog(r frame.Rect, m *state.MemberView, columns []logColumn) (used uint8) {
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
	height, x, compacted := min(t.tileHeight(), r.H), r.X, 0
	for _, c := range columns {
		if c.index < m.Raft.First {
			compacted += c.width + 1
		} else {
			used |= t.drawIndex(frame.Rect{X: x, Y: r.Y, W: c.width, H: r.H}, m, &c)
		}
		x += c.width + 1
	}
	if compacted > 0 {
		text := fitting(compacted-1, t.in.T("view.cluster.log.snapshot", "index", index(m.Raft.First-1)), "snapshot", "snap")
		t.pill(frame.Rect{X: r.X, Y: r.Y, W: compacted - 1, H: height}, t.c.MVCC.Soft, text)
	}
	return used
}

// drawIndex draws a member's tiles at one index and returns the set of entry states that it drew, as a bit mask.
func (t *table) drawIndex(r frame.Rect, m *state.MemberView, c *logColumn) (used uint8) {
	tiles, n := t.tiles(m, c.index)
	for k := range n {
		at := r.Row(k)
		if n == 1 && (c.label > 0 || t.in.Projector) {
			at.H = min(t.tileHeight(), r.H)
		}
		switch {
		case at.Empty():
			continue
		case t.blocks:
			t.drawBlock(r, &tiles[k])
		default:
			t.drawTile(at, &tiles[k], c.label)
		}
		if used |= 1 << tiles[k].state; tiles[k].state != truncated {
			t.selectable(at, view.Selection{Kind: view.Entry, Member: m.ID, Index: c.index})
		}
	}
	return used
}

func (t *table) showsTruncated(m *state.MemberView) bool {
	_, ok := t.logs.truncatedAt(m.ID, m.Raft.Last+1)
	return ok && t.enlarged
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
			t.in.AddArea(t.cell(r, int(p.ID)-1), cue.PartProgress, p.ID)
		}
	}
}

// drawLogLegend draws the legend of entry states in the bottom border. Rare states are listed only while in use.
func (t *table) drawLogLegend(used uint8) {
	r := indent(t.box.Row(t.box.H-1), min(t.log.X-t.box.X, t.box.W/16))
	r.W--
	for s := inMemory; s <= truncated; s++ {
		style, left, right := t.tileStyle(s, 0)
		style.Attrs &^= frame.Strike
		text := string(left) + t.stateWord(s) + string(right)
		if s == committed && t.box.W >= 110 {
			text = " " + t.in.T("view.cluster.legend.knows") + " "
		}
		if (s <= committed || used&(1<<s) != 0) && frame.Width(text) <= r.W {
			r = indent(r, t.line(r, span{text, style})+1-r.X)
		}
	}
	notation := t.in.T("view.cluster.legend.notation")
	if t.pitch >= bigPitch {
		notation = t.in.T("view.cluster.legend.big")
	}
	if notation = " " + notation + " "; frame.Width(notation) < r.W {
		t.line(indent(r, 1), span{notation, t.c.Dim})
	}
}
