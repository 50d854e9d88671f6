package revisions

import (
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// drawKey draws a key's versions in row y and, if detailed is true, their details in the next row. Each generation of
// the key is drawn as a band from the key's creation to its tombstone.
func (g *grid) drawKey(y int, key string, detailed bool) {
	f, in, c := g.f, g.in, g.in.Colors()
	label, st := frame.Rect{X: g.labels.X, Y: y, W: g.labels.W - 1, H: 1}, c.Text.With(frame.Bold)
	if _, indexed := g.store.Key(key); indexed {
		in.AddTarget(f, label, view.Selection{Kind: view.Key, Member: g.member.ID, Key: key})
	} else {
		st = c.Dim
	}
	if key == selectedKey(in) {
		st = c.Motion.Solid
	}
	f.TextIn(label, frame.Left, st, view.ShortenKey(key, label.W))
	var rows []*mvcc.Row
	for rev := g.first; rev <= g.last; rev++ {
		if row := g.row(rev, []byte(key)); row != nil {
			rows = append(rows, row)
		}
	}
	until := func(i int) int { // until(i) is the column where the version before rows[i] ends
		if i < len(rows) {
			return g.x(rows[i].Revision.Main) + 1
		}
		return g.end()
	}
	if kv, ok := g.before(key); ok {
		g.drawVersion(frame.Rect{X: g.plot.X, Y: y, W: until(0) - g.plot.X, H: 1}, '◂', &kv, false)
	}
	free := g.plot.X
	for i, row := range rows {
		r := frame.Rect{X: until(i), Y: y, W: until(i+1) - until(i), H: 1}
		g.drawRow(r, row)
		if !removed(row) {
			in.AddTarget(f, frame.Rect{X: r.X, Y: y, W: g.pitch - 1, H: 1},
				view.Selection{Kind: view.Key, Member: g.member.ID, Key: key, Revision: row.Revision.Main})
		}
		if detailed {
			r.Y, r.W = y+1, r.W-1
			if i+1 < len(rows) && rows[i+1].Delete && !row.Delete { // leave space for the tombstone's label
				r.W = min(r.W, until(i+2)-r.X-frame.Width(in.T("view.revisions.tombstone"))-2)
			}
			free = g.drawDetail(r, row, free)
		}
	}
	g.drawValues(y, key)
}

// drawRow draws one put or delete of a key at the left edge of r. The area r extends to the key's next change.
func (g *grid) drawRow(r frame.Rect, row *mvcc.Row) {
	c := g.in.Colors()
	switch {
	case removed(row) && row.Delete:
		g.mark(r.X, r.Y, c.Dim, '✕')
	case removed(row):
		g.mark(r.X, r.Y, c.Dim, '○')
		g.shade(r.Y, r.X, g.f.Text(r.X+2, r.Y, c.Dim.With(frame.Strike), view.ShortenValue(row.KV.Value, r.W-3)))
	case row.Delete:
		g.f.Text(r.X-1, r.Y, c.Fault.Solid, " ✕ ")
	default:
		g.drawVersion(r, '●', &row.KV, row.Revision.Main == g.store.Revision)
	}
}

// drawVersion draws a value on the band r, which spans the revisions during which the value is current.
func (g *grid) drawVersion(r frame.Rect, symbol rune, kv *mvcc.KeyValue, newest bool) {
	hue := g.in.Colors().MVCC
	st := hue.Soft.With(frame.Bold)
	if newest {
		st = hue.Solid
	}
	g.f.Fill(r, hue.Soft, '─')
	text := string(symbol)
	switch value := view.ShortenValue(kv.Value, r.W-3); {
	case r.W > 6 && value != "":
		text += " " + value + " "
	case r.W > 2:
		text += view.ShortenValue(kv.Value, r.W-1)
	}
	g.f.Text(r.X, r.Y, st, text)
}

// drawDetail draws the details of one put or delete in r. free is the first unused screen column; a tombstone's label
// may extend left as far as that column. drawDetail returns the next unused column.
func (g *grid) drawDetail(r frame.Rect, row *mvcc.Row, free int) int {
	c := g.in.Colors()
	text, st := g.in.T("view.revisions.tombstone"), c.Fault.Text
	switch x := r.Right() - frame.Width(text); {
	case removed(row):
		return free
	case !row.Delete:
		text, st = g.versionLabel(row, r.W), c.Dim
	case x >= r.X:
	case x >= free:
		r.X, r.W = x, r.Right()-x
	default:
		return free
	}
	if text == "" {
		return free
	}
	end := g.f.TextIn(r, frame.Left, st, text)
	g.shade(r.Y, r.X, end)
	return end + 1
}

// versionLabel returns the version number of a put, with any note about the put, in at most width cells. The label is
// never abbreviated to the form "v2", which could be mistaken for a value.
func (g *grid) versionLabel(row *mvcc.Row, width int) string {
	n, remark := i18n.Number(row.KV.Version), g.remark(row)
	labels := []string{"version " + n, "ver " + n}
	if g.in.Projector {
		labels = []string{remark}
	} else if remark != "" {
		labels = append([]string{"version " + n + " · " + remark, "ver " + n + " · " + remark}, labels...)
	}
	for _, label := range labels {
		if frame.Width(label) <= width {
			return label
		}
	}
	return ""
}

// remark returns a note if a put was kept by a compaction, has a lease or starts a new generation, or else "".
func (g *grid) remark(row *mvcc.Row) string {
	switch {
	case row.Revision.Main < g.store.CompactRevision:
		return g.in.T("view.revisions.kept")
	case row.KV.Lease != 0:
		return g.in.T("view.revisions.leased")
	case row.KV.Version == 1:
		if h, _ := g.store.Key(string(row.KV.Key)); len(h.Generations) > 0 && h.Generations[0].Created != row.Revision {
			return g.in.T("view.revisions.generation")
		}
	}
	return ""
}

// valueColumns returns the areas for the value at the selected revision (empty if none is selected) and the latest
// value.
func (g *grid) valueColumns(y int) (then, now frame.Rect) {
	r := frame.Rect{X: g.side.X, Y: y, W: g.side.W, H: 1}
	if g.selected == 0 {
		return frame.Rect{}, r
	}
	then, now = r.SplitLeft(r.W/2 + 1)
	then.W--
	return then, now
}

func (g *grid) drawValueHeads(y int) {
	then, now := g.valueColumns(y)
	head := "--rev " + i18n.Number(g.selected)
	if len(head) > then.W {
		head = "@" + i18n.Number(g.selected)
	}
	g.f.TextIn(then, frame.Left, g.in.Colors().Strong, head)
	g.f.TextIn(now, frame.Left, g.in.Colors().Committed.Text, g.in.T("view.revisions.latest"))
}

// drawValues draws the value that a get request for the key returns at the selected revision and at the latest
// revision.
func (g *grid) drawValues(y int, key string) {
	then, now := g.valueColumns(y)
	for _, column := range []struct {
		frame.Rect
		rev int64
	}{{then, g.selected}, {now, g.store.Revision}} {
		if !column.Empty() {
			text, st := valueAt(g.in, g.store, key, column.rev, column.W)
			g.f.TextIn(column.Rect, frame.Left, st, text)
		}
	}
}

func valueAt(in *view.Input, store *mvcc.View, key string, rev int64, width int) (string, frame.Style) {
	kv, ok := store.Get(key, rev)
	switch c := in.Colors(); {
	case rev < store.CompactRevision:
		return in.T("view.revisions.unreadable"), c.Fault.Text
	case !ok:
		return "–", c.Dim
	case len(kv.Value) == 0:
		return `""`, c.Text
	default:
		return view.ShortenValue(kv.Value, width), c.Text
	}
}
