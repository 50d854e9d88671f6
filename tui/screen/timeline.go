package screen

import (
	"slices"
	"sort"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// timeline is the row that maps the recorded history of the current branch to columns.
type timeline struct {
	rail       frame.Rect
	begin, end clock.Time
	marks      map[int]uint64 // IDs of the marked events, by column
}

func (t *timeline) draw(f *frame.Frame, r frame.Rect, in *Input) {
	c := in.Colors()
	_, t.rail = r.Inset(1, 0).SplitLeft(drawBranch(f, r.Inset(1, 0), in))
	t.begin, t.end = timeOf(in, in.Oldest+1), max(in.Now, timeOf(in, in.End))
	if in.Oldest == 0 {
		t.begin = 0
	}
	t.end = max(t.end, t.begin+1)
	label, style := in.Now.String(), c.Dim
	if in.Pos < in.End {
		label, style = in.T("view.timeline.past", "now", label, "end", t.end.String()), c.Candidate.Text
	}
	// The label has a fixed width, so that the rail does not change length during a drag.
	t.rail, r = t.rail.SplitLeft(t.rail.W - min(t.rail.W/3, 2*len(t.end.String())+5))
	if t.rail.Empty() {
		return
	}
	if frame.Width(label) >= r.W {
		label = in.Now.String()
	}
	f.TextIn(r, frame.Right, style, label)
	now := t.column(in.Now)
	f.HLine(t.rail.X, r.Y, t.rail.W, c.Line, '─')
	f.HLine(t.rail.X, r.Y, now-t.rail.X, c.Line, '━')
	t.drawMarks(f, in, now, r.Right()-frame.Width(label)-1)
	for _, b := range in.Branches {
		if x := t.column(b.ForkTime); b.Parent != "" && b.ForkAt <= in.End && f.Cell(x, r.Y).FG == c.Line.FG {
			f.Rune(x, r.Y, c.Follower.Text, '┬')
		}
	}
	f.Rune(now, r.Y, c.Strong, '●')
	f.Region(RegionTimeline, t.rail)
}

// drawBranch draws the current branch's name if there are several branches, and returns the width used.
func drawBranch(f *frame.Frame, r frame.Rect, in *Input) int {
	i := slices.IndexFunc(in.Branches, func(b session.Branch) bool { return b.Current })
	if len(in.Branches) < 2 || i < 0 {
		return 0
	}
	text := in.T("view.timeline.branch", "name", view.ShortenValue(in.Branches[i].Name, 10),
		"i", i18n.Number(i+1), "n", i18n.Number(len(in.Branches)))
	return f.Text(r.X, r.Y, in.Colors().Follower.Text, text) - r.X + 1
}

// drawMarks draws the latest mark in each column, followed by its label. Labels end before column limit.
func (t *timeline) drawMarks(f *frame.Frame, in *Input, now, limit int) {
	t.marks = map[int]uint64{}
	var shown []*session.Mark
	for marks := in.Marks; len(marks) > 0 && marks[len(marks)-1].At >= t.begin; {
		m := &marks[len(marks)-1]
		x := t.column(m.At)
		shown, t.marks[x] = append(shown, m), m.Event
		marks = marks[:sort.Search(len(marks)-1, func(i int) bool { return t.column(marks[i].At) >= x })]
	}
	for _, m := range shown {
		symbol, label, style := describeMark(m, in)
		x := t.column(m.At)
		f.Rune(x, t.rail.Y, style, symbol)
		from, to := x+1, limit
		switch {
		case now < from || now >= to:
		case now-from >= min(len(" n1 "), to-now):
			to = now
		default:
			from = now + 1 // start the label after the cursor
		}
		f.Text(from, t.rail.Y, style, fitLabel(m, label, to-from))
		limit = x
	}
}

// fitLabel returns the label of a mark in at most width cells. A shortened label keeps only the member or the term,
// because the symbol already shows the mark's kind.
func fitLabel(m *session.Mark, label string, width int) string {
	short := frame.Truncate(label, max(width-1, 4), "…")
	switch m.Kind {
	case "election":
		short = "t" + strings.TrimPrefix(m.Name, "E")
	case "crash":
		short, _, _ = strings.Cut(label, " ")
	}
	for _, text := range [...]string{" " + label + " ", " " + label, " " + short + " ", " " + short, short} {
		if frame.Width(text) <= width {
			return text
		}
	}
	return ""
}

func describeMark(m *session.Mark, in *Input) (symbol rune, label string, style frame.Style) {
	c := in.Colors()
	// Automatic marks are named with a letter and numbers: "E3" is the election of term 3, and "x1,2" is a crash of
	// members 1 and 2.
	numbers := strings.TrimLeft(m.Name, "ExX")
	members := "n" + strings.ReplaceAll(numbers, ",", ",n")
	switch {
	case m.Kind == "election":
		return '★', in.T("view.mark.election", "term", numbers), c.Leader.Text
	case m.Kind == "crash" && strings.HasPrefix(m.Name, "X"):
		return '✖', in.T("view.mark.power-loss", "who", members), c.Fault.Text
	case m.Kind == "crash":
		return '✖', in.T("view.mark.crash", "who", members), c.Fault.Text
	case m.Kind == "partition":
		return '╳', in.T("view.mark.partition"), c.Fault.Text
	case m.Kind == "heal":
		return '✓', in.T("view.mark.heal"), c.Committed.Text
	case m.Kind == "violation":
		return '✗', view.ShortenValue(m.Name, 20), c.Fault.Solid
	case m.Kind == "break":
		return '▮', in.T("view.mark.breakpoint"), c.Candidate.Text
	}
	return '◆', view.ShortenValue(m.Name, 16), c.Dim
}

func (t *timeline) column(at clock.Time) int {
	return t.rail.X + int((min(max(at, t.begin), t.end)-t.begin)*clock.Time(t.rail.W-1)/(t.end-t.begin))
}

// eventAt returns the marked event in column x, or else the last event up to that column. It returns 0 if there are no
// events.
func (t *timeline) eventAt(x int, in *Input) uint64 {
	if id, ok := t.marks[x]; ok && x < t.rail.Right()-1 {
		return id
	}
	if t.rail.Empty() || in.End <= in.Oldest {
		return 0
	}
	n := sort.Search(int(in.End-in.Oldest), func(i int) bool { return t.column(timeOf(in, in.Oldest+1+uint64(i))) > x })
	return in.Oldest + uint64(max(1, n))
}

// timeOf returns the time of a recorded event, or 0.
func timeOf(in *Input, id uint64) clock.Time {
	if in.Event == nil {
		return 0
	}
	if e := in.Event(id); e != nil {
		return e.At
	}
	return 0
}
