package invariant

import (
	"slices"

	"etcdscope/raft"
)

// leadership records the winner of a term.
type leadership struct {
	term raft.Term
	id   raft.ID
}

// elect checks a member that has won an election. Leaders of different terms may coexist, but a term must never have
// two leaders, even at different times.
func (c *Checker) elect(m *member, f *raft.TraceEvent) {
	m.leading = f.Term
	switch other := c.leaderOf(f.Term); other {
	case raft.None:
		c.noteLeader(leadership{f.Term, c.e.Member})
	case c.e.Member:
	default:
		c.violate(TwoLeaders, Violation{Term: f.Term, Peer: other})
	}
	c.voteForSelf(m, f.Term)
	log := *c.raft(c.e.Member)
	c.hasMajority(f.Term, &log.Conf)
	c.checkCompleteness(f.Term, &log)
	c.keepsAcknowledged(f.Term, &log)
	c.noteLog(elected{f.Term, c.e.Member, log})
}

func (c *Checker) leaderOf(term raft.Term) raft.ID {
	for _, l := range slices.Backward(c.leaders) {
		if l.term == term {
			return l.id
		}
		if l.term < term {
			break
		}
	}
	return raft.None
}

// noteLeader inserts l into c.leaders, which is sorted by term. Out-of-order terms are rare.
func (c *Checker) noteLeader(l leadership) {
	i := len(c.leaders)
	for i > 0 && c.leaders[i-1].term > l.term {
		i--
	}
	if i < len(c.leaders) {
		c.leaders = slices.Insert(slices.Clone(c.leaders), i, l)
		return
	}
	c.leaders = append(c.leaders, l)
}
