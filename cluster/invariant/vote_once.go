package invariant

import (
	"slices"

	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// vote is a vote that a member has sent, which is binding even across restarts. Pre-votes are not binding.
type vote struct {
	term raft.Term
	to   raft.ID
}

// checkVote checks a granted vote when it is sent.
func (c *Checker) checkVote(msg *transport.Message) {
	m := c.member(msg.From)
	c.checkVotePersisted(m, msg)
	switch to := m.votedFor(msg.Term); to {
	case raft.None:
		m.votes = append(m.votes, vote{msg.Term, msg.To})
	case msg.To:
	default:
		c.violate(DoubleVote, Violation{Term: msg.Term, Peer: msg.To, Conflict: uint64(to)})
	}
}

// voteForSelf checks the vote that an election's winner cast for itself. That vote is binding only once the candidate
// has won, because a candidate that crashes before persisting its own vote may safely vote for another member.
func (c *Checker) voteForSelf(m *member, term raft.Term) {
	if to := m.votedFor(term); to != raft.None && to != c.e.Member {
		c.violate(DoubleVote, Violation{Term: term, Peer: c.e.Member, Conflict: uint64(to)})
		return
	}
	m.votes = append(m.votes, vote{term, c.e.Member})
}

func (m *member) votedFor(term raft.Term) raft.ID {
	for _, v := range slices.Backward(m.votes) {
		if v.term == term {
			return v.to
		}
	}
	return raft.None
}
