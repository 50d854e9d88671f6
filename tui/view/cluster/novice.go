package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// drawNovicePanel draws the onboarding's panel: the election timers and, during an election, the votes. It avoids Raft
// terminology.
func (p *painter) drawNovicePanel(r frame.Rect) {
	const voteRows = bigRows + 4
	members := p.in.View.Members
	r = below(r, r.H/12)
	pitch := max(1, min(3, (r.H-voteRows-2)/len(members)))
	p.line(r.Row(0), span{p.in.T("view.cluster.novice.timers"), p.c.Text})
	r = below(r, min(pitch, 2))
	for i, m := range members {
		p.drawNoviceTimer(r.Row(i*pitch), m, pitch == 1)
	}
	r = below(r, len(members)*pitch+2-min(pitch, 2))
	kind := p.in.Situation.Kind
	if kind == explain.Leading {
		p.f.TextWrap(r, p.c.Dim, p.in.T("view.cluster.novice.refill"))
	}
	if len(p.subject.campaigns) == 0 || kind != explain.Campaign && kind != explain.Elected {
		return
	}
	c := &p.subject.campaigns[0]
	caption := p.in.T("view.cluster.novice.votes", "who", name(c.member.ID))
	if n := c.votes.Rows[0].InFlight.Len(); n > 0 {
		caption = p.in.T("view.cluster.novice.coming", "votes", caption, "n", number(n))
	}
	p.drawBigTally(r, p.votesOf(c), caption)
}

func (p *painter) drawNoviceTimer(r frame.Rect, m *state.MemberView, thin bool) {
	role, hue := p.in.RoleLabel(m)
	p.line(r, span{name(m.ID), bold(hue.Text)})
	r = indent(r, len("n1 "))
	left, runs := m.ElectionTimer()
	switch timing := &p.in.View.Config.Timing; {
	case !runs:
		p.line(r, span{role, bold(hue.Text)})
	case m.Raft.Role != raft.Follower:
		p.line(r, span{" " + p.in.T("view.cluster.novice.first") + " ", hue.Solid})
	case p.in.HideTimers:
		p.line(r, span{"?", p.c.Strong})
	default:
		bar, time := r.SplitLeft(r.W - len(" 1000 ms"))
		total := max(timing.ElectionMax, m.Raft.Timeout, 1)
		block := '█'
		if thin { // full blocks would merge with the adjacent bar
			block = '■'
		}
		p.f.HLine(bar.X, bar.Y, bar.W, p.c.Line, '·')
		p.f.HLine(bar.X, bar.Y, min(bar.W, (left*bar.W+total-1)/total), hue.Text, block)
		p.f.TextIn(time, frame.Right, p.c.Text, number(timing.Ticks(left)/clock.Millisecond)+" ms")
	}
}
