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

// progress is the state of one step of a request.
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

// path returns the steps of the tracked request. The step that the request is waiting for is marked active.
func (p *painter) path() []step {
	o := p.subject.request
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

// inFlight reports whether a request, or the response to it, is between the client and the member.
func (p *painter) inFlight(o *api.Op, response bool) bool {
	return slices.ContainsFunc(p.in.View.ClientMessages, func(c state.ClientMessage) bool {
		return c.Op == o.ID && c.IsResponse == response
	})
}

func (p *painter) clientStep(o *api.Op) step {
	s := step{label: p.in.T("view.cluster.step.client"), hue: p.c.Neutral, state: doneIf(!p.inFlight(o, false))}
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
		took := view.FormatDuration(o.ReturnTime - o.CallTime)
		s.text = p.in.T("view.cluster.path.got", "client", client, "outcome", outcome.text, "time", took)
		s.state = done
	}
	return s
}

// drawPath draws the steps of the tracked request from top to bottom. If r is too short for all steps, drawPath shows
// the steps around the current one.
func (p *painter) drawPath(r frame.Rect, steps []step) {
	current := slices.IndexFunc(steps, func(s step) bool { return s.state == active || s.state == failed })
	if current < 0 {
		current = len(steps) - 1
	}
	at := slices.IndexFunc(steps, func(s step) bool { return s.tally != nil })
	if at < 0 {
		p.drawSteps(r, around(steps, current, r.H), 0)
		return
	}
	t, height := steps[at].tally, 0
	switch {
	case p.in.Projector && r.H > 3:
		r, steps[at].tally = p.drawBigTally(r, t, steps[at].text), nil
		if r.H < 3 || p.in.Shows(view.Log) && isProposal(p.subject.request) { // the logs show the remaining steps
			return
		}
		steps = around(steps, current, r.H)
	case r.H <= t.NumRows && current == at:
		p.drawTally(r, t, 0)
		return
	case 2*len(steps)-1+t.rows(3) <= r.H:
		height = 3
	case len(steps)+t.rows(1) <= r.H:
		height = 1
	default:
		near := around(steps, current, r.H-t.NumRows)
		if !slices.ContainsFunc(near, func(s step) bool { return s.tally != nil }) {
			steps[at].tally, near = nil, around(steps, current, r.H)
		}
		steps = near
	}
	p.drawSteps(r, steps, height)
}

// around returns at most n steps, with the current one near their middle.
func around(steps []step, current, n int) []step {
	n = max(0, min(n, len(steps)))
	first := max(0, min(current-n/2, len(steps)-n))
	return steps[first : first+n]
}

// drawSteps draws a request's steps, connected by a line. If a step waits for a quorum, its tally is drawn below the
// step, as one box of the given height per voter.
func (p *painter) drawSteps(r frame.Rect, steps []step, seatHeight int) {
	pitch, spare := 1, r.H-len(steps)
	for i := range steps {
		if t := steps[i].tally; t != nil {
			spare -= t.rows(seatHeight)
		}
	}
	if spare >= len(steps)-1 {
		pitch = 2
	}
	for i := range steps {
		rows, text := pitch, p.drawStep(r.Row(0), &steps[i])
		if t := steps[i].tally; t != nil {
			left := text.X - r.X
			if text.W < 5*t.Rows[0].Voters+3 || t.NumRows > 1 {
				left = 2
			}
			p.drawTally(indent(below(r, 1), left), t, seatHeight)
			if rows += t.rows(seatHeight); pitch > 1 {
				p.drawSeatLegend(indent(r.Row(rows-1), left), t)
			}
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

// drawStep draws a step's bullet, label and text, and returns the area of the text.
func (p *painter) drawStep(r frame.Rect, s *step) frame.Rect {
	labelWidth := 11
	if r.W >= 40 {
		labelWidth++
	}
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
