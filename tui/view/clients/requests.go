package clients

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// gantt draws requests as bars, one per row, from call to response.
type gantt struct {
	f                      *frame.Frame
	in                     *view.Input
	labels, plot, outcomes frame.Rect
	axis                   axis
	bars                   []trace.Bar
	effects                []*event.Event // for each bar, the event in which the request took effect, or nil
	pitch                  int            // rows per bar
}

func (v *View) drawRequests(f *frame.Frame, box frame.Rect, in *view.Input) {
	r := in.DrawBox(f, box, in.T("view.clients.requests"), in.Colors().Neutral).Inset(1, 0)
	all := v.chart.Bars
	if len(all) == 0 {
		in.DrawEmptyState(f, r, in.T("view.clients.requests.empty"))
		return
	}
	focus := v.focus(in)
	verdict := frame.Wrap(verdictText(in, &all[focus]), r.W)
	r, explanation := r.SplitBottom(min(len(verdict), 3, (r.H-2)/3))
	r, axisRow := r.SplitBottom(min(1, r.H/3))
	faultRows := 0
	if len(v.chart.Faults) > 0 || len(in.View.Faults()) > 0 {
		faultRows = min(2, r.H/4)
	}
	head, r := r.SplitTop(faultRows)
	first, n := window(len(all), focus, r.H)
	g := newGantt(f, r, in, all[first:first+n])
	faults := faultsSince(in, v.chart.Faults, all[first].Op.CallTime)
	for i := range g.bars {
		g.effects = append(g.effects, v.effects.of(in, g.bars[i].Op))
	}
	g.fitAxis(faults)
	g.drawFaults(head, faults)
	g.drawStaleRead(&all[focus])
	for i := range g.bars {
		g.drawBar(i, first+i == focus)
	}
	if !axisRow.Empty() {
		g.axis.draw(f, frame.Rect{X: g.plot.X, Y: axisRow.Y, W: axisRow.Right() - g.plot.X, H: 1}, in)
	}
	_, hue := outcome(in, &all[focus])
	f.TextWrap(explanation, hue.Text, verdictText(in, &all[focus]))
	legend := in.T("view.clients.requests.legend")
	if in.Projector {
		legend, _, _ = strings.Cut(legend, "   ")
	}
	footer(f, box, in, legend, first, len(all)-first-n)
}

func newGantt(f *frame.Frame, r frame.Rect, in *view.Input, bars []trace.Bar) *gantt {
	g := &gantt{f: f, in: in, bars: bars, pitch: 1}
	if 2*len(bars) <= r.H {
		g.pitch = 2
		_, r = r.SplitTop(1)
	}
	labels, outcomeWidth := 0, 26
	if in.Projector {
		outcomeWidth = 14
	}
	for i := range bars {
		labels = max(labels, frame.Width(requestLabel(in, bars[i].Op, r.W)))
	}
	g.labels, g.plot = r.SplitLeft(min(labels+len("> ")+len(" n1 "), max(r.W/3, min(r.W/2, 17))))
	g.plot, g.outcomes = g.plot.SplitLeft(g.plot.W - min(r.W/4, outcomeWidth))
	return g
}

// end returns the time at which a request's bar ends.
func end(in *view.Input, o *api.Op) clock.Time {
	if o.State == api.OpPending {
		return max(in.Now, o.CallTime)
	}
	return o.ReturnTime
}

func (g *gantt) fitAxis(faults []trace.Fault) {
	var times []clock.Time
	for i := range g.bars {
		times = append(times, g.bars[i].Op.CallTime, end(g.in, g.bars[i].Op))
		if e := g.effects[i]; e != nil {
			times = append(times, e.At)
		}
	}
	for _, x := range faults[max(0, len(faults)-maxFaults):] {
		times = append(times, x.At)
	}
	g.axis = newAxis(times, g.plot.X, g.plot.W-1)
}

// repairs lists the kinds of change that end a fault.
var repairs = []fault.Kind{
	fault.Started, fault.Resumed, fault.Healed, fault.Released, fault.DiskRepaired, fault.Cleared,
}

// maxFaults is the maximum number of faults on the axis. Earlier faults are shown only as a count.
const maxFaults = 6

