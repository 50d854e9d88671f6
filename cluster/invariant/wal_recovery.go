package invariant

import (
	"etcdscope/cluster/state"
)

// recovered compares what a restart found with what the observer saw being written and synced.
func (c *Checker) recovered(m *member, v *state.MemberView) {
	d := &m.disk
	if v.Raft.Last < d.durable {
		c.violate(LosesEntries, Violation{Member: v.ID, Index: v.Raft.Last, Other: uint64(d.durable)})
	}
	if v.Raft.Last > d.most { // a power cut may spare what was written and not synced, also what others replaced since
		c.violate(FindsTooMuch, Violation{Member: v.ID, Index: v.Raft.Last})
	}
	if v.Raft.Term < d.term {
		c.violate(LosesTerm, Violation{Member: v.ID, Term: v.Raft.Term, Other: uint64(d.term)})
	}
	if v.Raft.Term == d.term && d.vote != 0 && v.Raft.Vote != d.vote {
		c.violate(LosesVote, Violation{Member: v.ID, Peer: d.vote, Term: d.term})
	}
}

// staysDown checks that a member that does not start has a reason: a disk that was wiped or damaged, or no place in the
// cluster any more.
func (c *Checker) staysDown(m *member, v *state.MemberView) {
	m.inc = v.Incarnation
	if m.disk.durable > 0 && !m.damaged && !m.stranger && !c.view().IsRemoved(v.ID) {
		c.violate(CannotStart, Violation{Member: v.ID, Text: v.DownReason})
	}
}
