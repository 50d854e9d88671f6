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

// drawWatchers draws the last event that each watcher has received, in the row of the member that serves the watcher.
func (t *table) drawWatchers(r frame.Rect) {
	if !t.hasWatchers() {
		t.line(r, span{t.in.T("view.cluster.watch.none"), t.c.Dim})
		return
	}
	t.line(r, span{fitting(r.W, t.in.T("view.cluster.watch.head"), t.in.T("view.cluster.watch.head-short")), t.c.Dim})
	lagging := false
	for i, m := range t.in.View.Members {
		cell, ops := t.cell(r, i), t.watches[i]
		for _, o := range ops {
			lagging = lagging || watcherState(m, o) != watch.Synced
		}
		if len(ops) == 1 && cell.H > 1 && cell.W >= 14 {
			t.drawTallWatcher(cell, m, ops[0])
			continue
		}
		if len(ops) > cell.H {
			cell = frame.Rect{X: cell.X, Y: cell.Y, W: cell.W, H: t.pitch}.Intersect(r) // also use the partition divider's row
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
	}
	if title := indent(titleRow(r), len("Watch ")); lagging {
		text := fitting(title.W, "△ "+t.in.T("view.cluster.watch.behind")+" ", "")
		t.line(title, span{text, t.c.Candidate.Text})
	}
}

// watcherName returns the name of a watcher's client, with a mark if the watcher is not synced.
func (p *painter) watcherName(m *state.MemberView, o *api.Op, width int) span {
	who := view.ShortenValue(p.in.ClientName(o.Client()), width)
	if watcherState(m, o) != watch.Synced {
		return span{who + "△ ", bold(p.c.Candidate.Text)}
	}
	return span{who + " ", bold(p.c.Watch.Text)}
}

// watchedKey returns the key of a watch, with an ellipsis if it watches a range.
func watchedKey(o *api.Op, width int) string {
	if o.End() != nil {
		return view.ShortenKey(string(o.Key()), width-1) + "…"
	}
	return view.ShortenKey(string(o.Key()), width)
}

// drawTallWatcher draws a watcher in two rows: the watched key and the last event received.
func (t *table) drawTallWatcher(r frame.Rect, m *state.MemberView, o *api.Op) {
	who, verb := t.watcherName(m, o, r.W/2), t.in.T("view.cluster.watch.watches")+" "
	space := r.W - frame.Width(who.text)
	if frame.Width(verb+watchedKey(o, space)) > space {
		verb = t.in.T("view.cluster.watch.on") + " "
	}
	t.line(r, who, span{verb, t.c.Dim}, span{watchedKey(o, space-frame.Width(verb)), t.c.Text})
	seen := []span{t.lastSeen(o, r.W)}
	if n := len(o.Received); n > 0 {
		saw, rev := t.in.T("view.cluster.watch.saw")+" ", " rev "+number(lastRevision(o))
		space = r.W - frame.Width(saw)
		event := t.lastSeen(o, space)
		if e := &o.Received[n-1]; o.End() == nil && !e.Delete {
			event.text = elide(e.KV.Value, space)
		}
		seen = []span{{saw, t.c.Dim}, event, {fitting(space-frame.Width(event.text), ","+rev, rev, ""), t.c.Dim}}
	}
	t.line(r.Row(1), seen...)
	r.H = 2
	t.selectable(r, view.Selection{Kind: view.Watcher, Member: m.ID, Op: o.ID})
}

func (t *table) drawWatcher(r frame.Rect, m *state.MemberView, o *api.Op) {
	who := t.watcherName(m, o, r.W/2)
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
		text = "del " + view.ShortenKey(string(e.KV.Key), width-len("del "))
	case o.End() == nil && width < 8:
		text = view.ShortenValue(e.KV.Value, width)
	}
	return span{text, p.c.Watch.Text}
}

// watcherDetail returns a watcher's state if it is not synced, or else its last revision, or else the watched key.
func (p *painter) watcherDetail(m *state.MemberView, o *api.Op, width int) span {
	switch state := watcherState(m, o); {
	case state != watch.Synced:
		return span{state.String(), p.c.Candidate.Text}
	case len(o.Received) == 0:
		return span{"watch " + view.ShortenKey(string(o.Key()), width-len("watch ")), p.c.Dim}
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
