package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// drawElection draws the election panel: the votes for each candidate or for the current leader, and below the votes,
// each member's election timer and whom it voted for.
func (p *painter) drawElection(r frame.Rect) {
	n, campaigns := len(p.in.View.Members), p.subject.campaigns
	if p.in.Projector && len(campaigns) > 0 && r.H > 3 {
		p.drawVoters(p.drawBigTally(r, p.votesOf(&campaigns[0]), p.caption(&campaigns[0])))
		return
	}
	// The votes get a fixed number of rows, so that the timers below them do not move.
	votes, rest := r, frame.Rect{}
	for _, rows := range [...]int{8, 4, 2} {
		if voters := n + 1; r.H >= rows+voters && (rows < 8 || r.H >= rows+2*n || r.H < 4+2*n) {
			votes, rest = r.SplitTop(rows)
			break
		}
	}
	p.drawCampaigns(votes)
	p.drawVoters(rest)
}

func (p *painter) drawCampaigns(r frame.Rect) {
	campaigns := p.subject.campaigns
	if len(campaigns) == 0 {
		rest := below(r, p.f.TextWrap(r, p.c.Text, p.leaderlessText()))
		if t := p.emptyTally(); t != nil && rest.H >= 2 {
			p.drawTally(rest, t, min(3, rest.H/2*2-1))
		}
		return
	}
	if p.lacksQuorum() && r.H >= 6 {
		r, campaigns = below(r, p.f.TextWrap(r, p.c.Fault.Text, p.leaderlessText())+1), campaigns[:1]
	}
	first := p.votesOf(&campaigns[0])
	if r.H <= first.NumRows {
		p.drawTally(r, first, 0)
		return
	}
	height := 0
	for _, h := range [...]int{1, 3} {
		if len(campaigns)*(first.rows(h)+2)-1 <= r.H {
			height = h
		}
	}
	for i := range campaigns {
		t := p.votesOf(&campaigns[i])
		rows := 1 + t.rows(height)
		caption := []span{{fitting(r.W-3, p.caption(&campaigns[i]), p.campaignText(&campaigns[i])), p.c.Text}}
		last := i+1 < len(campaigns) && r.H < 2*rows
		if last {
			caption = append(caption, span{" +" + number(len(campaigns)-i-1), p.c.Dim})
		}
		p.line(r.Row(0), caption...)
		if len(campaigns[i].member.Raft.Votes) > 0 { // a leader from a preset initial state has no votes
			p.drawTally(below(r, 1), t, height)
		}
		if last {
			return
		}
		r = below(r, rows+min(height, 1))
	}
}

func (p *painter) votesOf(c *campaign) *tally {
	return &tally{Tally: c.votes, hue: p.c.Candidate, coming: p.c.Candidate}
}

// caption returns a tally's caption, which names the candidate and counts the votes still in flight.
func (p *painter) caption(c *campaign) string {
	if n := c.votes.Rows[0].InFlight.Len(); n > 0 && c.votes.NumRows == 1 {
		return p.in.T("view.cluster.election.coming", "votes", p.campaignText(c), "n", number(n))
	}
	return p.campaignText(c)
}

func (p *painter) campaignText(c *campaign) string {
	who, term := name(c.member.ID), number(c.term)
	switch c.member.Raft.Role {
	case raft.Leader:
		return p.in.T("view.cluster.election.won", "who", who)
	case raft.PreCandidate:
		return p.in.T("view.cluster.election.pre-votes", "who", who, "term", term)
	}
	return p.in.T("view.cluster.election.votes", "who", who, "term", term)
}

// lacksQuorum reports whether there is no leader and no member reaches enough voters to become one.
func (p *painter) lacksQuorum() bool {
	g := p.in.Connectivity
	return g.Conf != nil && g.Leader == nil && g.MaxConnected < g.Quorum
}

func (p *painter) leaderlessText() string {
	if g := p.in.Connectivity; p.lacksQuorum() {
		return p.in.T("view.cluster.election.no-quorum", "need", number(g.Quorum), "of", number(g.Voters))
	}
	return p.in.T("view.cluster.election.race")
}

// drawVoters lists each member's election timer and vote, unless r is too short or the timers are hidden.
func (p *painter) drawVoters(r frame.Rect) {
	const voteWidth, timeWidth = 10, len(" 1000 ms  ")
	members := p.in.View.Members
	if r.H <= len(members) || p.in.HideTimers {
		return
	}
	pitch := min(2, r.H/len(members))
	timers, votes := r.SplitLeft(r.W - voteWidth)
	p.line(timers.Row(0), span{p.in.T("view.cluster.election.timeout"), p.c.Dim})
	p.line(votes.Row(0), span{p.in.T("view.cluster.election.voted"), p.c.Dim})
	for i, m := range members {
		y := 1 + i*pitch
		role, hue := p.in.RoleLabel(m)
		p.line(timers.Row(y), span{name(m.ID), bold(hue.Text)})
		cell := indent(timers.Row(y), 3)
		if left, runs := m.ElectionTimer(); !runs || m.Paused {
			p.line(cell, span{role, hue.Text})
		} else {
			timing := &p.in.View.Config.Timing
			bar, time := cell.SplitLeft(cell.W - timeWidth)
			p.drawBar(bar, left, max(timing.ElectionMax, m.Raft.Timeout), hue)
			p.f.TextIn(time, frame.Right, p.c.Text, number(timing.Ticks(left)/clock.Millisecond)+" ms  ")
		}
		p.line(votes.Row(y), p.voteOf(m)...)
	}
}

func (p *painter) voteOf(m *state.MemberView) []span {
	if m.Raft.Vote == raft.None || !hasLog(m) {
		return []span{{"–", p.c.Dim}}
	}
	style := p.c.Dim
	if c := p.subject.campaigns; len(c) > 0 && c[0].term == m.Raft.Term {
		style = p.c.Text
	}
	return []span{{name(m.Raft.Vote), style}, {" (" + shortTerm(m.Raft.Term) + ")", p.c.Dim}}
}
