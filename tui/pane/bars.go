package pane

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// bars is the picture of requests on their axis: one row for each, and two above them with times and faults.
type bars struct {
	chart trace.Chart
	at    int  // the request at the cursor
	moved bool // which the user chose

	s     *Input
	top   int
	shown int
	scale scale
}

const (
	barName   = 17 // cells of what is asked, with the space behind it, at least
	barResult = 15 // cells of what came of it, with the space before it, at least
	barHeads  = 2
)

func (p *bars) chosen() *trace.Bar { return &p.chart.Bars[p.at] }

// Rows is what the picture needs.
func (p *bars) Rows(int) (least, good, most int) {
	n := len(p.chart.Bars)
	return barHeads + min(n, 2), barHeads + min(n, 6), barHeads + n
}

// Lines says the chart in words.
func (p *bars) Lines() []string { return panes.ChartLines(p.s.lang(), &p.chart) }

// Draw draws the requests around the cursor that fit, on an axis of their own.
func (p *bars) Draw(f *frame.Frame, r frame.Rect) {
	p.shown = max(0, min(r.H-barHeads, len(p.chart.Bars)))
	show := p.at
	if !p.moved {
		show = len(p.chart.Bars) - 1 // the newest is in sight, whatever the sentence is about
	}
	p.top = window(p.top, show, p.shown, len(p.chart.Bars))
	rows := p.chart.Bars[p.top : p.top+p.shown]
	name, result := barName, barResult
	for i := range rows {
		name = max(name, frame.Width(panes.Question(p.s.lang(), rows[i].Op))+1)
		result = max(result, frame.Width(panes.Result(p.s.lang(), rows[i].Op))+1)
	}
	name, result = min(name, r.W/3), min(result, r.W/4)
	p.scale.fit(rows, p.s.Now, r.X+name, r.W-name-result)
	p.drawFaults(f, r)
	for i := range rows {
		p.drawBar(f, frame.Rect{X: r.X, Y: r.Y + barHeads + i, W: r.W, H: 1}, &rows[i], name, result, p.top+i == p.at)
	}
}

// seen are the faults that the axis shows.
func (p *bars) seen() []trace.Fault {
	all, rows, next := p.chart.Faults, p.chart.Bars, p.top+p.shown
	for p.top > 0 && p.top < len(rows) && len(all) > 0 && all[0].At < rows[p.top].Op.Called {
		all = all[1:]
	}
	for p.shown > 0 && next < len(rows) && len(all) > 0 && all[len(all)-1].At > rows[next].Op.Called {
		all = all[:len(all)-1]
	}
	return all
}

// drawFaults draws the times above the axis, and each fault as a sign with a line through all rows.
func (p *bars) drawFaults(f *frame.Frame, r frame.Rect) {
	t := p.s.Theme
	free := f.Text(r.X, r.Y, t.Faint, p.s.say("write-path.unit"))
	for i := range p.shown {
		at := p.chart.Bars[p.top+i].Op.Called
		text := panes.Millis(at)
		if x := p.scale.column(at); x >= free && x+len(text) <= p.scale.x+p.scale.width {
			free = f.Text(x, r.Y, t.Faint, text) + 1
		}
	}
	for _, one := range p.seen() {
		x := p.scale.column(one.At)
		f.Rune(x, r.Y+1, t.Marker, faultSign(one.Kind))
		f.VLine(x, r.Y+barHeads, p.shown, t.Faint, t.Glyph.Partition)
	}
}

// drawBar draws a request from its call to its answer. If it is not known when it took effect, the end stays open.
func (p *bars) drawBar(f *frame.Frame, r frame.Rect, b *trace.Bar, name, result int, chosen bool) {
	t, o := p.s.Theme, b.Op
	st, label := barStyle(t, b), t.Faint
	if newer := p.chosen().Newer; chosen || newer != nil && newer.ID == o.ID {
		label = t.Strong
	}
	if chosen && p.s.Focused {
		f.Rune(r.X-2, r.Y, t.Strong, t.Glyph.HeadRight)
	}
	f.TextIn(frame.Rect{X: r.X, Y: r.Y, W: name - 1, H: 1}, frame.Left, label, panes.Question(p.s.lang(), o))
	from, sign := p.scale.column(o.Called), t.Glyph.Thumb
	if o.Kind() == opcode.ClientGet {
		sign = t.Glyph.Committed
	}
	to := p.scale.column(endOf(o, p.s.Now))
	f.HLine(from, r.Y, to-from+1, st, sign)
	f.RegionN(RegionEvent, int(max(o.CallEvent, o.ReturnEvent)), frame.Rect{X: from, Y: r.Y, W: to - from + 1, H: 1})
	if end := p.scale.x + p.scale.width - 1; o.State == api.OpPending || o.State == api.OpUnknown {
		f.HLine(to+1, r.Y, end-to, st, t.Glyph.Rail)
		f.Rune(end, r.Y, st, t.Glyph.HeadRight)
	}
	at := frame.Rect{X: r.Right() - result + 1, Y: r.Y, W: result - 1, H: 1}
	f.TextIn(at, frame.Left, label, panes.Result(p.s.lang(), o))
}

// endOf is when a client stopped waiting, or now.
func endOf(o *api.Op, now clock.Time) clock.Time {
	if o.State == api.OpPending {
		return max(o.Called, now)
	}
	return o.Returned
}

// barStyle is the colour of a verdict.
func barStyle(t *theme.Theme, b *trace.Bar) frame.Style {
	switch {
	case b.Verdict == trace.NotLinearizable:
		return t.Error
	case b.Verdict > trace.Fresh:
		return t.Warn
	case b.Verdict == trace.Fresh:
		return t.Ok
	}
	return t.Text
}

// faultSign is the key that brings such a change, or a letter.
func faultSign(k fault.Kind) rune {
	switch k {
	case fault.Killed:
		return 'x'
	case fault.PowerLost:
		return 'X'
	case fault.Started:
		return 'r'
	case fault.Paused, fault.Resumed:
		return 'p'
	case fault.Healed:
		return '0'
	case fault.Partitioned:
		return 'P'
	case fault.DiskFaulty, fault.DiskRepaired, fault.DiskSlowed:
		return 's'
	}
	return 'd'
}