// faultsSince returns the faults and repairs since one second before t, plus earlier faults that are still active.
func faultsSince(in *view.Input, all []trace.Fault, t clock.Time) []trace.Fault {
	first, _ := slices.BinarySearchFunc(all, t-clock.Second, func(x trace.Fault, t clock.Time) int {
		return cmp.Compare(x.At, t)
	})
	faults := slices.Clone(all[first:])
	for _, a := range in.View.Faults() {
		if a.Command != "" {
			faults = append(faults, trace.Fault{At: a.At, Event: a.Event, Text: a.Command})
		}
	}
	slices.SortStableFunc(faults, func(a, b trace.Fault) int { return cmp.Compare(a.Event, b.Event) })
	return slices.CompactFunc(faults, func(a, b trace.Fault) bool { return a.Event == b.Event })
}

// drawFaults marks the time of each fault with a vertical line and labels the line in the row head. If the labels do
// not all fit, newer faults have priority.
func (g *gantt) drawFaults(head frame.Rect, faults []trace.Fault) {
	c := g.in.Colors()
	taken, unlabeled := [2]int{head.Right() + 1, head.Right() + 1}, max(0, len(faults)-maxFaults)
	for _, x := range slices.Backward(faults[unlabeled:]) {
		hue, column := c.Fault, g.axis.column(x.At)
		if slices.Contains(repairs, x.Kind) {
			hue = c.Committed
		}
		g.f.VLine(column, head.Bottom(), g.plot.Bottom()-head.Bottom(), hue.Text, '┊')
		label, row := "▼ "+view.ShortenValue(x.Text, 28), head.H-1
		if row == 1 && column+frame.Width(label) >= taken[1] && taken[0] > taken[1] {
			row = 0
		}
		if row < 0 || taken[row]-column < len("v cr..") {
			unlabeled++
			continue
		}
		r := frame.Rect{X: column, Y: head.Y + row, W: min(frame.Width(label), taken[row]-1-column), H: 1}
		g.f.TextIn(r, frame.Left, hue.Text, label)
		g.in.AddTarget(g.f, r, view.Selection{Kind: view.Event, Event: x.Event})
		if taken[row] = column; row < head.H-1 && column < taken[1] {
			g.f.Rune(column, head.Y+1, hue.Text, '┊')
			taken[1] = column
		}
	}
	if unlabeled > 0 {
		g.f.TextIn(frame.Rect{X: head.X, Y: head.Y, W: g.labels.W - 1, H: head.H}, frame.Left, c.Dim,
			g.in.T("view.clients.more-faults", "n", i18n.Number(unlabeled)))
	}
}

// drawStaleRead draws a line from a stale read to the end of the earlier request whose result the read missed.
func (g *gantt) drawStaleRead(b *trace.Bar) {
	row := func(o *api.Op) int { return slices.IndexFunc(g.bars, func(b trace.Bar) bool { return b.Op == o }) }
	from, to := row(b.Newer), row(b.Op)
	if !stale(b) || from < 0 || to < from {
		return
	}
	_, hue := outcome(g.in, b)
	x, top, bottom := g.axis.column(b.Newer.ReturnTime), g.plot.Y+from*g.pitch, g.plot.Y+to*g.pitch
	g.f.VLine(x, top+1, bottom-top, hue.Text, '│')
	if n := g.axis.column(b.Op.CallTime) - x; n > 1 {
		g.f.HLine(x, bottom, n, hue.Text, '─')
		g.f.Rune(x, bottom, hue.Text, '╰')
		g.f.Rune(x+n-1, bottom, hue.Text, '▶')
	}
}

func stale(b *trace.Bar) bool { return b.Verdict >= trace.StaleSerializable }

// endRunes are the symbols at the end of a bar, which show the request's state without relying on color.
var endRunes = [...]rune{api.OpPending: '▶', api.OpDone: '┫', api.OpFailed: '✕', api.OpUnknown: '?'}

