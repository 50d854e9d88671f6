package cluster

import (
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// painter draws one frame.
type painter struct {
	f  *frame.Frame
	in *view.Input
	c  *theme.Colors
	*summary

	watchColumn bool // whether the table shows the watchers; otherwise they are drawn beside their members
}

// span is a piece of text in one style.
type span struct {
	text  string
	style frame.Style
}

// line draws spans into the first row of r, clipped with an ellipsis, and returns the column after them.
func (p *painter) line(r frame.Rect, spans ...span) int {
	x := r.X
	for _, s := range spans {
		x = p.f.TextIn(frame.Rect{X: x, Y: r.Y, W: r.Right() - x, H: r.H}, frame.Left, s.style, s.text)
	}
	return x
}

// pill draws a label on a colored background: it fills r with the style's background and centers text in r.
func (p *painter) pill(r frame.Rect, style frame.Style, text string) {
	p.f.Clear(r, style)
	p.f.TextIn(r.Row((r.H-1)/2), frame.Center, style, text)
}

// selectable makes the area r clickable as the object s, and highlights r if s is selected.
func (p *painter) selectable(r frame.Rect, s view.Selection) {
	if p.in.AddTarget(p.f, r, s) {
		style := p.c.Motion.Solid
		style.Attrs |= frame.Underline
		p.f.Tint(r, style)
	}
}

// fitting returns the first text that is at most width cells wide, or else the last.
func fitting(width int, texts ...string) string {
	for _, text := range texts {
		if frame.Width(text) <= width {
			return text
		}
	}
	return texts[len(texts)-1]
}

// indent returns r without its first n columns.
func indent(r frame.Rect, n int) frame.Rect {
	_, rest := r.SplitLeft(n)
	return rest
}

// below returns r without its first n rows.
func below(r frame.Rect, n int) frame.Rect {
	_, rest := r.SplitTop(n)
	return rest
}

func bold(s frame.Style) frame.Style { return s.With(frame.Bold) }

func number[T ~int | ~int64 | ~uint64](n T) string { return strconv.FormatInt(int64(n), 10) }

func name(id raft.ID) string { return "n" + number(id) }

// index formats a log index with a "#" prefix, which distinguishes it from a member ID, term or revision.
func index(i raft.Index) string { return "#" + number(i) }

func shortTerm(t raft.Term) string { return "t" + number(t) }

func names(ids []raft.ID) string {
	parts := make([]string, len(ids))
	for i, id := range ids {
		parts[i] = name(id)
	}
	return strings.Join(parts, " ")
}

// membersWhere returns the IDs of the members that satisfy ok.
func membersWhere(v *state.View, ok func(*state.MemberView) bool) (ids []raft.ID) {
	for _, m := range v.Members {
		if ok(m) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// latency returns the maximum normal one-way delay between members. Display durations are multiples of this delay, so
// that they scale with the timing profile.
func latency(v *state.View) clock.Time { return max(v.Config.Timing.LinkMax, clock.Microsecond) }
