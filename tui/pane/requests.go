package pane

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/tui/block"
)

// Requests shows the requests of all clients as bars on one axis with the faults, and why an old value is allowed.
type Requests struct {
	charter trace.ChartBuilder
	view    *state.View
	id      api.OpID // the request at the cursor; 0: the one that tells most
	bars    bars
}

func init() { add(NewRequests) }

// NewRequests returns the pane of all requests.
func NewRequests() *Requests { return &Requests{} }

// Name is the pane's name in the pane menu.
func (p *Requests) Name() string { return "requests" }

// Title says what the pane shows.
func (p *Requests) Title(s *Input) string { return s.say("requests.title") }

// Blocks says why the request at the cursor was answered as it was, and shows all of them.
func (p *Requests) Blocks(l *block.List, s *Input) {
	t := s.Theme
	if !p.read(s) {
		l.Say(block.Point, t.Text, s.say("requests.none"))
		return
	}
	b := p.bars.chosen()
	point := t.Strong
	if b.Verdict == trace.NotLinearizable {
		point = t.Error
	}
	l.Say(block.Point, point, panes.Verdict(s.lang(), b))
	l.Say(block.Proof, t.Text, panes.VerdictBecause(s.lang(), b))
	l.Show(block.Proof, &p.bars)
	l.Space()
	for _, f := range p.bars.seen() {
		at := panes.Millis(f.At) + " ms  "
		l.Fact(block.Detail, t.Text, string(faultSign(f.Kind)), at+clip([]byte(f.Text)))
	}
	l.Say(block.Legend, t.Faint, s.say("requests.axis"))
}

// GotOld says whether one of the newest requests brought an old value.
func GotOld(v *state.View) bool {
	const newest = 16
	old := func(o *api.Op) bool { return trace.Classify(v, o) >= trace.StaleSerializable }
	return slices.ContainsFunc(v.Ops[max(0, len(v.Ops)-newest):], old)
}

// read draws the chart up anew if the run went on. It says whether there are requests.
func (p *Requests) read(s *Input) bool {
	if s.View == nil || s.Event == nil {
		return false
	}
	if p.bars.s = s; p.view != s.View {
		p.view = s.View
		p.bars.chart = p.charter.Chart(&trace.Run{View: s.View, End: s.End, Event: s.Event}, s.Pos)
	}
	all := p.bars.chart.Bars
	if len(all) == 0 {
		return false
	}
	p.bars.at, p.bars.moved = telling(all), false
	for i := range all {
		if all[i].Op.ID == p.id {
			p.bars.at, p.bars.moved = i, true
		}
	}
	return true
}

// telling is the request that tells most: the newest with the gravest verdict.
func telling(all []trace.Bar) int {
	best := len(all) - 1
	for i := range all {
		if v := all[i].Verdict; v > trace.Fresh && v >= all[best].Verdict {
			best = i
		}
	}
	return best
}

// Key moves the cursor among the requests, goes to the end of one, or follows it.
func (p *Requests) Key(key string, s *Input) Result {
	if !p.read(s) {
		return none()
	}
	o, all := p.bars.chosen().Op, p.bars.chart.Bars
	switch key {
	case "up", "k":
		p.id = all[max(0, p.bars.at-1)].Op.ID
	case "down", "j":
		p.id = all[min(len(all)-1, p.bars.at+1)].Op.ID
	case "enter":
		return Result{Handled: true, Command: string(line(nil).text("goto @").num(max(o.CallEvent, o.ReturnEvent)))}
	case "f":
		return Result{Handled: true, Command: "follow " + o.Label()}
	default:
		return none()
	}
	return handled()
}

// Hints lists the keys of the pane.
func (p *Requests) Hints(s *Input) []Hint {
	list := []Hint{
		{Key: "j/k", Text: i18n.Text("hint.request")},
		{Key: "enter", Text: i18n.Text("hint.go-there")},
		{Key: "f", Text: i18n.Text("hint.follow-it")},
	}
	if !p.read(s) {
		for i := range list {
			list[i].Disabled = s.say("off.no-request-yet")
		}
	} else if o := p.bars.chosen().Op; !o.IsWrite() && !o.IsGet() {
		list[2].Disabled = s.say("off.no-write-no")
	}
	return list
}