func (g *gantt) drawBar(i int, focused bool) {
	f, in, b := g.f, g.in, &g.bars[i]
	c, o, y := in.Colors(), b.Op, g.plot.Y+i*g.pitch
	text, hue := outcome(in, b)
	label, bar := c.Text, hue.Soft
	if focused {
		label = c.Strong
		f.Rune(g.labels.X, y, label, '▸')
	}
	if b.Verdict == trace.NotLinearizable {
		bar = hue.Solid
	}
	via := api.MemberName(o.Via)
	if g.outcomes.Right()-g.labels.X < 50 {
		via = ""
	}
	f.Text(g.labels.X+2, y, label, requestLabel(in, o, g.labels.W-len(via)-3-min(1, len(via))))
	f.Text(g.labels.Right()-1-len(via), y, c.Dim, via)
	from, to := g.axis.column(o.CallTime), g.axis.column(end(in, o))
	f.HLine(from, y, to-from, bar, '━')
	f.Rune(from, y, bar, '┣')
	f.Rune(to, y, bar, endRunes[o.State])
	if e := g.effects[i]; e != nil {
		x, st := g.axis.column(e.At), c.Strong.On(bar.BG)
		if x > to {
			f.HLine(to+1, y, x-to, hue.Text, '╌')
			st = c.Strong
		} else if b.Verdict == trace.NotLinearizable {
			st = bar
		}
		f.Rune(x, y, st, '◆')
	}
	r := g.outcomes.Row(i * g.pitch)
	if latency := view.FormatDuration(end(in, o) - o.CallTime); frame.Width(text)+len(latency) < r.W && !in.Projector {
		f.TextIn(r, frame.Right, c.Dim, latency)
	}
	f.TextIn(r, frame.Left, hue.Text, text)
	row := frame.Rect{X: g.labels.X, Y: y, W: g.outcomes.Right() - g.labels.X, H: 1}
	if in.AddTarget(f, row, requestSelection(o)) {
		f.Tint(frame.Rect{X: row.X, Y: y, W: g.labels.W - 1, H: 1}, c.Motion.Soft)
	}
}

func requestSelection(o *api.Op) view.Selection { return view.Selection{Kind: view.Request, Op: o.ID} }

func requestLabel(in *view.Input, o *api.Op, width int) string {
	name := in.ClientName(o.Client()) + " "
	return view.ShortenValue(name+view.RequestLabel(&o.Request, min(width-frame.Width(name), 48)), width)
}

// outcome returns the text and hue for the result that the client received.
func outcome(in *view.Input, b *trace.Bar) (string, *theme.Hue) {
	c, o := in.Colors(), b.Op
	switch {
	case o.State == api.OpPending:
		return in.T("view.clients.pending"), &c.Motion
	case o.State == api.OpUnknown:
		return in.T("view.clients.unknown"), &c.Candidate
	case o.State == api.OpFailed:
		return in.T("view.clients.failed"), &c.Fault
	case b.Verdict == trace.NotLinearizable:
		return in.T("view.clients.violation", "value", readValue(in, o)), &c.Fault
	case stale(b):
		return in.T("view.clients.stale", "value", readValue(in, o)), &c.Candidate
	case o.IsGet():
		return "→ " + readValue(in, o), &c.MVCC
	}
	return "rev " + i18n.Number(o.Rev), &c.Committed
}

func readValue(in *view.Input, o *api.Op) string {
	switch {
	case o.Count == 0:
		return in.T("view.clients.no-key")
	case len(o.KVs) == 1 && o.End() == nil && len(o.KVs[0].Value) > 0:
		return view.ShortenValue(o.KVs[0].Value, 24)
	}
	return in.T("view.clients.keys", "n", i18n.Number(o.Count))
}

// verdictText explains the outcome of a request, if it needs an explanation.
func verdictText(in *view.Input, b *trace.Bar) string {
	o := b.Op
	switch {
	case b.Newer != nil:
		const width = 40
		return in.T("view.clients.verdict."+b.Verdict.String(), "request", requestLabel(in, o, width),
			"other", requestLabel(in, b.Newer, width), "member", api.MemberName(o.Via))
	case o.State == api.OpUnknown:
		return in.T("view.clients.verdict-unknown", "error", errorText(o))
	}
	return errorText(o)
}

func errorText(o *api.Op) string {
	return view.ShortenValue(strings.TrimPrefix(o.Err, "etcdserver: "), 120)
}
