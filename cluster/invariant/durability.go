package invariant

import (
	"slices"
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// ack says that an event told a client of revision rev. Both never decrease along the list.
type ack struct {
	event uint64
	rev   int64
}

// keptAcks is how many of the newest are remembered, at least: all that came while a client waited for its answer.
const keptAcks = 1 << 14

// answers checks an answer that reaches a client.
func (c *Checker) answers() {
	if c.e.Err != "" {
		return
	}
	op := c.operation(c.e.Op)
	if op == nil || op.State != api.OpDone || op.Mode() == api.Local || op.KVOp() == (mvcc.Op{}) {
		return
	}
	if op.KVOp().Range == nil {
		c.acknowledged(op)
	}
	c.fresh(op)
	if n := len(c.acks); n == 0 || c.acks[n-1].rev < op.Rev {
		c.acks = append(c.acks, ack{op.ReturnEvent, op.Rev})
	}
	if n := len(c.acks) - keptAcks; n >= keptAcks {
		c.acks = slices.Clone(c.acks[n:])
	}
}

// acknowledged checks that a committed entry made the revision of an acknowledged write, if the write changed anything
// its own entry, and remembers it.
func (c *Checker) acknowledged(op *api.Op) {
	if c.revs.forgot(c.written.place(op.Rev)) {
		return
	}
	index := raft.Index(*c.maker(op.Rev))
	if index == 0 && op.Rev > 1 || op.CreatedRevision() && index < raft.Index(c.done.get(uint64(op.ID))) {
		c.violate(DoneByNothing, Violation{Client: op.Client(), Rev: op.Rev})
		return
	}
	c.safe = max(c.safe, index)
}

// keepsAcknowledged checks that a new leader holds every acknowledged write: the others copy its log.
func (c *Checker) keepsAcknowledged(term raft.Term, log *raft.View) {
	if c.gaveUp > 0 {
		c.violate(LosesDone, Violation{Index: c.gaveUp})
		c.gaveUp = 0
	} else if i := c.lastBefore(term, c.safe); i > 0 && !c.holds(log, i) {
		c.violate(LosesDone, Violation{Index: i})
	} else if c.safe > 0 && c.gone(c.safe) {
		c.violate(LosesDone, Violation{Index: c.safe})
	}
}

// gone says whether no log has the committed entry i any more; one that cannot be seen may have it. Members that have
// lost their terms as well elect a leader in an old term, which looks like a late election but for the missing entry.
func (c *Checker) gone(i raft.Index) bool {
	for _, m := range c.view().Members {
		if !m.Up || c.holds(c.raft(m.ID), i) {
			return false
		}
	}
	return true
}

// toldBefore returns the highest revision that a client knew when op was asked for.
func (c *Checker) toldBefore(op *api.Op) int64 {
	i := sort.Search(len(c.acks), func(i int) bool { return c.acks[i].event > op.CallEvent })
	if i == 0 {
		return 0
	}
	return c.acks[i-1].rev
}
