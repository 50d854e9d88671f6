// Package revisions draws one member's MVCC store as a grid of keys and revisions. It shows generations and tombstones,
// the compaction revision, which rows are in the write buffer or in bbolt, and the watchers' positions.
package revisions

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// View is the revisions view.
type View struct {
	model model
}

// New returns a revisions view.
func New() *View { return &View{} }

// Name implements [view.View].
func (*View) Name() string { return "revisions" }

// unavailable returns the reason why there is nothing to draw, or "".
func unavailable(in *view.Input) string {
	m := in.Member()
	switch name := api.MemberName(m.ID); {
	case m.Store == nil && m.DB.Revision > 0:
		return in.T("view.revisions.down", "member", name, "rev", i18n.Number(m.DB.Revision))
	case m.Store == nil:
		return in.T("view.revisions.no-store", "member", name)
	case m.Store.Revision < firstRevision && len(watchers(in, m)) == 0:
		return in.T("view.revisions.empty", "member", name)
	}
	return ""
}

// rows is the vertical layout.
type rows struct {
	keys, watchers         int // number of keys and watchers shown
	keyPitch, watcherPitch int // lines per key and per watcher
}

// newRows divides h lines between keys and watchers. If all items fit, each gets a second line for details and, space
// permitting, a blank line.
func newRows(h, keys, watchers int) rows {
	for _, pitch := range [][2]int{{3, 3}, {3, 2}, {2, 2}, {1, 2}} {
		if keys*pitch[0]+pitch[0]/3+watchers*pitch[1]+pitch[1]/3 <= h {
			return rows{keys, watchers, pitch[0], pitch[1]}
		}
	}
	if shown := min(watchers, h/6); shown == watchers {
		return rows{h - 2*shown, shown, 1, 2}
	}
	shown := max(0, min(watchers, max(h/3, h-keys, min(h-1, 1))))
	return rows{max(0, h-shown), shown, 1, 1}
}

// Draw implements [view.View].
func (v *View) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	f.PushClip(r)
	defer f.PopClip()
	const minWidth, chrome = 24, 5 // chrome: rows for the axis, two headings and the storage line
	if text := unavailable(in); text != "" || r.W < minWidth || r.H <= chrome {
		in.DrawEmptyState(f, r, text)
		return
	}
	legendRows := min(1, r.H/12)
	if in.Projector {
		legendRows = 0
	}
	r, legend := r.Inset(1, 0).SplitBottom(legendRows)
	g, c := v.newGrid(f, r, in), in.Colors()
	list := watchers(in, g.member)
	keys, _ := g.keys(selectedKey(in), r.H)
	space := newRows(r.H-chrome, len(keys), max(1, len(list)))
	keys, omitted := g.keys(selectedKey(in), space.keys)
	storage := r.Y + 3 + space.keyPitch/3 + len(keys)*space.keyPitch
	rule := storage + 1 + space.watcherPitch/3
	bottom := min(r.Bottom(), rule+1+len(list)*space.watcherPitch)
	if !in.Shows(view.Watch) {
		bottom = storage + 1
	}
	g.drawAxis(r.Y, bottom)
	g.drawValueHeads(r.Y + 1)
	g.drawRule(r.Y+2, "treeIndex", c.MVCC.Text, count(in, "view.revisions.more-keys", omitted))
	for i, key := range keys {
		g.drawKey(storage-(len(keys)-i)*space.keyPitch, key, space.keyPitch > 1)
	}
	g.drawStorage(storage)
	if in.Shows(view.Watch) {
		g.drawWatchers(frame.Rect{X: r.X, Y: rule, W: r.W, H: r.Bottom() - rule}, space)
	}
	f.TextIn(legend, frame.Left, c.Dim, view.FitLegend(in.T("view.revisions.legend"), legend.W))
}

func (g *grid) drawWatchers(r frame.Rect, space rows) {
	in, list := g.in, watchers(g.in, g.member)
	n := min(len(list), space.watchers)
	note := strings.TrimSpace(count(in, "view.revisions.more-watchers", len(list)-n) + "  " + elsewhere(in))
	g.drawRule(r.Y, in.T("view.revisions.watchers"), in.Colors().Watch.Text, note)
	if len(list) == 0 {
		g.f.TextIn(r.Row(1), frame.Left, in.Colors().Dim, in.T("view.revisions.no-watchers"))
	}
	first := max(0, min(len(list)-n, selectedWatcher(in, list)-n/2))
	for i := range n {
		g.drawWatcher(r.Y+1+space.watcherPitch/3+i*space.watcherPitch, &list[first+i], space.watcherPitch > 1)
	}
}

// count returns the catalog message with the given key, with the number n filled in, or "" if n is 0.
func count(in *view.Input, key string, n int) string {
	if n == 0 {
		return ""
	}
	return in.T(key, "n", i18n.Number(n))
}

// Size limits for the output of Describe.
const (
	describedRevisions = 20
	describedKeys      = 20
	describedWidth     = 40
)

// Describe implements [view.View].
func (v *View) Describe(in *view.Input) []string {
	if text := unavailable(in); text != "" {
		return []string{text}
	}
	member := in.Member()
	store, m := member.Store, &model{}
	m.sync(store, max(1, store.Revision-describedRevisions+1), store.Revision)
	lines := []string{in.T("view.revisions.summary", "member", api.MemberName(member.ID),
		"rev", i18n.Number(store.Revision), "compacted", i18n.Number(max(0, store.CompactRevision)),
		"stored", i18n.Number(store.CommittedRevision))}
	keys, omitted := m.keys(selectedKey(in), describedKeys)
	for _, key := range keys {
		lines = append(lines, view.ShortenKey(key, describedWidth)+": "+m.describeKey(in, key))
	}
	if omitted > 0 {
		lines = append(lines, count(in, "view.revisions.more-keys", omitted))
	}
	for _, w := range watchers(in, member) {
		_, status := watcherStatus(in, &w, store.Revision)
		lines = append(lines, "watch "+watcherLabel(in, &w, describedWidth)+": "+w.State.String()+", "+status)
	}
	return lines
}

func (m *model) describeKey(in *view.Input, key string) string {
	var parts []string
	version := func(kv *mvcc.KeyValue) string {
		return "rev " + i18n.Number(kv.ModRevision) + " = " + view.ShortenValue(kv.Value, describedWidth)
	}
	if kv, ok := m.before(key); ok {
		parts = append(parts, version(&kv))
	}
	for rev := m.first; rev <= m.last; rev++ {
		switch row := m.row(rev, []byte(key)); {
		case row == nil:
		case removed(row):
			parts = append(parts, "rev "+i18n.Number(rev)+" "+in.T("view.revisions.unreadable"))
		case row.Delete:
			parts = append(parts, "rev "+i18n.Number(rev)+" "+in.T("view.revisions.tombstone"))
		default:
			parts = append(parts, version(&row.KV))
		}
	}
	if len(parts) == 0 {
		return in.T("view.revisions.tombstone")
	}
	return strings.Join(parts, ", ")
}
