package copying

import (
	"strings"

	"etcdscope/lessons/copies"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// Size of the centred box and height of each replica's box, in cells.
const (
	width, height = 78, 20
	boxHeight     = 5
)

// Draw draws the screen into f.
func (m *Model) Draw(f *frame.Frame) {
	w, h := f.Size()
	f.Clear(f.Bounds(), m.th.Text)
	out := frame.Rect{X: max(0, (w-width)/2), Y: max(0, (h-height)/2), W: min(w, width), H: min(h, height)}
	in := f.Box(out, m.th.Warn, m.th.Glyph.BorderDialog, i18n.Text("copies.title").In(m.lang), m.th.Warn).Inset(2, 1)
	name, rule, try := i18n.ReplicationScheme(m.lang, m.sim)
	f.TextIn(in.Row(0), frame.Left, m.th.Strong, name)
	f.TextIn(in.Row(1), frame.Left, m.th.Text, rule)
	f.TextIn(in.Row(2), frame.Left, m.th.Question, try)
	m.drawClient(f, in.Row(4))
	_, below := in.SplitTop(6)
	boxes, below := below.SplitTop(boxHeight)
	m.drawReplicas(f, boxes)
	said := m.th.Strong
	if m.result.Code == copies.Lost || m.result.Code == copies.StaleRead {
		said = m.th.Error
	}
	f.TextIn(below.Row(1), frame.Left, said, i18n.ReplicationEvent(m.lang, m.result))
	m.drawKeys(f, below.Row(3), below.Row(4))
}

// drawClient draws the status of the client's latest write.
func (m *Model) drawClient(f *frame.Frame, r frame.Rect) {
	f.TextIn(r, frame.Left, m.th.Faint, i18n.Text("copies.asks").In(m.lang))
	_, r = r.SplitLeft(10)
	switch w := m.sim; {
	case w.MaxAcked > w.Acked:
		f.TextIn(r, frame.Left, m.th.Error,
			"seat="+i18n.ReplicationValue(w.MaxAcked)+"  "+i18n.Text("copies.lost").In(m.lang))
	case w.Latest > w.Acked:
		f.TextIn(r, frame.Left, m.th.Faint, "seat="+i18n.ReplicationValue(w.Latest)+" ...")
	case w.Acked > 0:
		f.TextIn(r, frame.Left, m.th.Ok, "seat="+i18n.ReplicationValue(w.Acked)+" "+string(m.th.Glyph.Yes))
	}
}

// drawReplicas draws each replica with its value and any write in flight to it.
func (m *Model) drawReplicas(f *frame.Frame, r frame.Rect) {
	each := min(r.W/len(m.sim.Replicas), 16)
	for i, c := range m.sim.Replicas {
		n := i + 1
		border, style, text := m.th.Glyph.Border, m.th.Border, m.th.Text
		first := m.sim.Kind != copies.Quorum && n == m.sim.Primary
		switch {
		case !c.Up:
			style, text = m.th.Faint, m.th.Faint
		case first:
			border, style = m.th.Glyph.BorderFocus, m.th.BorderFocus
		}
		name := i18n.Number(n)
		if each > 12 {
			name = i18n.Text("copies.name").In(m.lang, "n", name)
		}
		in := f.Box(frame.Rect{X: r.X + i*each, Y: r.Y, W: each - 1, H: r.H}, style, border, name, style)
		f.TextIn(in.Row(0), frame.Center, text, i18n.ReplicationValue(c.Version))
		switch {
		case !c.Up:
			f.TextIn(in.Row(2), frame.Center, m.th.Faint, i18n.Text("copies.down").In(m.lang))
		case m.sim.InFlight(n):
			coming := string(m.th.Glyph.ArrowLeft) + " " + i18n.ReplicationValue(m.sim.Latest)
			f.TextIn(in.Row(1), frame.Center, m.th.Colors.Leader.Text, coming)
		case first:
			f.TextIn(in.Row(2), frame.Center, m.th.Faint, i18n.Text("copies.first").In(m.lang))
		}
	}
}

// drawKeys draws the key hints: actions in the first row, and settings that restart the model in the second.
func (m *Model) drawKeys(f *frame.Frame, rows ...frame.Rect) {
	for i, keys := range i18n.ReplicationKeyHints(m.lang, m.sim) {
		f.PushClip(rows[i])
		x := rows[i].X
		for _, k := range keys {
			key, does, _ := strings.Cut(k, " ")
			x = f.Text(x, rows[i].Y, m.th.Key, key)
			x = f.Text(x+1, rows[i].Y, m.th.KeyName, does) + 2
		}
		f.PopClip()
	}
}
