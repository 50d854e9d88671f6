package clients

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// path is the critical path of a request: the steps that its response had to wait for.
type path struct {
	op    *api.Op
	last  *event.Event // last event read to compute the path
	write *trace.WritePath
	read  *trace.ReadPath
}

// Limits on reading the history for a path.
const (
	pathEvents  = 50_000 // maximum number of events read after the call
	pathRefresh = 256    // interval, in events, at which a finished request's path is recomputed while running
)

// follow recomputes the critical path of the request o. It also reads the events after the session's current position,
// so that the user can step forward as well as backward along the path.
func (p *path) follow(in *view.Input, o *api.Op) {
	last := min(in.End, o.CallEvent+pathEvents)
	if o.State != api.OpPending && !in.Paused {
		last = max(o.ReturnEvent, last-last%pathRefresh)
	}
	if in.Event == nil || p.op == o && p.last == in.Event(last) {
		return
	}
	*p = path{op: o, last: in.Event(last)}
	switch run := (&trace.Run{View: in.View, End: last, Event: in.Event}); {
	case o.IsWrite():
		p.write = trace.WritePathOf(run, o)
	case o.IsGet():
		p.read = trace.ReadPathOf(run, o)
	}
}

// step is a part of a critical path.
type step struct {
	label    string
	hue      *theme.Hue
	from, to clock.Time
	event    uint64 // ID of the event that ended the step; 0 if it has not ended
}

func (p *path) steps(in *view.Input) []step {
	var steps []step
	c := in.Colors()
	label := func(key string, who, other raft.ID, index raft.Index) string {
		return in.T(key, "client", in.ClientName(p.op.Client()), "who", api.MemberName(who),
			"other", api.MemberName(other), "index", i18n.Number(index))
	}
	if p.read != nil {
		for _, h := range p.read.Hops {
			s := step{label("view.clients.hop."+h.Step.String(), h.Member, h.Peer, h.Index), &c.Follower, h.From, h.To, h.Event}
			switch {
			case h.Step == trace.ForwardReadIndex && h.Peer == raft.None:
				s.label = label("view.clients.delay.Leaderless", h.Member, 0, 0)
			case h.Step == trace.ReceiveRequest || h.Step == trace.Respond:
				s.hue = &c.Neutral
			case h.Step == trace.WaitForApply || h.Step == trace.ServeLocally:
				s.hue = &c.MVCC
			}
			steps = append(steps, s)
		}
	}
	for i := 0; p.write != nil && i < len(p.write.Path); i++ {
		l := &p.write.Path[i]
		s := step{
			label("view.clients.leg."+l.Stage.String(), l.StageMember, l.Peer, 0), stageHue(c, l.Stage), l.From, l.To, 0,
		}
		if span := p.write.Span(l.StageMember, l.Stage); !l.Unfinished {
			s.event = span.Event
		}
		switch {
		case l.Reason > trace.Link && l.Duration() > 0:
			s.label, s.hue = label("view.clients.delay."+l.Reason.String(), l.Member, l.Peer, 0), &c.Fault
		case l.Reason == trace.Disk && l.Stage != trace.Write && l.Duration() > 0:
			s.label, s.hue = label("view.clients.leg.Sync", l.Member, 0, 0), &c.WAL
		case l.Duration() == 0 && !l.Unfinished && l.Stage != trace.Commit:
			continue
		}
		steps = append(steps, s)
	}
	return steps
}

func stageHue(c *theme.Colors, s trace.Stage) *theme.Hue {
	switch s {
	case trace.Forward, trace.Append, trace.Ack:
		return &c.Follower
	case trace.Write, trace.Sync:
		return &c.WAL
	case trace.Commit:
		return &c.Committed
	case trace.Apply, trace.Revision, trace.BackendCommit:
		return &c.MVCC
	case trace.Watch:
		return &c.Watch
	}
	return &c.Neutral
}

// summary describes a write's bottleneck and, if the client got no response, its actual outcome.
func (p *path) summary(in *view.Input) string {
	if p.write == nil {
		return ""
	}
	var text string
	for _, s := range []string{
		requesttext.Bottleneck(in.Lang, p.write), requesttext.DiskWait(in.Lang, p.write),
		requesttext.Outcome(in.Lang, p.write),
	} {
		if s != "" {
			text += frame.Safe(s) + in.Lang.Space()
		}
	}
	return strings.TrimSpace(text)
}

