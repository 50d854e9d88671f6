package invariant

import (
	"slices"

	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// vote is a vote that left a member: from then on it is a promise, also across restarts. Pre-votes promise
// nothing.
type vote struct {
	term raft.Term
	to   raft.ID
}

// grants checks a granted vote that leaves.
func (c *Checker) grants(msg *transport.Message) {
	m := c.member(msg.From)
	c.promisedVote(m, msg)
	switch to := m.votedFor(msg.Term); to {
	case raft.None:
		m.votes = append(m.votes, vote{msg.Term, msg.To})
	case msg.To:
	default:
		c.violate(VotesTwice, Violation{Term: msg.Term, Peer: msg.To, Other: uint64(to)})
	}
}

// voteForSelf checks the winner's own vote. It counts from the victory on: a candidate that loses its memory before its
// vote for itself is on disk has promised it to no other candidate.
func (c *Checker) voteForSelf(m *member, term raft.Term) {
	if to := m.votedFor(term); to != raft.None && to != c.e.Member {
		c.violate(VotesTwice, Violation{Term: term, Peer: c.e.Member, Other: uint64(to)})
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
