package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// progress is how far a request is with a step.
type progress uint8

const (
	ahead progress = iota
	active
	done
	failed
	skipped // the request does not need the step
)

var bullets = [...]string{ahead: "○", active: "◉", done: "●", failed: "✗", skipped: "·"}

// step is a stage on a request's path through the layers.
type step struct {
	label, text string
	hue         theme.Hue
	state       progress
	layer       view.Layers // 0 if the step is always shown
	tally       *tally
}

// doneIf returns done if ok, and ahead otherwise.
func doneIf(ok bool) progress {
	if ok {
		return done
	}
	return ahead
}

// path returns the steps of the story's request, with the one that it waits for marked as active.
func (p *painter) path() []step {
	o := p.story.request
	steps := []step{p.clientStep(o)}
	if isProposal(o) {
		steps = append(steps, p.writeSteps(o)...)
	} else {
		steps = append(steps, p.readSteps(o)...)
	}
	if i := slices.IndexFunc(steps, func(s step) bool { return s.state == ahead || s.state == failed }); i >= 0 {
		if steps[i].state == ahead && o.State != api.OpFailed {
			steps[i].state = active
		}
	}
	return slices.DeleteFunc(steps, func(s step) bool { return !p.in.Shows(s.layer) })
}

func (p *painter) clientStep(o *api.Op) step {
	sending := slices.ContainsFunc(p.in.View.ClientMessages, func(c state.ClientMessage) bool { return c.Op == o.ID && !c.IsResponse })
	s := step{label: p.in.T("view.cluster.step.client"), hue: p.c.Neutral, state: doneIf(!sending)}
	if s.text = p.in.ClientName(o.Client()); p.in.View.Member(uint64(o.Via)) != nil {
		s.text = p.in.T("view.cluster.path.sends", "client", s.text, "who", name(o.Via))
	}
	return s
}

func (p *painter) responseStep(o *api.Op) step {
	s := step{label: p.in.T("view.cluster.step.response"), hue: p.c.Committed}
	client := p.in.ClientName(o.Client())
	switch {
	case o.State == api.OpPending:
		s.text = p.in.T("view.cluster.path.waits", "client", client)
	case o.NoResponse():
		s.text, s.state = p.in.T("view.cluster.path.unknown", "client", client), failed
	case o.State == api.OpFailed:
		s.text, s.state = strings.TrimPrefix(o.Err, "etcdserver: "), failed
	default:
		_, outcome := p.outcome(o, 16)
		s.text = p.in.T("view.cluster.path.got", "client", client, "outcome", outcome.text, "time", duration(o.Returned-o.Called))
		s.state = done
	}
	return s
}

// drawPath draws the steps from top to bottom. If r is too short, it keeps those around the current one.
func (p *painter) drawPath(r frame.Rect, steps []step) {
	var t *tally
	at := slices.IndexFunc(steps, func(s step) bool { return s.tally != nil })
	if at >= 0 {
		t = steps[at].tally
	}
	current := slices.IndexFunc(steps, func(s step) bool { return s.state == active || s.state == failed })
	if current < 0 {
		current = slices.IndexFunc(steps, func(s step) bool { return s.label == p.in.T("view.cluster.step.response") })
	}
	switch {
	case t != nil && p.in.Projector && r.H > 3:
		r, t = p.drawBigTally(r, t, steps[at].text), nil
	case t != nil && r.H <= t.N && current == at:
		p.drawTally(r, t, 0)
		return
	case t != nil && r.H <= t.N:
		t = nil
	}
	height, tallyRows := 0, 0
	if t != nil {
		if len(steps)+t.rows(1) <= r.H {
			height = 1
		}
		if 2*len(steps)+t.rows(3) <= r.H {
			height = 3
		}
		tallyRows = t.rows(height)
	}
	if fit := max(0, r.H-tallyRows); fit < len(steps) {
		first := max(0, min(current-fit/2, len(steps)-fit))
		steps = steps[first : first+fit]
	}
	pitch := 1
	if 2*len(steps)-1+tallyRows <= r.H {
		pitch = 2
	}
	for i := range steps {
		rows := pitch
		text := p.drawStep(r.Row(0), &steps[i])
		if t != nil && steps[i].tally != nil {
			left := text.X - r.X
			if text.W < 24 {
				left = 2
			}
			p.drawTally(indent(below(r, 1), left), t, height)
			rows += tallyRows
		}
		if i+1 < len(steps) {
			pipe := p.c.Line
			if steps[i].state == done {
				pipe = steps[i].hue.Text
			}
			p.f.VLine(r.X, r.Y+1, rows-1, pipe, '│')
		}
		r = below(r, rows)
	}
}

// drawStep draws a step's bullet, label and text, and returns the place of the text.
func (p *painter) drawStep(r frame.Rect, s *step) frame.Rect {
	const labelWidth = 11
	label, text := p.c.Dim, p.c.Dim
	switch s.state {
	case active:
		label, text = p.c.Strong, p.c.Strong
	case done:
		label, text = s.hue.Text, p.c.Text
	case failed:
		label, text = bold(p.c.Fault.Text), p.c.Fault.Text
	}
	end := p.line(r, span{bullets[s.state] + " " + s.label, label})
	r = indent(r, max(labelWidth, end-r.X+1))
	p.line(r, span{s.text, text})
	return r
}
