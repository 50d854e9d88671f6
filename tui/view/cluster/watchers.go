package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

func (s *summary) hasWatchers() bool {
	return slices.ContainsFunc(s.watches[:], func(ops []*api.Op) bool { return len(ops) > 0 })
}

// drawWatchers draws, in the row of the member that serves it, the last event that each watcher has received.
func (t *table) drawWatchers(r frame.Rect) {
	if !t.hasWatchers() {
		t.line(r, span{t.in.T("view.cluster.watch.none"), t.c.Dim})
		return
	}
	t.line(r, span{fitting(r.W, t.in.T("view.cluster.watch.head"), t.in.T("view.cluster.watch.head-short")), t.c.Dim})
	for i, m := range t.in.View.Members {
		cell, ops := t.cell(r, i), t.watches[i]
		if len(ops) > cell.H {
			cell = frame.Rect{X: cell.X, Y: cell.Y, W: cell.W, H: t.pitch}.Intersect(r) // the divider makes way
		}
		selected := slices.IndexFunc(ops, func(o *api.Op) bool { return o.ID == t.in.Selection.Op })
		first := max(0, selected+1-cell.H)
		shown := ops[min(first, len(ops)):min(len(ops), first+cell.H)]
		for k, o := range shown {
			row := cell.Row(k)
			if more := len(ops) - len(shown); more > 0 && k == len(shown)-1 {
				t.f.TextIn(row, frame.Right, t.c.Dim, "+"+number(more))
				row.W -= len(number(more)) + 2
			}
			t.drawWatcher(row, m, o)
		}
		if len(ops) == 1 && cell.H > 1 {
			t.line(indent(cell.Row(1), 3), t.watcherDetail(m, ops[0], cell.W-3))
		}
	}
}

func (t *table) drawWatcher(r frame.Rect, m *state.MemberView, o *api.Op) {
	who := span{view.Clip(t.in.ClientName(o.Client()), r.W/2) + " ", bold(t.c.Watch.Text)}
	if watcherState(m, o) != watch.Synced {
		who.style = bold(t.c.Candidate.Text)
	}
	t.line(r, who, t.lastSeen(o, r.W-frame.Width(who.text)))
	t.selectable(r, view.Selection{Kind: view.Watcher, Member: m.ID, Op: o.ID})
}

// lastSeen returns the last event that a watch has delivered to its client, in at most width cells.
func (p *painter) lastSeen(o *api.Op, width int) span {
	if len(o.Received) == 0 {
		return span{fitting(width, p.in.T("view.cluster.watch.nothing"), "–"), p.c.Dim}
	}
	e := &o.Received[len(o.Received)-1]
	text := view.KeyValue(e.KV.Key, e.KV.Value, width)
	switch {
	case e.Delete:
		text = "del " + view.Shorten(string(e.KV.Key), width-len("del "))
	case o.End() == nil && width < 8:
		text = view.Clip(e.KV.Value, width)
	}
	return span{text, p.c.Watch.Text}
}

// watcherDetail returns a watcher's state if it is not synced, and otherwise the revision or key that it is at.
func (p *painter) watcherDetail(m *state.MemberView, o *api.Op, width int) span {
	switch state := watcherState(m, o); {
	case state != watch.Synced:
		return span{state.String(), p.c.Candidate.Text}
	case len(o.Received) == 0:
		return span{"watch " + view.Shorten(string(o.Key()), width-len("watch ")), p.c.Dim}
	}
	return span{p.in.T("view.cluster.watch.revision", "rev", number(lastRevision(o))), p.c.Dim}
}

// lastRevision returns the revision of the last event that a watch has delivered, or 0.
func lastRevision(o *api.Op) int64 {
	if len(o.Received) == 0 {
		return 0
	}
	return o.Received[len(o.Received)-1].KV.ModRevision
}

func watcherState(m *state.MemberView, o *api.Op) watch.State {
	for i := range m.Watchers {
		if w := &m.Watchers[i]; w.ID == o.Watch {
			return w.State
		}
	}
	return watch.Synced
}
