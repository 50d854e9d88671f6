package invariant

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// forced begins to watch the cluster that a member makes of its own disk (--force-new-cluster). Its log goes on with
// entries that no leader has made, in terms that others may have led. It owes clients what they were told before.
func (c *Checker) forced(v *state.MemberView) {
	shared := c.shared(&v.Raft)
	kept := c.written.seen
	for kept > c.written.born && raft.Index(c.revs.get(c.written.place(kept))) > shared {
		kept--
	}
	next := c.another(kept, c.written.born)
	next.acks = slices.DeleteFunc(slices.Clone(c.acks), func(a ack) bool { return a.rev > kept })
	switch {
	case c.safe > shared || !c.holds(&v.Raft, c.safe):
		next.gaveUp = c.safe
	case !c.member(v.ID).former: // it is forced again, before it has led
		next.gaveUp = c.gaveUp
	}
	next.members = make([]member, len(c.view().Members))
	next.meets(next.member(v.ID), v)
	for _, other := range c.view().Members {
		switch m, old := next.member(other.ID), c.member(other.ID); {
		case other.ID == v.ID:
		case other.Up && !old.foreign:
			next.meets(m, other)
			m.rival = true
		default:
			*m = member{
				inc: other.Incarnation, damaged: old.damaged, stranger: true,
				foreign: other.Up, former: old.former || !other.Up,
			}
		}
	}
	*c = next
}

// leavesRivals ends the watch over members of the cluster before a forced one that ran on. That two clusters take
// themselves for one is told once, though each further write breaks something.
func (c *Checker) leavesRivals() {
	for i := range c.members {
		if m := &c.members[i]; m.rival {
			m.rival, m.former, m.foreign = false, true, true
		}
	}
}

// shared is the last entry up to which a log has what was seen before. Those behind it may have the same terms.
func (c *Checker) shared(log *raft.View) raft.Index {
	for i := log.First; i <= log.Last; i++ {
		e, _ := log.Entry(i)
		before, _ := c.before(log, i)
		if known, ok := c.chains.get(uint64(i)).hash(e.Term); !ok || known != beginning && known != mixEntry(before, &e) {
			return i - 1
		}
	}
	return log.Last
}
