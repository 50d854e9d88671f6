package member

import (
	"cmp"
	"slices"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// visibleKeys returns up to n keys of treeIndex: the first n keys or, if those do not include the key focus, the keys
// around focus.
func visibleKeys(store *mvcc.View, focus string, n int) []mvcc.KeyHistory {
	keys := store.Keys(n)
	if len(keys) == 0 || focus <= keys[len(keys)-1].Key {
		return keys
	}
	from := store.KeysFrom(focus, (n+1)/2)
	return append(store.KeysBefore(focus, n-len(from)), from...)
}

// drawIndex draws treeIndex: the keys in order, each with its revisions.
func (p *painter) drawIndex() {
	store := storeOf(p.m)
	if store == nil {
		p.box(boxIndex, "MVCC", "treeIndex", "", "")
		return
	}
	focus := p.route.key
	if p.in.Selection.Kind == view.Key {
		focus = p.in.Selection.Key
	}
	rows := p.inside(boxIndex).H
	head := min(rows/6, 1)
	foot := 0
	if store.CompactRevision > 0 {
		foot = min(rows/4, 1)
	}
	keys := visibleKeys(store, focus, rows-head-foot)
	r := p.box(boxIndex, "MVCC", "treeIndex", "rev "+i18n.Number(store.Revision), plus(int64(store.Len()-len(keys))))
	width := 4
	for i := range keys {
		width = max(width, frame.Width(view.ShortenKey(keys[i].Key, r.W*3/5)))
	}
	if head > 0 {
		p.row(r, 0).put(p.c.Dim, "key").gap(width-2).put(p.c.Dim, fitting(r.W-width-1, "revisions", "revs"))
	}
	if foot > 0 {
		p.field(p.row(r, r.H-1), p.in.T("view.member.compacted"), p.c.Text, i18n.Number(store.CompactRevision))
	}
	pitch := 1
	if 2*len(keys) <= rows-head-foot {
		pitch = 2
	}
	for i := range keys {
		if row := head + (pitch-1)*head + i*pitch; row < r.H {
			p.drawKey(p.row(r, row), &keys[i], width)
		}
	}
}

// chipText is a revision of a key as treeIndex shows it.
type chipText struct {
	text      string
	main      int64
	tombstone bool
}

// newestRevisions returns the latest revisions of a key that fit in the given width, and the number of omitted ones.
func newestRevisions(k *mvcc.KeyHistory, room int) (chips []chipText, hidden int) {
	for _, g := range k.Generations {
		hidden += len(g.Revisions)
	}
	for _, g := range slices.Backward(k.Generations) {
		for i, rev := range slices.Backward(g.Revisions) {
			c := chipText{" " + rev.String() + " ", rev.Main, g.Tombstone && i == len(g.Revisions)-1}
			if c.tombstone {
				c.text = " " + rev.String() + "†"
			}
			if room -= frame.Width(c.text); room < len(plus(int64(hidden-1))) {
				return chips, hidden
			}
			chips, hidden = slices.Insert(chips, 0, c), hidden-1
		}
	}
	return chips, 0
}

func (p *painter) drawKey(w *rowWriter, k *mvcc.KeyHistory, width int) {
	x, style, onRoute := w.x, p.c.Text, k.Key == p.route.key
	if onRoute {
		style = p.c.Strong
	}
	name := view.ShortenKey(k.Key, width)
	w.put(style, name)
	p.selectable(frame.Rect{X: x, Y: w.y, W: w.x - x, H: 1}, view.Selection{Kind: view.Key, Key: k.Key})
	w.gap(width - frame.Width(name) + 1)
	chips, hidden := newestRevisions(k, w.room())
	w.put(p.c.Dim, plus(int64(hidden)))
	for _, c := range chips {
		hue := p.c.MVCC
		if c.tombstone && p.m.Up {
			hue = p.c.Fault
		}
		w.put(p.emphasis(hue, boxIndex, c.main == p.route.revision), c.text)
	}
}

// focus returns the revision and key of the bbolt row that must stay visible when rows are omitted. The revision is 0
// if there is no such row.
func (p *painter) focus() (int64, string) {
	if s := &p.in.Selection; s.Kind == view.Key && s.Revision != 0 {
		return s.Revision, s.Key
	}
	return p.route.revision, p.route.key
}

// visibleRows returns up to n rows with revisions from first to last: the latest ones, or those around the focused row.
func (p *painter) visibleRows(store *mvcc.View, first, last int64, n int) []mvcc.Row {
	rev, key := p.focus()
	inFocus := func(r mvcc.Row) bool { return r.Revision.Main == rev && string(r.KV.Key) == key }
	rows := store.RowsUpTo(first, last, n)
	if rev == 0 || rev < first || rev > last || slices.ContainsFunc(rows, inFocus) {
		return rows
	}
	around := append(store.RowsUpTo(first, rev-1, n), store.Rows(rev, rev)...)
	at := slices.IndexFunc(around, inFocus)
	if at < 0 {
		return rows
	}
	for next := rev + 1; len(around) < n && next <= min(last, rev+int64(n)); next++ {
		around = append(around, store.Rows(next, next)...)
	}
	around = around[scroll(len(around), n, at):]
	return around[:min(n, len(around))]
}

// drawBuffer draws the rows that await the next batch commit or, if the member is down, the buffered rows that it lost.
func (p *painter) drawBuffer() {
	var rows []mvcc.Row
	var hidden int64
	if store := storeOf(p.m); store != nil {
		rows = p.visibleRows(store, max(p.m.DB.Revision, 1)+1, store.Revision, p.inside(boxBuffer).H)
		hidden = int64(store.Pending - store.PendingRows - len(rows))
	}
	r := p.box(boxBuffer, "MVCC", "buffer", "", plus(hidden))
	for i := range rows {
		p.drawRow(r, i, boxBuffer, &rows[i])
	}
}

// consistentRow returns the screen row of the consistent index in bbolt.
func (p *painter) consistentRow() int { return p.inside(boxBolt).Bottom() - 1 }

// drawBolt draws the bbolt file: the newest rows of the key bucket, its size and its consistent index.
func (p *painter) drawBolt() {
	db, inside := &p.m.DB, p.inside(boxBolt)
	extra := min(max(inside.H-1, 0), 1) + min(inside.H/5, 1)
	if p.subjects.fileSize && inside.H >= 2 {
		extra = 2
	}
	var rows []mvcc.Row
	if store := storeOf(p.m); store != nil && db.Rows > 0 {
		rows = p.storedRows(store, inside.H-extra)
	}
	r := p.box(boxBolt, "MVCC", "bbolt", "", plus(db.Rows-int64(len(rows))))
	for i := range rows {
		p.drawRow(r, i, boxBolt, &rows[i])
	}
	if db.Size == 0 {
		return
	}
	if p.subjects.fileSize && extra > 0 {
		p.drawLargeFileSize(r)
		return
	}
	if extra > 0 {
		w, index := p.row(r, r.H-1), i18n.Number(db.ConsistentIndex)
		p.field(w, fitting(w.room()-len(index)-1, "consistent index", "index"), p.c.MVCC.Text.With(frame.Bold), index)
	}
	if extra > 1 {
		p.drawFileSize(p.row(r, r.H-2))
	}
}

// storedRows returns up to n rows of the bbolt file. During a compaction, they include rows that are pending deletion.
func (p *painter) storedRows(store *mvcc.View, n int) []mvcc.Row {
	rows := p.visibleRows(store, 0, p.m.DB.Revision, n)
	if rev, _ := p.focus(); store.Compacting == 0 || rev != 0 {
		return rows
	}
	isCompacted := func(r mvcc.Row) bool { return r.State == mvcc.Compacted }
	for _, r := range store.Removed() {
		if isCompacted(r) && r.Revision.Main <= p.m.DB.Revision {
			rows = append(rows, r)
		}
	}
	slices.SortFunc(rows, func(a, b mvcc.Row) int { return a.Revision.Compare(b.Revision) })
	end := len(rows)
	for end > n && !slices.ContainsFunc(rows[end-n:end], isCompacted) {
		end--
	}
	return rows[max(0, end-n):end]
}

// drawLargeFileSize gives the file's size and the part of it that is in use a row each, at the bottom of r.
func (p *painter) drawLargeFileSize(r frame.Rect) {
	_, rows := r.SplitBottom(2)
	p.field(p.row(rows, 0), p.in.T("view.member.file-size"), p.c.Strong, apitext.Bytes(p.m.DB.Size))
	if p.m.Defrag.Total > 0 {
		p.drawFileSize(p.row(rows, 1))
	} else {
		p.field(p.row(rows, 1), p.in.T("view.member.in-use"), p.c.Strong, apitext.Bytes(p.m.DB.SizeInUse))
	}
	p.in.AddArea(rows, cue.PartFileSize, p.m.ID)
}

func (p *painter) drawFileSize(w *rowWriter) {
	if d := p.m.Defrag; d.Total > 0 {
		p.field(w, "defrag", p.c.Strong, i18n.Number(d.Rows)+"/"+i18n.Number(d.Total))
		return
	}
	size, free := apitext.Bytes(p.m.DB.Size), p.m.DB.Size-p.m.DB.SizeInUse
	w.put(p.c.Dim, size)
	if free > 0 {
		w.put(p.c.Dim, p.in.T("view.member.free", "n", apitext.Bytes(free)))
	}
}

// drawRow draws a row of the key bucket: the revision (the bbolt key), followed by the user's key and value.
func (p *painter) drawRow(r frame.Rect, i int, box part, row *mvcc.Row) {
	if i >= r.H {
		return
	}
	w, hue, style := p.row(r, i), p.c.MVCC, p.c.Text
	if row.Delete {
		hue = p.c.Fault
	}
	onRoute := row.Revision.Main == p.route.revision
	chip, mark := p.emphasis(hue, box, onRoute), " "
	if row.State == mvcc.Compacted || box == boxBuffer && !p.m.Up {
		chip, style, mark = p.c.Neutral.Soft.With(frame.Strike), p.c.Dim.With(frame.Strike), "✗"
	} else if onRoute {
		style = p.c.Strong
	}
	rev, label := row.Revision.String(), 10
	if p.window.long {
		label = 18
	}
	w.put(chip, cmp.Or(fitting(w.room()-label, mark+"rev "+rev+" "), mark+rev+" ")).gap(1)
	if row.Delete {
		w.put(style, view.ShortenKey(string(row.KV.Key), w.room()-2)).put(p.c.Fault.Text, " †")
	} else {
		w.put(style, view.KeyValue(row.KV.Key, row.KV.Value, w.room()))
	}
	p.selectable(frame.Rect{X: r.X, Y: w.y, W: w.x - r.X, H: 1},
		view.Selection{Kind: view.Key, Key: string(row.KV.Key), Revision: row.Revision.Main})
}
