package revisions

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// firstRevision is the revision of the first write. An empty store is at revision 1.
const firstRevision = 2

// grid is the revision axis that keys, storage and watchers share.
type grid struct {
	*model
	f                  *frame.Frame
	in                 *view.Input
	member             *state.MemberView
	labels, plot, side frame.Rect
	pitch              int   // cells per revision
	tail               int   // extra cells of the last column, so that the newest value is readable
	selected           int64 // the selected revision, or 0
}

// newGrid lays out as many revisions as fit, up to the newest one unless that would hide the selected one.
func (v *View) newGrid(f *frame.Frame, r frame.Rect, in *view.Input) *grid {
	g := &grid{model: &v.model, f: f, in: in, member: in.Member(), selected: selectedRevision(in)}
	store, sideWidth := g.member.Store, 0
	if r.W >= 70 {
		sideWidth = min(r.W/5+2, 40)
	}
	g.labels, g.plot = r.SplitLeft(min(labelWidth(in), r.W/4+3, 44))
	g.plot, g.side = g.plot.SplitLeft(g.plot.W - sideWidth)
	g.plot.W = max(0, g.plot.W-cursorWidth)
	_, g.side = g.side.SplitLeft(1)
	oldest := min(firstRevision, store.Revision)
	narrowest := max(len(i18n.Number(store.Revision))+2, min(g.plot.W/12, 7), 4)
	if in.Projector {
		narrowest = max(narrowest, g.plot.W/7)
	}
	g.tail = min(g.plot.W/10, 8)
	g.pitch = max(narrowest, min((g.plot.W-g.tail)/int(min(store.Revision-oldest+1, 1000)), 16))
	n := int64(max(1, (g.plot.W-g.tail)/g.pitch))
	last := store.Revision
	if g.selected != 0 {
		last = min(last, max(g.selected+n/2, oldest+n-1))
	}
	v.model.sync(store, max(oldest, last-n+1), last)
	return g
}

// labelWidth returns the width needed for the names of keys and watchers, estimated from a sample.
func labelWidth(in *view.Input) int {
	const sample, least, most = 8, 14, 44
	m, width := in.Member(), least
	for _, h := range append(m.Store.Keys(sample), m.Store.KeysBefore(lastKeyBound, sample)...) {
		width = max(width, frame.Width(view.ShortenKey(h.Key, most)))
	}
	for _, change := range m.Store.Recent(sample) {
		width = max(width, frame.Width(view.ShortenKey(string(change.KV.Key), most)))
	}
	for i := range min(len(m.Watchers), sample) {
		width = max(width, frame.Width(watcherLabel(in, &m.Watchers[i], most)))
	}
	return width + cursorWidth
}

// cursorWidth is the space after the last revision, for the cursors of synced watchers.
const cursorWidth = 3

// x returns the screen column at which a revision's grid column begins. The revision's symbols are drawn one cell to
// the right of that position.
func (g *grid) x(rev int64) int { return g.plot.X + int(rev-g.first)*g.pitch }

// end returns the cell after the last column.
func (g *grid) end() int { return g.x(g.last+1) + g.tail }

// width returns the width of a revision's column.
func (g *grid) width(rev int64) int {
	if rev == g.last {
		return g.pitch + g.tail
	}
	return g.pitch
}

// mark draws a rune, keeping the cell's background.
func (g *grid) mark(x, y int, st frame.Style, r rune) {
	g.f.Rune(x, y, g.over(x, y, st), r)
}

// shade redraws the highlighted background of the selected revision's column in one row, between the screen columns
// from and to.
func (g *grid) shade(y, from, to int) {
	if g.selected != 0 {
		column := frame.Rect{X: g.x(g.selected), Y: y, W: g.width(g.selected), H: 1}
		g.f.Tint(column.Intersect(frame.Rect{X: from, Y: y, W: to - from, H: 1}),
			frame.Style{BG: g.in.Colors().Neutral.Soft.BG})
	}
}

func (g *grid) over(x, y int, st frame.Style) frame.Style {
	if st.BG == 0 {
		st.BG = g.f.Cell(x, y).BG
	}
	return st
}

