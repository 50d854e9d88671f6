// Package clients draws the cluster as its clients see it: requests as bars on a time axis with the faults, the
// critical path of one request, leases as countdowns, and locks and elections as queues.
package clients

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// View is the clients view.
type View struct {
	builder    trace.ChartBuilder
	chart      trace.Chart
	effects    effects
	path       path
	leases     leases
	contenders []contender
	zoomed     bool // whether the selected panel fills the view
}

// New returns a clients view.
func New() *View { return &View{effects: effects{}} }

// Name implements [view.View].
func (*View) Name() string { return "clients" }

// Prefetch implements [view.Prefetcher].
func (v *View) Prefetch(in *view.Input, n uint64) {
	if in.Event != nil {
		v.builder.Scan(&trace.Run{View: in.View, End: in.End, Event: in.Event}, in.End, n)
	}
}

func (v *View) sync(in *view.Input) {
	pos := in.Pos
	if in.Event == nil {
		pos = 0
	}
	v.chart = v.builder.Chart(&trace.Run{View: in.View, End: in.End, Event: in.Event}, pos)
	if len(v.effects) > 4*len(in.View.Ops) {
		clear(v.effects)
	}
	v.leases.sync(in)
	v.contenders = withPrograms(contenders(in.View), in.ProgramLocks())
}

// recentRequests is how many of the newest requests are searched for a stale read to explain.
const recentRequests = 4

// focus returns the index of the request to explain: the selected request, or else a recent stale read, or else the
// latest request. The chart must not be empty.
func (v *View) focus(in *view.Input) int {
	bars := v.chart.Bars
	if i := v.selectedRequest(in); i >= 0 {
		return i
	}
	focus := len(bars) - 1
	for i := max(0, len(bars)-recentRequests); i < len(bars); i++ {
		if stale(&bars[i]) && bars[i].Verdict >= bars[focus].Verdict {
			focus = i
		}
	}
	return focus
}

func (v *View) selectedRequest(in *view.Input) int {
	return slices.IndexFunc(v.chart.Bars, func(b trace.Bar) bool { return requestSelection(b.Op) == in.Selection })
}

// Draw implements [view.View].
func (v *View) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	v.sync(in)
	boxes := v.layout(in.DrawPrograms(f, r), in)
	for p, draw := range [numPanels]func(*frame.Frame, frame.Rect, *view.Input){
		requestsPanel: v.drawRequests, pathPanel: v.drawPath, leasesPanel: v.drawLeases, locksPanel: v.drawLocks,
	} {
		if box := boxes[p]; box.H >= 3 && box.W >= minWidth {
			f.PushClip(box)
			draw(f, box, in)
			f.PopClip()
		}
	}
}

// window returns the range of rows to show when only h of n rows fit: the last h rows, or an earlier range if necessary
// to include the row at index focus.
func window(n, focus, h int) (first, count int) {
	count = max(0, min(n, h))
	return max(0, min(n-count, focus-count/2)), count
}

// footer draws a legend and the numbers of hidden rows above and below in the bottom border of a box.
func footer(f *frame.Frame, box frame.Rect, in *view.Input, legend string, above, below int) {
	count := ""
	if above > 0 {
		count += " ↑ " + i18n.Number(above) + " "
	}
	if below > 0 {
		count += " ↓ " + i18n.Number(below) + " "
	}
	left, right := box.Row(box.H-1).Inset(2, 0).SplitLeft(box.W - 4 - frame.Width(count))
	f.TextIn(right, frame.Right, in.Colors().Text, count)
	if legend != "" {
		f.TextIn(left, frame.Left, in.Colors().Dim, " "+view.FitLegend(legend, left.W-2)+" ")
	}
}

// Describe implements [view.View].
func (v *View) Describe(in *view.Input) []string {
	v.sync(in)
	lines := requesttext.ChartLines(in.Lang, &v.chart)
	if len(v.chart.Bars) > 0 {
		b := &v.chart.Bars[v.focus(in)]
		if text := verdictText(in, b); text != "" {
			lines = append(lines, text)
		}
		if v.path.follow(in, b.Op); v.path.write != nil {
			lines = append(lines, requesttext.WriteLines(in.Lang, v.path.write, len(in.View.Members))...)
		} else if v.path.read != nil {
			lines = append(lines, requesttext.ReadLines(in.Lang, v.path.read)...)
		}
	}
	return cleanLines(slices.Concat(in.DescribePrograms(), lines, v.describeLeases(in), v.describeLocks(in)))
}

// DescribeSection implements view.SectionDescriber for the sections "leases" and "locks".
func (v *View) DescribeSection(part string, in *view.Input) (lines []string, ok bool) {
	v.sync(in)
	switch part {
	case "leases":
		if lines = v.describeLeases(in); lines == nil {
			lines = []string{in.T("view.clients.leases.empty")}
		}
	case "locks":
		if lines = v.describeLocks(in); lines == nil {
			lines = []string{in.T("view.clients.locks.empty")}
		}
	}
	return cleanLines(lines), lines != nil
}

// describeWidth is the maximum width, in cells, of a key or name in the output of Describe.
const describeWidth = 60

func (v *View) describeLeases(in *view.Input) (lines []string) {
	if len(v.leases.list) > 0 {
		lines = append(lines, in.T("view.clients.leases", "member", api.MemberName(in.Member().ID))+"  "+leaseClock(in))
	}
	for i := range v.leases.list {
		l := &v.leases.list[i]
		columns := []string{apitext.LeaseID(l.ID), countdown(in, l), keyList(l.Keys, describeWidth), renewals(in, l)}
		lines = append(lines, strings.Join(columns, "  "))
	}
	return lines
}

func (v *View) describeLocks(in *view.Input) (lines []string) {
	if len(v.contenders) > 0 {
		lines = append(lines, in.T("view.clients.locks"))
	}
	for i := range v.contenders {
		c := &v.contenders[i]
		_, status, _ := c.status(in)
		name := view.ShortenKey(c.LockName(), describeWidth)
		lines = append(lines, strings.Join([]string{name, in.ClientName(c.Client()), c.token(), status}, "  "))
	}
	return lines
}

func cleanLines(lines []string) []string {
	for i := range lines {
		lines[i] = strings.TrimRight(frame.Safe(lines[i]), " ")
	}
	return lines
}
