package invariant

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// forced resets the checker for the cluster that a member creates with --force-new-cluster. A reset is needed because
// the member appends entries that no leader proposed, in terms that other members may have led. Previously acknowledged
// writes must still survive.
func (c *Checker) forced(v *state.MemberView) {
	shared := c.commonPrefix(&v.Raft)
	kept := c.written.seen
	for kept > c.written.initial && raft.Index(c.revs.get(c.written.offset(kept))) > shared {
		kept--
	}
	next := c.successor(kept, c.written.initial)
	next.acks = slices.DeleteFunc(slices.Clone(c.acks), func(a ack) bool { return a.rev > kept })
	switch {
	case c.ackedIndex > shared || !c.holds(&v.Raft, c.ackedIndex):
		next.lostAck = c.ackedIndex
	case !c.member(v.ID).former: // the member was forced a second time before becoming leader
		next.lostAck = c.lostAck
	}
	next.members = make([]member, len(c.view().Members))
	next.initMember(next.member(v.ID), v)
	for _, other := range c.view().Members {
		switch m, old := next.member(other.ID), c.member(other.ID); {
		case other.ID == v.ID:
		case other.Up && !old.foreign:
			next.initMember(m, other)
			m.rival = true
		default:
			*m = member{
				incarnation: other.Incarnation, damaged: old.damaged, replaced: true,
				foreign: other.Up, former: old.former || !other.Up,
			}
		}
	}
	*c = next
}

// dropRivals stops checking the old cluster's members that kept running after --force-new-cluster. The split brain is
// thus reported once instead of at every write.
func (c *Checker) dropRivals() {
	for i := range c.members {
		if m := &c.members[i]; m.rival {
			m.rival, m.former, m.foreign = false, true, true
		}
	}
}

// commonPrefix returns the last index up to which log matches previously observed entries. It compares hashes, because
// later entries can have the same terms.
func (c *Checker) commonPrefix(log *raft.View) raft.Index {
	for i := log.First; i <= log.Last; i++ {
		e, _ := log.Entry(i)
		before, _ := c.before(log, i)
		known, ok := c.chains.get(uint64(i)).hash(e.Term)
		if !ok || known != unknownPrefix && known != hashEntry(before, &e) {
			return i - 1
		}
	}
	return log.Last
}
