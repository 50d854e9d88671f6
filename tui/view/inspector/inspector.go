// Package inspector shows every field of the selected object: a member, a message, a log entry, a WAL record, a key or
// bbolt row, a watcher, a lease, a request or an event. Fields are named as in Figure 2 of the Raft paper, with etcd's
// names next to them.
package inspector

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// Width is the preferred width of the panel in cells. It fits 16 bytes per line of a hex dump.
const Width = 60

// Inspector is a panel drawn next to a view, or over the view in a narrow window. The zero value is ready to use.
type Inspector struct {
	of    subject
	sheet *sheet
	top   int // first visible line
	page  int // number of visible lines
}

// subject identifies what the inspector is showing. It is the cache key for the formatted content.
type subject struct {
	state     *state.View
	selection view.Selection
	lang      i18n.Lang
	colors    theme.Colors
	width     int
	noTimers  bool
}

// build returns the sheet for the selection, wrapped to the given width.
func build(in *view.Input, width int) *sheet {
	s := &sheet{in: in, c: in.Colors(), width: width, hue: in.Colors().Neutral}
	sel, m := in.Selection, in.Member()
	found := true
	switch sel.Kind {
	case view.Entry:
		found = s.entry(m, sel.Index)
	case view.Message:
		found = s.message(sel)
	case view.WALRecord:
		found = s.record(m, sel.File, sel.Offset)
	case view.Key:
		found = s.key(m, sel.Key, sel.Revision)
	case view.Revision:
		found = s.revision(m, sel.Revision)
	case view.Watcher:
		found = s.watcher(m, sel.Op)
	case view.Lease:
		found = s.lease(m, sel.Lease)
	case view.Request:
		found = s.request(sel.Op)
	case view.Event:
		found = s.event(sel.Event)
	default:
		s.member(m)
	}
	if !found {
		s.title = in.T("inspector.title")
		s.text(s.c.Text, in.T("inspector.gone"))
	}
	s.in = nil
	return s
}

// Draw draws the panel into r, on the side opposite the selected object.
func (p *Inspector) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	panel := frame.Rect{X: r.X, Y: r.Y, W: min(r.W, Width)}
	if panel.W < 12 || r.H < 3 {
		return
	}
	if !selectedOnRight(r, in) {
		panel.X = r.Right() - panel.W
	}
	if of := (subject{in.View, in.Selection, in.Lang, *in.Colors(), panel.W, in.HideTimers}); of != p.of {
		if of.selection != p.of.selection {
			p.top = 0
		}
		p.of, p.sheet = of, build(in, panel.W-4)
	}
	lines, hue := p.sheet.lines, p.sheet.hue
	panel.H = min(r.H, len(lines)+2)
	f.Clear(frame.Rect{X: panel.X - 1, Y: panel.Y, W: panel.W + 2, H: panel.H}.Intersect(r), frame.Style{})
	f.Region("inspector", panel)
	inner := f.Box(panel, hue.Text, frame.Heavy, p.sheet.title, hue.Text.With(frame.Bold)).Inset(1, 0)
	p.page, p.top = inner.H, max(0, min(p.top, len(lines)-inner.H))
	f.PushClip(inner)
	for i, line := range lines[p.top : p.top+inner.H] {
		for _, span := range line {
			f.Text(inner.X+span.x, inner.Y+i, span.style, span.text)
		}
	}
	f.PopClip()
	foot := in.T("inspector.close")
	if hidden := len(lines) - inner.H; hidden > 0 {
		foot = in.T("inspector.more", "n", i18n.Number(hidden))
	}
	f.BoxFooter(panel, in.Colors().Dim, foot)
}

func selectedOnRight(r frame.Rect, in *view.Input) bool {
	for _, t := range in.Targets {
		if t.Selection == in.Selection {
			return t.Rect.X+t.Rect.W/2 > r.X+r.W/2
		}
	}
	return false
}

// Scroll handles the keys pgup and pgdown, and reports whether key was one of them.
func (p *Inspector) Scroll(key string) bool {
	switch key {
	case "pgdown":
		p.top += max(1, p.page-1)
	case "pgup":
		p.top = max(0, p.top-max(1, p.page-1))
	default:
		return false
	}
	return true
}

// Describe returns the details of the selection as lines of text, for plain mode. The first line is the title.
func Describe(in *view.Input) []string {
	s := build(in, 100)
	out := []string{frame.Safe(s.title)}
	for _, line := range s.lines {
		out = append(out, line.String())
	}
	return out
}
