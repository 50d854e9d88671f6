package cluster

import (
	"cmp"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// card is the content of the box that represents one member in the network diagram.
type card struct {
	hue    theme.Hue
	fill   frame.Style // style of the card's interior
	symbol string      // symbol for the role
	role   string
	short  string // abbreviated role, or ""
	detail span   // second line; if empty, the election timer is drawn instead
	badge  span   // a prompt, a fault or a membership note, for the bottom border
}

// describeRole returns the content of a member's card, except for the badge field.
func (p *painter) describeRole(m *state.MemberView) card {
	var c card
	c.role, c.hue = p.in.RoleLabel(m)
	c.fill = c.hue.Text
	switch {
	case p.in.View.IsRemoved(m.ID) && !m.Up:
		c.role, c.hue, c.fill = p.in.T("view.role.removed"), p.c.Neutral, p.c.Dim
	case !m.Up && m.DownReason == state.DownNotStarted:
		c.fill = p.c.Dim
	case !m.Up:
		c.symbol, c.fill = "✖", bold(c.hue.Soft)
		c.detail = span{p.downReason(m), c.hue.Soft}
	case m.Paused:
		running := *m
		running.Paused = false
		role, _ := p.in.RoleLabel(&running)
		c.symbol, c.fill = "║", bold(c.hue.Soft)
		c.detail = span{role, c.hue.Soft}
	case m.IsLeader() && !hasQuorum(p.in, m.ID):
		c.symbol, c.fill = "★", bold(c.hue.Text)
		c.detail = span{p.in.T("view.cluster.no-quorum"), bold(p.c.Fault.Text)}
	case m.IsLeader():
		c.symbol, c.fill = "★", c.hue.Solid
		c.detail = span{p.in.T("view.cluster.card.commit", "index", index(m.Raft.Commit)), c.fill}
		if !p.in.Shows(view.Log) {
			c.detail.text = p.in.T("view.cluster.card.leads")
		}
	case m.Raft.Role == raft.Candidate:
		c.symbol, c.fill = "◐", c.hue.Solid
	case m.Raft.Role == raft.PreCandidate:
		c.symbol, c.fill, c.short = "◔", bold(c.hue.Soft), p.in.T("view.cluster.card.pre-candidate")
	case slices.Contains(m.Raft.Conf.Learners, m.ID):
		c.symbol, c.detail = "◇", span{p.in.T("view.cluster.card.no-vote"), p.c.Dim}
	}
	return c
}

func (p *painter) downReason(m *state.MemberView) string {
	switch m.DownReason {
	case state.DownCrashed:
		return p.in.T("view.cluster.down.crashed")
	case state.DownStopped:
		return p.in.T("view.cluster.down.stopped")
	case state.DownPowerOff:
		return p.in.T("view.cluster.down.power")
	case state.DownRestoring:
		return p.in.T("view.cluster.down.restoring")
	}
	return p.in.T("view.cluster.down.error")
}

// badge returns the most urgent note about a member.
func (p *painter) badge(m *state.MemberView, faults []problem) span {
	switch {
	case p.in.Prediction == m.ID:
		return span{p.in.T("view.cluster.card.picked"), p.c.Motion.Solid}
	case p.in.PickMember && m.Up:
		return span{p.in.T("view.cluster.card.press", "digit", number(m.ID)), p.c.Motion.Solid}
	}
	if i := slices.IndexFunc(faults, func(f problem) bool { return f.member == m.ID }); i >= 0 {
		return span{faults[i].text, bold(p.c.Fault.Text)}
	}
	g := p.in.Connectivity
	switch {
	case !m.Up || g.Conf == nil:
	case p.in.Situation.Kind == explain.CheckQuorumFailed && p.in.Situation.Member == m.ID && !m.IsLeader():
		return span{p.in.T("view.cluster.card.stepped-down"), p.c.Motion.Solid}
	case m.Installing || len(m.Receiving) > 0:
		return span{p.in.T("view.cluster.card.installing"), bold(p.c.WAL.Text)}
	case m.Defrag.Total > 0:
		return span{"defrag " + number(100*m.Defrag.Rows/m.Defrag.Total) + "%", bold(p.c.MVCC.Text)}
	case !g.IsMember(m.ID):
		return span{p.in.T("view.cluster.card.not-member"), p.c.Dim}
	case len(g.Conf.VotersOutgoing) > 0 && g.IsVoter(m.ID):
		return span{jointHalves(g.Conf, m.ID), p.c.Candidate.Text}
	}
	return span{}
}

// jointHalves returns the Raft paper's names for the configurations, old or new, in which a member is a voter during
// joint consensus.
func jointHalves(conf *raft.ConfState, id raft.ID) string {
	switch {
	case !slices.Contains(conf.Voters, id):
		return "C-old"
	case !slices.Contains(conf.VotersOutgoing, id):
		return "C-new"
	}
	return "C-old,new"
}

// title returns the role, preceded by its symbol if the width allows.
func (c *card) title(width int) string {
	if c.symbol == "" {
		return c.role
	}
	return fitting(width, c.symbol+" "+c.role, c.role, cmp.Or(c.short, c.role))
}

func (p *painter) drawCard(r frame.Rect, m *state.MemberView, faults []problem) {
	c := p.describeRole(m)
	c.badge = p.badge(m, faults)
	p.f.Clear(r, frame.Style{})
	p.in.AddTarget(p.f, r, view.Selection{Kind: view.Member, Member: m.ID})
	if p.in.Projector || r.H < 3 {
		p.drawSolidCard(r, m, &c)
		return
	}
	border, edge := frame.Rounded, c.hue.Text
	if !m.Up {
		border.Horizontal, border.Vertical = '╌', '╎'
	}
	if p.in.Selection.Member == m.ID {
		border, edge = frame.Heavy, p.c.Strong
	}
	inside := p.f.Box(r, edge, border, "", edge)
	top, bottom := r.Row(0).Inset(1, 0), r.Row(r.H-1).Inset(1, 0)
	end := p.line(top, span{" " + name(m.ID) + " ", bold(c.hue.Text)})
	p.drawTerm(indent(top, end-top.X), m, p.c.Text)
	p.pill(inside.Row(0), c.fill, c.title(inside.W))

	switch {
	case inside.H > 1 && c.detail.text != "":
		p.pill(inside.Row(1), c.detail.style, c.detail.text)
		if c.fill == p.c.Leader.Solid && p.in.Shows(view.Log) {
			p.in.AddArea(inside.Row(1), cue.PartCommit, m.ID)
		}
	case inside.H > 1:
		p.drawTimer(inside.Row(1).Inset(1, 0), m, c.hue, true)
	case c.badge.text != "":
	case c.detail.text != "" && c.fill != p.c.Leader.Solid:
		c.badge = span{c.detail.text, frame.Style{FG: c.detail.style.FG}}
	default:
		p.drawTimer(bottom.Inset(1, 0), m, c.hue, false)
	}
	if text := c.badge.text; text != "" {
		p.f.TextIn(bottom, frame.Center, c.badge.style, fitting(bottom.W, " "+text+" ", text))
	}
}

// drawTerm draws a member's term at the right end of r.
func (p *painter) drawTerm(r frame.Rect, m *state.MemberView, style frame.Style) {
	if (m.Raft.Term > 0 || m.Up) && !p.in.Beginner {
		long := " " + p.in.T("view.cluster.term", "term", number(m.Raft.Term)) + " "
		text := fitting(r.W, long, " "+shortTerm(m.Raft.Term)+" ", shortTerm(m.Raft.Term))
		p.f.TextIn(r, frame.Right, style, text)
		p.in.AddArea(indent(r, r.W-frame.Width(text)), cue.PartTerm, m.ID)
	}
}

// drawTimer draws the remaining part of a member's election timeout.
func (p *painter) drawTimer(r frame.Rect, m *state.MemberView, hue theme.Hue, labeled bool) {
	left, runs := m.ElectionTimer()
	if !runs || p.in.HideTimers && !p.in.PickMember {
		return
	}
	whole := r
	if labeled {
		r = indent(r, p.line(r, span{p.in.T("view.cluster.card.timer") + " ", p.c.Dim})-r.X)
	}
	if p.in.HideTimers {
		p.f.TextIn(r, frame.Center, p.c.Dim, "?")
		return
	}
	p.drawBar(r, left, m.Raft.Timeout, hue)
	if labeled { // an inverted bar would be hard to read
		whole.W -= r.W
	}
	p.in.AddArea(whole, cue.PartTimer, m.ID)
}

// drawBar draws a countdown that turns orange shortly before it ends.
func (p *painter) drawBar(r frame.Rect, left, total int, hue theme.Hue) {
	if total <= 0 || r.Empty() {
		return
	}
	if 4*left < total {
		hue = p.c.Candidate
	}
	p.f.HLine(r.X, r.Y, r.W, p.c.Line, '╌')
	p.f.HLine(r.X, r.Y, min(r.W, (left*r.W+total-1)/total), hue.Text, '━')
}

// drawSolidCard draws a borderless card, used in projector mode and when few rows are available.
func (p *painter) drawSolidCard(r frame.Rect, m *state.MemberView, c *card) {
	style := c.hue.Soft
	if c.fill == c.hue.Solid {
		style = c.hue.Solid
	} else if p.in.Projector && m.Up && style.BG != 0 { // colored text on its own hue washes out
		style.FG = p.c.Strong.FG
	}
	p.f.Clear(r, style)
	label := bold(style)
	if p.in.Selection.Member == m.ID {
		label = label.With(frame.Underline)
	}
	if r.H == 1 {
		end := p.line(r, span{" " + name(m.ID) + c.symbol, label})
		p.drawTerm(indent(r, end-r.X), m, style)
		return
	}
	if r.H > bigRows && usesBig(p.in) {
		p.drawLargeCard(r, m, c, style)
		return
	}
	who := " " + name(m.ID)
	if r.H == 2 && c.badge.style == bold(p.c.Fault.Text) && c.badge.text != "" {
		who += "△"
	}
	end := p.line(r, span{who, label})
	p.drawTerm(indent(r.Row(0), end-r.X), m, style)
	if r.H > 2 {
		p.drawSolidFooter(r.Row(2), m, c, style)
	} else if c.badge.style == p.c.Motion.Solid && c.badge.text != "" {
		p.pill(r.Row(1), c.badge.style, c.badge.text)
		return
	} else if left, ok := p.decisiveTimer(m); ok {
		p.pill(r.Row(1), bold(style), fitting(r.W, p.in.T("view.cluster.card.time-left", "time", left), left))
		p.in.AddArea(r.Row(1), cue.PartTimer, m.ID)
		return
	}
	p.pill(r.Row(1), bold(style), c.title(r.W))
}

// decisiveTimer returns the rest of a follower's election timeout while there is no leader. It decides who campaigns
// first, so a card with room for only one line shows it instead of the role.
func (p *painter) decisiveTimer(m *state.MemberView) (string, bool) {
	left, runs := m.ElectionTimer()
	if !runs || m.Paused || m.Raft.Role != raft.Follower || p.in.HideTimers || p.in.Connectivity.Leader != nil {
		return "", false
	}
	return number(p.in.View.Config.Timing.Ticks(left)/clock.Millisecond) + " ms", true
}

func (p *painter) drawSolidFooter(r frame.Rect, m *state.MemberView, c *card, style frame.Style) {
	left, runs := m.ElectionTimer()
	switch {
	case c.badge.text != "":
		p.pill(r, p.c.Motion.Solid, c.badge.text)
	case c.detail.text != "":
		p.pill(r, c.detail.style.Over(style), c.detail.text)
	case runs && !p.in.HideTimers && !p.in.Beginner && m.Raft.Timeout > 0:
		p.f.HLine(r.X+1, r.Y, r.W-2, style, '╌')
		p.f.HLine(r.X+1, r.Y, (left*(r.W-2)+m.Raft.Timeout-1)/m.Raft.Timeout, style, '━')
	}
}
