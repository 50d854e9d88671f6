package sequence

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// window is the part of the diagram that is on the screen.
type window struct {
	lines  []line
	causes []int // indexes of the rows in the causal chain
	folded bool  // whether rows outside the causal chain are omitted
}

// line is a row of the window.
type line struct {
	caption
	index, height int
}

// layout selects the rows for a height of h lines. It keeps the cursor visible, and scrolls as little as possible.
func (v *View) layout(p *painter, h int) window {
	d, in := &v.diagram, p.in
	w := window{causes: d.causeRows(in)}
	at := func(i int) line {
		c := d.caption(in, &d.rows[i])
		return line{c, i, p.height(&c)}
	}
	last := len(d.rows) - 1
	if len(w.causes) == 0 {
		cursor := max(0, v.cursor(in))
		w.lines = fill(at, min(v.top, max(0, cursor-h/8)), min(last, cursor+h/6), cursor, last, h)
		return w
	}
	first, effect := w.causes[0], w.causes[len(w.causes)-1]
	w.lines = fill(at, first, effect, effect, last, h)
	if len(w.lines) > 0 && w.lines[0].index > first {
		n := len(w.causes) - 1
		cursor, _ := slices.BinarySearch(w.causes, v.cursor(in))
		cursor = min(cursor, n)
		w.lines, w.folded = fill(func(i int) line { return at(w.causes[i]) }, 0, min(cursor+1, n), cursor, n, h), true
	}
	return w
}

// fill returns consecutive rows around the cursor row whose total height is at most h lines. The arguments top, bottom,
// cursor and last are row indexes. fill first extends the range down to bottom and up to top, and then uses any
// remaining lines for later rows, as far as last, and finally for earlier rows.
func fill(at func(int) line, top, bottom, cursor, last, h int) []line {
	if last < 0 {
		return nil
	}
	var above, below []line
	up, down := cursor-1, cursor
	grow := func(lines *[]line, next *int, step, limit int) bool {
		for ; (limit-*next)*step >= 0; *next += step {
			l := at(*next)
			if l.height > h {
				return false
			}
			*lines, h = append(*lines, l), h-l.height
		}
		return true
	}
	_ = grow(&below, &down, 1, bottom) && grow(&above, &up, -1, top) && grow(&below, &down, 1, last) &&
		grow(&above, &up, -1, 0)
	slices.Reverse(above)
	return append(above, below...)
}

// Draw implements [view.View].
func (v *View) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	f.PushClip(r)
	defer f.PopClip()
	v.diagram.sync(in)
	p := painter{f: f, in: in, columns: newColumns(r, max(len(in.View.Members), v.diagram.members), in)}
	head, body := r.SplitTop(1)
	footRows := min(2, r.H/8)
	if in.Projector {
		footRows = min(1, footRows)
	}
	body, foot := body.SplitBottom(footRows)
	w := v.layout(&p, body.H)
	above := &row{}
	for _, m := range in.View.Members { // initial roles, used above the first row
		if m.Up {
			above.roles = above.roles.With(m.ID, event.RoleFollower)
		}
	}
	if v.shown = v.shown[:0]; len(w.lines) > 0 {
		v.top = w.lines[0].index
		above = &v.diagram.rows[max(0, v.top-1)]
	}
	cursor, y, roles := v.cursor(in), body.Y, above.roles
	if cursor >= 0 {
		roles = v.diagram.rows[v.diagram.currentRow(in.Pos)].roles
	}
	p.header(head.Y, roles)
	for i := range w.lines {
		l := &w.lines[i]
		_, cause := slices.BinarySearch(w.causes, l.index)
		p.muted = !cause && (len(w.causes) > 0 || l.index > v.diagram.currentRow(in.Pos))
		rect := frame.Rect{X: r.X, Y: y, W: r.W, H: l.height}
		selected := p.selectable(rect, l)
		if selected || l.index == cursor && in.Paused {
			f.Clear(rect, frame.Style{BG: in.Colors().Neutral.Soft.BG})
		}
		p.gutter(rect.Bottom()-1, l, above, i == 0, cause, l.index == cursor)
		p.row(rect, &l.caption, above)
		if selected {
			f.Tint(frame.Rect{X: r.X, Y: rect.Bottom() - 1, W: p.times.W, H: 1}, in.Colors().Motion.Solid)
		}
		above, y, v.shown = l.row, y+l.height, append(v.shown, l.index)
	}
	for p.muted = true; y < body.Bottom(); y++ {
		p.lifelines(y, above.roles, above.walls)
	}
	if rows := v.diagram.rows; len(rows) == 0 || len(rows) == 1 && rows[0].kind == idleRow {
		in.DrawEmptyState(f, body.Inset(0, 2), in.T("view.sequence.empty"))
	}
	v.footer(f, foot, in, &w)
}

// selectable makes a row and each of its messages clickable, and reports whether the row or one of the messages is
// selected.
func (p *painter) selectable(r frame.Rect, l *line) bool {
	selected := p.in.AddTarget(p.f, r, l.selection(0))
	for i := 1; i < len(l.messages); i++ {
		tip := frame.Rect{X: p.x(l.messages[i].To) - p.pitch/2, Y: r.Y, W: p.pitch, H: r.H}
		selected = p.in.AddTarget(p.f, tip, l.selection(i)) || selected
	}
	return selected
}

// gutter draws the left margin of a row: the timestamp, unless the previous row has the same one, and a mark if the row
// is at the cursor or in the causal chain.
func (p *painter) gutter(y int, l *line, above *row, first, cause, cursor bool) {
	c, x := p.in.Colors(), p.times.X
	st := c.Dim.On(p.f.Cell(x, y).BG)
	switch {
	case cause:
		st = c.Strong.On(st.BG)
		p.f.Rune(x, y, st, '»')
	case cursor:
		st = c.Strong.On(st.BG)
		p.f.Rune(x, y, st, '▸')
	}
	text := view.FormatTimestamp(l.e.At)
	if l.kind != idleRow && len(text) < p.times.W-1 &&
		(first || cursor || above.kind == idleRow || text != view.FormatTimestamp(above.at)) {
		p.f.Text(p.times.Right()-1-len(text), y, st, text)
	}
}

// footer describes the row at the cursor, explains the symbols and counts the rows that are not shown.
func (v *View) footer(f *frame.Frame, r frame.Rect, in *view.Input, w *window) {
	if r.Empty() || len(w.lines) == 0 {
		return
	}
	c, rows := in.Colors(), v.diagram.rows
	r = r.Inset(1, 0)
	if i := v.cursor(in); r.H > 1 && in.Paused && i >= 0 && rows[i].kind != idleRow {
		f.TextIn(r, frame.Left, c.Text, describeEvent(in, in.Event(rows[i].id)))
	}
	count, legend := "", in.T("view.sequence.legend")
	if n := w.lines[0].index; n > 0 {
		count = in.T("view.sequence.earlier", "n", num(n))
	}
	if n := len(rows) - 1 - w.lines[len(w.lines)-1].index; n > 0 {
		count += "  " + in.T("view.sequence.later", "n", num(n))
	}
	switch shown := len(w.lines); {
	case w.folded:
		legend = in.T("view.sequence.chain-only", "shown", num(shown), "n", num(len(w.causes)))
	case len(w.causes) > 0:
		legend = in.T("view.sequence.chain")
	case in.Projector:
		legend = ""
	}
	left, right := r.Row(r.H - 1).SplitLeft(r.W - frame.Width(count) - 1)
	f.TextIn(left, frame.Left, c.Dim, view.FitLegend(legend, left.W))
	f.TextIn(right, frame.Right, c.Dim, count)
}
