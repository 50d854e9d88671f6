package monitor

import (
	"fmt"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

const (
	nameWidth   = 8 // column of the charts' names
	figureWidth = 8 // column of their current figures
	recentCount = 5 // samples over which a current figure is taken
	legendWidth = nameWidth + figureWidth + 1
)

// bars holds the glyphs for one to eight eighths of a cell.
var bars = []rune("▁▂▃▄▅▆▇█")

// duration formats t with at most three digits.
func duration(t clock.Time) string {
	switch {
	case t < 10*clock.Millisecond:
		return fmt.Sprintf("%.1f ms", float64(t)/float64(clock.Millisecond))
	case t < clock.Second:
		return fmt.Sprintf("%d ms", t/clock.Millisecond)
	case t < 100*clock.Second:
		return fmt.Sprintf("%.1f s", float64(t)/float64(clock.Second))
	}
	return fmt.Sprintf("%d s", t/clock.Second)
}

// last returns the newest n samples, or all if there are fewer.
func last(a *state.Activity, n int) []state.Sample {
	return a.Samples[max(0, len(a.Samples)-max(n, 0)):]
}

// summary adds up samples.
type summary struct {
	state.Sample
	peak int        // most successes in one sample
	span clock.Time // time that the samples cover
}

func summarize(a *state.Activity, n int) (s summary) {
	for _, x := range last(a, n) {
		s.Succeeded, s.Failed, s.Elections = s.Succeeded+x.Succeeded, s.Failed+x.Failed, s.Elections+x.Elections
		s.Slowest, s.peak, s.span = max(s.Slowest, x.Slowest), max(s.peak, x.Succeeded), s.span+a.Interval
	}
	return s
}

// rate returns the successful requests per second.
func (s *summary) rate() int64 { return int64(clock.Time(s.Succeeded) * clock.Second / max(s.span, 1)) }

// Describe returns the content of the charts as a sentence, or "" if they are not shown.
func Describe(l i18n.Lang, v *state.View) string {
	const samples = 50
	s := summarize(&v.Activity, samples)
	if v.Workload == "" && v.Chaos == "" || s.span == 0 {
		return ""
	}
	return i18n.Text("monitor.summary").With(l, "span", duration(s.span), "rate", s.rate(), "failed", s.Failed,
		"slowest", duration(s.Slowest), "n", s.Elections)
}

// drawHeading draws the keys that start and stop the workload and chaos, and the time that the charts can cover.
func (p *Panel) drawHeading(r frame.Rect) {
	c, f := &p.Theme.Colors, p.Frame
	f.HLine(r.X, r.Y, r.W, c.Line, '─')
	span := " " + p.text("monitor.span", "span", duration(clock.Time(r.W-legendWidth)*p.View.Activity.Interval))
	f.TextIn(r, frame.Right, c.Dim, span)
	x, room := r.X, (r.W-frame.Width(span))/2-6
	toggle := func(key, running, off string) {
		st, text := c.Strong, "● "+running
		if running == "" {
			st, text = c.Dim, "○ "+off
		}
		x = f.Text(p.drawKey(x, r.Y, key, st, frame.Truncate(text, room, "…")), r.Y, c.Text, "  ")
	}
	toggle(p.WorkloadKey, p.View.Workload, p.text("monitor.start-workload"))
	toggle(p.ChaosKey, p.View.Chaos, p.text("monitor.start-chaos"))
}

// drawCharts draws the four charts, with one column per sample and the newest on the right. Each bar chart has the
// given number of rows.
func (p *Panel) drawCharts(r frame.Rect, rows int) {
	c, a := &p.Theme.Colors, &p.View.Activity
	legend, plot := r.SplitLeft(legendWidth)
	samples, now, all := last(a, plot.W), summarize(a, recentCount), summarize(a, plot.W)
	_, plot = plot.SplitLeft(plot.W - len(samples))
	lane := func(height int, name string, st frame.Style, figure, note string) (area frame.Rect) {
		var left frame.Rect
		left, legend = legend.SplitTop(height)
		area, plot = plot.SplitTop(height)
		left.W--
		p.Frame.TextIn(left.Row(0), frame.Left, c.Text, name)
		p.Frame.TextIn(left.Row(0), frame.Right, st, figure)
		if height > 1 {
			p.Frame.TextIn(left.Row(1), frame.Right, c.Dim, note)
		}
		return area
	}
	slowest, leader := "-", "-"
	if now.Succeeded > 0 {
		slowest = duration(now.Slowest)
	}
	if m := p.View.Leader(); m != nil {
		leader = i18n.Member(m.ID)
	}
	area := lane(rows, p.text("monitor.requests"), c.Committed.Text, fmt.Sprint(now.rate(), "/s"),
		p.text("monitor.failed", "n", all.Failed))
	p.drawThroughput(area, samples, all.peak)
	area = lane(rows, p.text("monitor.latency"), c.Follower.Text, slowest,
		p.text("monitor.max", "max", duration(all.Slowest)))
	for i, s := range samples {
		p.drawBar(area, i, c.Follower.Text, int64(s.Slowest), int64(all.Slowest))
	}
	p.drawLeaders(lane(1, p.text("monitor.leader"), c.Leader.Text, leader, ""), samples)
	p.drawFaults(lane(1, p.text("monitor.faults"), c.Fault.Text, "", ""), samples)
}

// drawBar draws value as a bar in column i of r, whose full height stands for top. A positive value is always visible.
func (p *Panel) drawBar(r frame.Rect, i int, st frame.Style, value, top int64) {
	if value <= 0 {
		return
	}
	eighths := int(max(1, value*int64(r.H*len(bars)-1)/top)) // a gap at the top separates the charts
	for y := r.Bottom() - 1; eighths > 0; y, eighths = y-1, eighths-len(bars) {
		p.Frame.Rune(r.X+i, y, st, bars[min(eighths, len(bars))-1])
	}
}

// drawThroughput draws the successful requests as bars, and marks the samples in which a request failed.
func (p *Panel) drawThroughput(r frame.Rect, samples []state.Sample, peak int) {
	c := &p.Theme.Colors
	for i, s := range samples {
		p.drawBar(r, i, c.Committed.Text, int64(s.Succeeded), int64(peak))
		if s.Failed > 0 {
			p.Frame.Rune(r.X+i, r.Y, c.Fault.Text, '×')
		}
	}
}

// drawLeaders draws each leadership as a line that begins with the member's name, or only its number if it is short.
func (p *Panel) drawLeaders(r frame.Rect, samples []state.Sample) {
	c := &p.Theme.Colors
	for i := 0; i < len(samples); {
		leader, n := samples[i].Leader, 1
		for i+n < len(samples) && samples[i+n].Leader == leader && samples[i+n].Elections == 0 {
			n++
		}
		if leader == raft.None {
			p.Frame.HLine(r.X+i, r.Y, n, c.Dim, '·')
		} else {
			name := i18n.Member(leader)
			p.Frame.HLine(r.X+i, r.Y, n, c.Leader.Text, '━')
			p.Frame.Text(r.X+i, r.Y, c.Leader.Solid, name[max(0, len(name)-n):])
		}
		i += n
	}
}

// drawFaults draws a band wherever a fault was active, and names each fault where it was injected.
func (p *Panel) drawFaults(r frame.Rect, samples []state.Sample) {
	c := &p.Theme.Colors
	for i, s := range samples {
		if s.Faults > 0 || s.Injected != "" {
			p.Frame.Rune(r.X+i, r.Y, c.Fault.Soft, '╌')
		}
	}
	end := len(samples)
	for i := len(samples) - 1; i >= 0; i-- {
		if samples[i].Injected == "" {
			continue
		}
		p.Frame.Rune(r.X+i, r.Y, c.Fault.Solid, '!')
		// The label may outlast its fault, so it keeps the background that shows how long the fault was active.
		for j, ch := range []rune(fitLabel(Label(samples[i].Injected), end-i-1)) {
			st := c.Fault.Text
			if samples[i+1+j].Faults > 0 {
				st = c.Fault.Soft
			}
			p.Frame.Rune(r.X+i+1+j, r.Y, st, ch)
		}
		end = i
	}
}

// fitLabel drops words from the end of label until it fits in width cells.
func fitLabel(label string, width int) string {
	for frame.Width(label) > width {
		label = label[:max(0, strings.LastIndexByte(label, ' '))]
	}
	return label
}
