package pane

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/raft"
	"etcdscope/tui/block"
)

// Follow shows the way of one write through every layer of every member, and what its answer waited for.
type Follow struct {
	op    *api.Op      // the write to show; nil: the newest
	shown *api.Op      // the write that is shown
	asked *event.Event // in which it was called: another history has another one
	view  *state.View  // for which the way was read
	last  *event.Event // the last one that was recorded then

	reading *trace.ReadPath // of a read; nil: a write is shown

	moved bool // the cursor stays where it was put
	all   stages
}

func init() { add(NewFollow) }

// NewFollow returns the pane of one write.
func NewFollow() *Follow { return &Follow{} }

// Name is the pane's name in the pane menu.
func (p *Follow) Name() string { return "follow" }

// Show chooses the write to follow, and lets the cursor stand where it waited longest.
func (p *Follow) Show(o *api.Op, s *Input) {
	p.op, p.asked, p.view, p.moved = o, s.event(o.CallEvent), nil, false
}

// Title says which write is followed.
func (p *Follow) Title(s *Input) string {
	if !p.read(s) {
		return s.say("write-path.nobody")
	}
	if p.reading != nil {
		return s.say("write-path.title", "title", p.shown.Label(), "value", panes.ReadTitle(p.shown))
	}
	return s.say("write-path.title", "title", p.all.way.Title, "value", panes.WrittenBy(s.lang(), p.all.way))
}

// Blocks says what the answer waited for, and shows every stage.
func (p *Follow) Blocks(l *block.List, s *Input) {
	t := s.Theme
	if !p.read(s) {
		l.Say(block.Point, t.Text, s.say("write-path.none"))
		return
	}
	if o := s.View.SlowOutlier(p.shown); o != nil {
		l.Say(block.Point, t.Warn, panes.SlowBeside(s.lang(), s.View, o))
	}
	if p.reading != nil {
		lines := panes.ReadLines(s.lang(), p.reading)
		l.Say(block.Point, t.Strong, lines[0])
		for _, line := range lines[1:] {
			l.Say(block.Proof, t.Text, line)
		}
		return
	}
	w, point := p.all.way, t.Strong
	if !w.Slow.Usual || w.RejectedBy != raft.None {
		point = t.Warn
	}
	l.Say(block.Point, point, panes.Slow(s.lang(), w))
	l.Say(block.Point, t.Text, panes.SlowBecause(s.lang(), w))
	l.Say(block.Point, t.Text, panes.Outcome(s.lang(), w))
	p.all.s = s
	l.Show(block.Proof, &p.all)
	if stage, ok := p.stage(); ok {
		l.Say(block.Proof, t.Text, panes.StageAt(s.lang(), w, p.all.who, stage))
		l.Say(block.Detail, t.Faint, panes.StageRule(s.lang(), w.Span(p.all.who, stage)))
		if stage == trace.Admission {
			l.Say(block.Legend, t.Faint, s.say("write-path.gate"))
		}
	} else {
		l.Say(block.Proof, t.Text, s.press("write-path.others"))
	}
}

// read reads the way anew if the run went on. It says whether there is one.
func (p *Follow) read(s *Input) bool {
	if s.View == nil || s.Event == nil {
		return false
	}
	if p.op != nil && s.event(p.op.CallEvent) != p.asked {
		p.op = nil // it belongs to a future that was left
	}
	last := s.event(s.End)
	if p.view != nil && p.last == last && (p.view == s.View || s.Pos < s.End) && p.all.way != nil {
		return true // going back in time adds no events
	}
	o := p.op
	if o == nil {
		o = s.View.FindWrite("")
	} else if now := s.View.FindOp(o.Label()); now != nil {
		o = now
	}
	if o == nil {
		p.all.way = nil
		return false
	}
	if p.all.way != nil && p.all.way.ID != o.ID {
		p.moved = false
	}
	run := trace.Run{View: s.View, End: s.End, Event: s.Event}
	if p.reading = nil; o.IsGet() {
		p.reading, p.all.way = trace.Read(&run, o), &trace.WritePath{ID: o.ID}
	} else {
		p.all.way = trace.Follow(&run, o)
	}
	p.shown, p.view, p.last = o, s.View, last
	all := s.View.SimilarOps(o)
	p.all.nth, p.all.of = 1+slices.IndexFunc(all, func(w *api.Op) bool { return w.ID == o.ID }), len(all)
	if !p.moved {
		p.all.row, p.all.who = int(p.all.way.Slow.Stage)+1, p.all.way.Slow.Member
	}
	if p.all.who == raft.None || int(p.all.who) > len(s.View.Members) {
		p.all.who = 1
	}
	return true
}

// stage is the stage at the cursor, unless that stands at the request.
func (p *Follow) stage() (trace.Stage, bool) {
	return trace.Stage(max(0, p.all.row-1)), p.all.row > 0
}

// Key moves the cursor among stages and members, or to another write, or takes the clock to a stage.
func (p *Follow) Key(key string, s *Input) Result {
	if !p.read(s) {
		return none()
	}
	switch key {
	case "up", "k":
		p.all.row, p.moved = max(0, p.all.row-1), true
	case "down", "j":
		p.all.row, p.moved = min(int(trace.NumStages), p.all.row+1), true
	case "left":
		p.across(s, -1)
	case "right":
		p.across(s, 1)
	case "pgup":
		p.other(s, -1)
	case "pgdown":
		p.other(s, 1)
	case "s":
		if o := s.View.SlowerOp(p.shown); o != nil { // the past may know none
			p.Show(o, s)
		}
	case "enter":
		return p.goThere(s)
	default:
		return none()
	}
	return handled()
}

// across goes to the next member, or on the row of requests to the next of them.
func (p *Follow) across(s *Input, by int) {
	if p.all.row > 0 {
		p.all.who, p.moved = raft.ID(max(1, min(len(s.View.Members), int(p.all.who)+by))), true
		return
	}
	if p.other(s, by) && p.read(s) {
		p.all.row, p.moved = 0, true
	}
}

// other goes to the write before or after, if there is one, and to where that waited longest.
func (p *Follow) other(s *Input, by int) bool {
	all := s.View.SimilarOps(p.shown)
	at := slices.IndexFunc(all, func(o *api.Op) bool { return o.ID == p.all.way.ID })
	next := at + by
	if at < 0 || next < 0 || next >= len(all) {
		return false
	}
	p.Show(all[next], s)
	return true
}

// goThere asks for the moment at which the stage at the cursor was over.
func (p *Follow) goThere(s *Input) Result {
	stage, ok := p.stage()
	if !ok {
		return handled()
	}
	if x := p.all.way.Span(p.all.who, stage); x.Done() {
		p.op, p.asked = p.shown, s.event(p.shown.CallEvent) // the past may know of no write, or of another newest
		return Result{Handled: true, Command: string(line(nil).text("goto @").num(x.Event))}
	}
	return handled()
}

// Hints lists the keys of the pane.
func (p *Follow) Hints(s *Input) []Hint {
	list := []Hint{
		{Key: "arrows", Text: i18n.Text("hint.stage-or-member")},
		{Key: "PgUp/PgDn", Text: i18n.Text("hint.other-write")},
		{Key: "enter", Text: i18n.Text("hint.go-there")},
		{Key: "s", Text: i18n.Text("hint.slowest")},
	}
	if !p.read(s) {
		for i := range list {
			list[i].Disabled = s.say("off.nobody-written-yet")
		}
	}
	return list
}