func (v *View) drawPath(f *frame.Frame, box frame.Rect, in *view.Input) {
	c, title := in.Colors(), in.T("view.clients.path")
	if len(v.chart.Bars) == 0 {
		in.DrawEmptyState(f, in.DrawBox(f, box, title, c.Neutral), in.T("view.clients.path.empty"))
		return
	}
	o := v.chart.Bars[v.focus(in)].Op
	v.path.follow(in, o)
	r := in.DrawBox(f, box, title+" · "+requestLabel(in, o, box.W-frame.Width(title)-10), c.Neutral).Inset(1, 0)
	steps, summary := v.path.steps(in), v.path.summary(in)
	if len(steps) == 0 {
		in.DrawEmptyState(f, r, in.T("view.clients.path.none"))
		return
	}
	current := len(steps) - 1
	for current > 0 && steps[current].from >= in.Now && steps[current-1].event >= in.Pos {
		current--
	}
	first, n := window(len(steps), current, r.H)
	chart, rest := r.SplitTop(n)
	longest := slices.MaxFunc(steps, func(a, b step) int { return cmp.Compare(a.to-a.from, b.to-b.from) })
	for i, s := range steps[first : first+n] {
		drawStep(f, chart.Row(i), in, &s, s == longest, o.CallTime, steps[len(steps)-1].to)
	}
	if lines := len(frame.Wrap(summary, rest.W)); rest.H > lines {
		_, rest = rest.SplitTop(1)
	}
	_, rest = rest.SplitTop(f.TextWrap(rest, c.Text, summary) + 1)
	if v.path.write != nil && rest.H > int(trace.NumStages) && !in.Projector {
		drawStages(f, rest, in, v.path.write)
	}
	footer(f, box, in, "", first, len(steps)-first-n)
}

// drawStep draws a step as a bar on a linear axis from begin to end.
func drawStep(f *frame.Frame, r frame.Rect, in *view.Input, s *step, longest bool, begin, end clock.Time) {
	c := in.Colors()
	labels, plot := r.SplitLeft(min(r.W/2, 27))
	plot, times := plot.SplitLeft(plot.W - len(" 0.0 ms"))
	text, bar, fill := c.Text, s.hue.Soft, '━'
	if longest {
		bar, fill = s.hue.Text, '█'
	}
	switch {
	case s.event > in.Pos:
		text, bar, fill = c.Dim, c.Line, '╌'
	case s.event == 0:
		text, bar, fill = c.Strong, s.hue.Text, '▒'
	case s.event == in.Pos:
		text = c.Strong
	}
	labels.W--
	f.TextIn(labels, frame.Left, text, s.label)
	f.TextIn(times, frame.Right, text, view.FormatDuration(s.to-s.from))
	column := func(t clock.Time) int { return plot.X + int((t-begin)*clock.Time(plot.W-1)/max(1, end-begin)) }
	if from, to := column(s.from), column(s.to); to > from {
		f.HLine(from, r.Y, to-from, bar, fill)
	} else if plot.W > 0 {
		f.Rune(from, r.Y, bar.On(0), '▏')
	}
	if s.event != 0 && in.AddTarget(f, r, view.Selection{Kind: view.Event, Event: s.event}) {
		f.Tint(labels, c.Motion.Soft)
	}
}

// drawStages draws the time at which each member finished each stage of a write, including stages that are not on the
// critical path.
func drawStages(f *frame.Frame, r frame.Rect, in *view.Input, w *trace.WritePath) {
	c := in.Colors()
	labels, table := r.SplitLeft(min(r.W/3, 27))
	f.TextIn(labels, frame.Left, c.Dim, in.T("view.clients.stages"))
	table.W = min(table.W, 10*len(in.View.Members))
	for i, column := range table.Columns(len(in.View.Members), 1) {
		id := in.View.Members[i].ID
		f.TextIn(column, frame.Right, c.Text, api.MemberName(id))
		for s := range trace.NumStages {
			if i == 0 {
				f.TextIn(labels.Row(1+int(s)), frame.Left, stageHue(c, s).Text, requesttext.Stage(in.Lang, s))
			}
			span, st := w.Span(id, s), c.Dim
			if !span.Done() {
				continue
			}
			text := requesttext.Millis(span.To - w.Begin)
			if s == trace.Revision {
				text = "rev " + i18n.Number(span.Rev)
			} else if w.OnPath(id, s) {
				text, st = "▸ "+text, c.Strong
			}
			f.TextIn(column.Row(1+int(s)), frame.Right, st, text)
			in.AddTarget(f, column.Row(1+int(s)), view.Selection{Kind: view.Event, Event: span.Event})
		}
	}
}
