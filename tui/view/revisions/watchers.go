package revisions

import (
	"bytes"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

// maxEnded is the number of watchers that remain visible after their clients have canceled them.
const maxEnded = 2

// watchers returns a member's active watchers, followed by the watchers recently canceled by a compaction and by the
// last few watchers that ended for other reasons.
func watchers(in *view.Input, m *state.MemberView) []watch.Watcher {
	if !in.Shows(view.Watch) {
		return nil
	}
	list := slices.Clip(m.Watchers)
	var ended []watch.Watcher
	for _, w := range m.Cancelled {
		if w.State = watch.Cancelled; w.CompactRevision != 0 {
			list = append(list, w)
		} else {
			ended = append(ended, w)
		}
	}
	return append(list, ended[max(0, len(ended)-maxEnded):]...)
}

// hasEnded reports whether a watcher was cancelled for a reason other than a compaction.
func hasEnded(w *watch.Watcher) bool { return w.State == watch.Cancelled && w.CompactRevision == 0 }

func watcherSelection(m *state.MemberView, w *watch.Watcher) view.Selection {
	return view.Selection{Kind: view.Watcher, Member: m.ID, Op: api.OpID(w.Request)}
}

func selectedWatcher(in *view.Input, list []watch.Watcher) int {
	if in.Selection.Kind != view.Watcher {
		return -1
	}
	return slices.IndexFunc(list, func(w watch.Watcher) bool { return api.OpID(w.Request) == in.Selection.Op })
}

// request returns the watch request that created a watcher, or nil if the cluster's state no longer lists that request.
func request(in *view.Input, w *watch.Watcher) *api.Op {
	id := api.OpID(w.Request)
	if ops, _ := in.View.OpsInRange(api.OpRange{First: id, Last: id}); len(ops) > 0 {
		return ops[0]
	}
	return nil
}

// watcherLabel names a watcher's client and its range in at most width cells.
func watcherLabel(in *view.Input, w *watch.Watcher, width int) string {
	name, suffix := "", ""
	if o := request(in, w); o != nil {
		name = in.ClientName(o.Client()) + " "
	}
	if w.End != nil {
		if suffix = ".."; len(w.End) == 0 && len(bytes.Trim(w.Key, "\x00")) == 0 {
			return view.ShortenValue(name+in.T("view.revisions.all-keys"), width)
		}
	}
	return view.ShortenValue(name+view.ShortenKey(string(w.Key), width-frame.Width(name)-len(suffix))+suffix, width)
}

// watcherStatus returns the hue and a short explanation of a watcher's state.
func watcherStatus(in *view.Input, w *watch.Watcher, revision int64) (*theme.Hue, string) {
	switch c := in.Colors(); {
	case hasEnded(w):
		return &c.Neutral, in.T("view.revisions.ended", "rev", i18n.Number(w.Sent))
	case w.State == watch.Cancelled:
		return &c.Fault, in.T("view.revisions.must-list")
	case w.State == watch.Victim:
		return &c.Candidate, in.T("view.revisions.buffer-full", "n", i18n.Number(w.Queued), "of", i18n.Number(w.Buffer))
	case w.State == watch.Unsynced:
		return &c.Candidate, in.T("view.revisions.behind", "n", i18n.Number(revision-w.Position))
	case w.Queued > 0:
		return &c.Watch, in.T("view.revisions.queued", "n", i18n.Number(w.Queued), "of", i18n.Number(w.Buffer))
	case w.StartRev > revision+1:
		return &c.Watch, in.T("view.revisions.future", "rev", i18n.Number(w.StartRev))
	default:
		return &c.Watch, in.T("view.revisions.up-to-date")
	}
}

// concerns reports whether a revision contains an event for the watcher. o is the watch request, or nil if unknown.
func (g *grid) concerns(w *watch.Watcher, o *api.Op, rev int64) bool {
	var filter api.Watch
	if o != nil {
		if body, ok := o.Body.(*api.Watch); ok {
			filter = *body
		}
	}
	rows := g.from(rev, w.Key)
	for i := range rows {
		key := rows[i].KV.Key
		if w.End == nil && !bytes.Equal(key, w.Key) || len(w.End) > 0 && bytes.Compare(key, w.End) >= 0 {
			break
		}
		if rows[i].Delete && !filter.NoDelete || !rows[i].Delete && !filter.NoPut {
			return true
		}
	}
	return false
}

// drawWatcher draws a watcher as a cursor after the last revision that it has processed.
func (g *grid) drawWatcher(y int, w *watch.Watcher, detailed bool) {
	f, in, c := g.f, g.in, g.in.Colors()
	hue, status := watcherStatus(in, w, g.store.Revision)
	label, st := frame.Rect{X: g.labels.X, Y: y, W: g.labels.W - 2, H: 1}, c.Text
	if in.AddTarget(f, frame.Rect{X: label.X, Y: y, W: g.end() + cursorWidth - label.X, H: 1},
		watcherSelection(g.member, w)) {
		st = c.Motion.Solid
	}
	f.TextIn(label, frame.Left, st, watcherLabel(in, w, label.W))
	o, last := request(in, w), g.last
	if hasEnded(w) {
		last = min(last, w.Sent)
	}
	for rev := max(g.first, w.StartRev); rev <= last; rev++ {
		line, symbol := '━', '●'
		switch {
		case rev > w.Position:
			line, symbol = '╌', '◌'
		case rev > w.Sent:
			symbol = '◐'
		}
		if w.CompactRevision != 0 && rev >= w.CompactRevision {
			if rev == w.CompactRevision {
				g.mark(g.x(rev), y, hue.Text.With(frame.Bold), '✕')
			}
			r := frame.Rect{X: g.x(rev) + 2, Y: y, W: g.end() - g.x(rev) - 2, H: 1}
			g.shade(y, r.X, f.TextIn(r, frame.Left, hue.Text, "required revision has been compacted"))
			break
		}
		f.HLine(g.x(rev), y, g.width(rev), g.over(g.x(rev)+1, y, hue.Text), line)
		if g.concerns(w, o, rev) {
			f.Text(g.x(rev), y, g.over(g.x(rev)+1, y, hue.Text.With(frame.Bold)), " "+string(symbol)+" ")
		}
	}
	if hasEnded(w) {
		g.drawCursor(y, min(w.Sent, g.store.Revision)+1, " ✕ ", hue)
	} else {
		g.drawCursor(y, min(w.Position, g.store.Revision)+1, " ▶ ", hue)
	}
	g.drawWatcherState(y, w.State.String(), status, hue, detailed)
}

// drawCursor draws a watcher's cursor before revision next, or an arrow if that revision is outside the visible range.
func (g *grid) drawCursor(y int, next int64, cursor string, hue *theme.Hue) {
	switch {
	case next < g.first:
		g.f.Text(g.plot.X-2, y, hue.Solid, " ◂ ")
	case next > g.last+1:
		g.f.Text(g.end(), y, hue.Text, "━▸")
	case next > g.last:
		g.f.Text(g.end(), y, hue.Solid, cursor)
	default:
		g.f.Text(g.x(next)-2, y, hue.Solid, cursor)
	}
}

// drawWatcherState writes etcd's name for the watcher's state, with a short explanation, in the margin or else below
// the watcher.
func (g *grid) drawWatcherState(y int, name, status string, hue *theme.Hue, detailed bool) {
	r := frame.Rect{X: g.side.X, Y: y, W: g.side.W, H: 1}
	if g.side.Empty() && detailed {
		r = frame.Rect{X: g.labels.X + 1, Y: y + 1, W: g.end() - g.labels.X - 1, H: 1}
	}
	x := g.f.TextIn(r, frame.Left, hue.Text.With(frame.Bold), name) + 1
	if detailed && !g.side.Empty() {
		r.Y++
	} else if _, r = r.SplitLeft(x - r.X); frame.Width(status) > r.W {
		return
	}
	g.f.TextIn(r, frame.Left, g.in.Colors().Dim, status)
}

// elsewhere returns a note that lists the other members that have watchers, or "".
func elsewhere(in *view.Input) string {
	var names []string
	for _, m := range in.View.Members {
		if m != in.Member() && len(m.Watchers) > 0 {
			names = append(names, api.MemberName(m.ID))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return in.T("view.revisions.elsewhere", "members", strings.Join(names, " "))
}
