package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// split reports whether the vote in the given term is split: no member can win it, not even one that has yet to
// campaign. Like the predicate split_vote, it does not count on members that are down.
func (g *Connectivity) split(term raft.Term) bool {
	undecided := 0
	for _, m := range g.View.Members {
		if m.Raft.Role == raft.Candidate && m.Raft.Term == term && g.canWin(m) {
			return false
		}
		if g.IsVoter(m.ID) && m.Up && !voted(m, term) {
			undecided++
		}
	}
	return undecided < g.Quorum
}

// rival returns the member other than the given candidate that has the most votes in the candidate's term, even if it
// has stopped campaigning.
func (g *Connectivity) rival(cand *state.MemberView) (best raft.ID) {
	var votes [config.MaxNodes + 1]int
	for _, m := range g.View.Members {
		if v := m.Raft.Vote; m.Raft.Term == cand.Raft.Term && v != cand.ID && v != raft.None {
			votes[v]++
			if votes[v] > votes[best] {
				best = v
			}
		}
	}
	return best
}

// voted reports whether m can no longer grant a vote in term.
func voted(m *state.MemberView, term raft.Term) bool {
	return m.Raft.Term > term || m.Raft.Term == term && m.Raft.Vote != raft.None
}

// canWin reports whether a candidate can still reach a quorum, counting granted votes and undecided voters that its
// request will reach.
func (g *Connectivity) canWin(c *state.MemberView) bool {
	n := 0
	for _, id := range c.Raft.Conf.Voters {
		m := g.Member(id)
		if m == nil {
			continue
		}
		counted := slices.ContainsFunc(c.Raft.Votes, func(v raft.Vote) bool { return v.ID == id && v.Granted })
		given := m.Raft.Term == c.Raft.Term && m.Raft.Vote == c.ID
		if counted || given || m.Up && !voted(m, c.Raft.Term) && g.requestPending(c, m) {
			n++
		}
	}
	return n >= g.quorumOf(len(c.Raft.Conf.Voters))
}

// requestPending reports whether c's vote request is in flight to m, or will be sent once c has persisted its own vote.
func (g *Connectivity) requestPending(c, m *state.MemberView) bool {
	ask := func(x *transport.Message) bool {
		return x.Type == raft.MsgVote && x.From == c.ID && x.To == m.ID && x.Term == c.Raft.Term
	}
	return len(c.Raft.Votes) == 0 || slices.ContainsFunc(m.Inbox, ask) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return ask(f.Message) })
}
