package invariant

import (
	"etcdscope/cluster/state"
)

// recovered compares the state recovered at a restart with the observed writes and fsyncs.
func (c *Checker) recovered(m *member, v *state.MemberView) {
	d := &m.disk
	if v.Raft.Last < d.durable {
		c.violate(EntriesLost, Violation{Member: v.ID, Index: v.Raft.Last, Conflict: uint64(d.durable)})
	}
	if v.Raft.Last > d.most { // unsynced entries can survive a power loss, even overwritten ones
		c.violate(RecoveredUnwritten, Violation{Member: v.ID, Index: v.Raft.Last})
	}
	if v.Raft.Term < d.term {
		c.violate(TermLost, Violation{Member: v.ID, Term: v.Raft.Term, Conflict: uint64(d.term)})
	}
	if v.Raft.Term == d.term && d.vote != 0 && v.Raft.Vote != d.vote {
		c.violate(VoteLost, Violation{Member: v.ID, Peer: d.vote, Term: d.term})
	}
}

// checkFailedStart checks that a member only fails to start if its disk was wiped, damaged or replaced, or it was
// removed from the cluster.
func (c *Checker) checkFailedStart(m *member, v *state.MemberView) {
	m.incarnation = v.Incarnation
	if m.disk.durable > 0 && !m.damaged && !m.replaced && !c.view().IsRemoved(v.ID) {
		c.violate(RestartFailed, Violation{Member: v.ID, Text: v.DownReason})
	}
}