// drawAxis draws the two header rows with the revision numbers, starting at row top, and the vertical highlights and
// lines that extend from the header to row bottom.
func (g *grid) drawAxis(top, bottom int) {
	f, in, c := g.f, g.in, g.in.Colors()
	_, role := in.RoleLabel(g.member)
	f.Text(g.labels.X, top, role.Solid, " "+api.MemberName(g.member.ID)+" ")
	label := in.T("view.revisions.revision")
	if n := g.first - firstRevision; n > 0 && frame.Width(label)+len(i18n.Number(n))+4 < g.labels.W {
		label += " ◂ +" + i18n.Number(n)
	}
	f.TextIn(frame.Rect{X: g.labels.X, Y: top + 1, W: g.labels.W - 1, H: 1}, frame.Left, c.Dim, label)
	for rev := g.first; rev <= g.last; rev++ {
		cell, st := frame.Rect{X: g.x(rev), Y: top + 1, W: g.width(rev), H: 1}, c.Text
		switch {
		case rev == g.selected:
			st = c.Motion.Solid
			f.Clear(frame.Rect{X: cell.X, Y: cell.Y, W: cell.W, H: bottom - cell.Y}, frame.Style{BG: c.Neutral.Soft.BG})
			f.Clear(cell, st)
		case rev < g.store.CompactRevision:
			st = c.Dim.With(frame.Strike)
		}
		f.Text(cell.X+1, cell.Y, st, i18n.Number(rev))
		in.AddTarget(f, cell, view.Selection{Kind: view.Revision, Member: g.member.ID, Revision: rev})
	}
	now := " " + in.T("view.revisions.now", "rev", i18n.Number(g.store.Revision)) + " "
	if g.last < g.store.Revision {
		now += "▸ "
	} else {
		g.line(g.end(), top+1, bottom, c.Committed.Text)
	}
	nowX := max(g.labels.X+len(" n1  "), g.end()+1-frame.Width(now))
	if !g.side.Empty() {
		nowX = g.end()
	}
	f.Text(nowX, top, c.Committed.Soft, now)
	g.drawCompaction(top, bottom, nowX-1)
}

func (g *grid) line(x, top, bottom int, st frame.Style) {
	for y := top; y < bottom; y++ {
		g.mark(x, y, st, '│')
	}
}

// drawCompaction marks the compaction revision with a vertical line before the oldest readable revision. The line's
// label must end before the screen column given by right.
func (g *grid) drawCompaction(top, bottom, right int) {
	rev, c := g.store.CompactRevision, g.in.Colors()
	if rev <= 0 {
		return
	}
	label, x := " "+g.in.T("view.revisions.compacted", "rev", i18n.Number(rev))+" ", g.plot.X
	switch {
	case rev < g.first:
		label = " ◂" + label
	case rev > g.last:
		label, x = label+"▸ ", right
	default:
		x = g.x(rev)
		g.line(x, top+1, bottom, c.WAL.Text)
	}
	left := g.labels.X + len(" n1  ")
	x = max(left, min(x, right-frame.Width(label)))
	g.f.TextIn(frame.Rect{X: x, Y: top, W: right - x, H: 1}, frame.Left, c.WAL.Soft, label)
}

// drawRule draws the title of a section, with a note at the right end.
func (g *grid) drawRule(y int, title string, st frame.Style, note string) {
	c, right := g.in.Colors(), max(g.side.Right(), g.plot.Right()+cursorWidth)
	x := g.f.Text(g.labels.X, y, st.With(frame.Bold), title) + 1
	for at := x; at < right; at++ {
		if cell := g.f.Cell(at, y); cell.R == '│' {
			g.f.Rune(at, y, frame.Style{FG: cell.FG, BG: cell.BG}, '┼')
		} else {
			g.mark(at, y, c.Line, '─')
		}
	}
	if note != "" {
		g.f.TextIn(frame.Rect{X: x, Y: y, W: right - x, H: 1}, frame.Right, c.Dim, " "+note)
	}
}

// location tells where a revision's key-value rows are stored, such as in the write buffer or in the bbolt file.
type location uint8

const (
	nowhere location = iota
	inFile
	inBuffer
)

func (g *grid) locationOf(rev int64) location {
	p := nowhere
	for i := range g.columns[rev-g.first] {
		switch g.columns[rev-g.first][i].State {
		case mvcc.Buffered:
			return inBuffer
		case mvcc.Stored:
			return inFile
		case mvcc.Compacted:
			p = inFile
		}
	}
	return p
}

// drawStorage shows which revisions have rows in the bbolt file, and which are only in the write buffer.
func (g *grid) drawStorage(y int) {
	c := g.in.Colors()
	g.f.TextIn(frame.Rect{X: g.labels.X, Y: y, W: g.labels.W - 1, H: 1}, frame.Left, c.Dim,
		g.in.T("view.revisions.stored"))
	for rev := g.first; rev <= g.last; {
		from, p := rev, g.locationOf(rev)
		for rev <= g.last && g.locationOf(rev) == p {
			rev++
		}
		r := frame.Rect{X: g.x(from) + 1, Y: y, W: g.x(rev-1) + g.width(rev-1) - g.x(from) - 1, H: 1}
		st, fill, label := c.WAL.Soft, '═', "bbolt"
		if p == inBuffer {
			st, fill, label = c.Motion.Soft, '╌', g.in.T("view.revisions.buffer")
		}
		if p != nowhere {
			g.f.Fill(r, st, fill)
			if frame.Width(label)+4 <= r.W {
				label = " " + label + " "
			}
			g.f.TextIn(r, frame.Center, st, label)
		}
	}
}
