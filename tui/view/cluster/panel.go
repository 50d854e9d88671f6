package cluster

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// drawPanel draws the current request or election. If r has only one or two rows, it draws just the quorum count.
func (p *painter) drawPanel(r frame.Rect, boxed bool) {
	title, hue := p.panelTitle(min(r.W-8, 40))
	p.in.AddArea(r, cue.PartPanel, raft.None)
	switch {
	case p.in.Beginner && p.in.Projector && r.H > len(p.in.View.Members):
		p.drawNovicePanel(r.Inset(2, 0))
		return
	case boxed:
		r = p.in.DrawBox(p.f, r, title, hue).Inset(1, 0)
		if r.H >= 18 {
			r = below(r, 1)
		}
	case r.H == 1:
		r = indent(r, p.line(r, span{" " + frame.Truncate(title, r.W/2, "…") + "  ", bold(hue.Text)})-r.X)
	case p.in.Projector:
		r = r.Inset(1, 0)
		p.pill(r.Row(0), bold(hue.Soft), title)
		r = below(r, min(2, r.H/20+1))
	default:
		p.f.HLine(r.X, r.Y, r.W, p.c.Line, '─')
		p.line(indent(r.Row(0), 1), span{" " + title + " ", bold(hue.Text)})
		r = below(r, 1).Inset(1, 0)
	}
	p.f.PushClip(r)
	defer p.f.PopClip()
	if p.in.Projector {
		p.drawProjectorPanel(r)
		return
	}
	if p.subject.request == nil {
		p.drawElection(r)
		return
	}
	const pathRows = 21 // height of the longest path at full size
	if r.H > pathRows+len(p.in.View.Members) {
		p.drawVoters(below(r, pathRows))
		r.H = pathRows - 1
	}
	p.drawPath(r, p.path())
}

func (p *painter) panelTitle(width int) (string, theme.Hue) {
	if who := p.deposed(); who != raft.None {
		return p.in.T("view.cluster.election.check-quorum", "who", name(who)), p.c.Fault
	}
	if o := p.subject.request; o != nil {
		return view.RequestLabel(&o.Request, width), p.c.Motion
	}
	if len(p.subject.campaigns) == 0 || p.lacksQuorum() {
		return p.in.T("view.cluster.election.none"), p.c.Candidate
	}
	c := &p.subject.campaigns[0]
	if c.member.IsLeader() {
		return p.in.T("view.cluster.election.leads", "who", name(c.member.ID), "term", number(c.term)), p.c.Leader
	}
	return p.in.T("view.cluster.election.title", "term", number(c.term)), p.c.Candidate
}
