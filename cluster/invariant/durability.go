package invariant

import (
	"slices"
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// ack records that a client received a response with revision rev, and the event in which it did. Checker.acks is in
// ascending order of both the event and the revision.
type ack struct {
	event uint64
	rev   int64
}

// keptAcks is the minimum number of acks retained. It must be at least the number of acks that can arrive while one
// request is in flight.
const keptAcks = 1 << 14

// checkResponse checks a response that reaches a client.
func (c *Checker) checkResponse() {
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
	c.checkRealTime(op)
	if n := len(c.acks); n == 0 || c.acks[n-1].rev < op.Rev {
		c.acks = append(c.acks, ack{op.ReturnEvent, op.Rev})
	}
	if n := len(c.acks) - keptAcks; n >= keptAcks {
		c.acks = slices.Clone(c.acks[n:])
	}
}

// acknowledged checks an acknowledged write: a committed entry must have created the revision in the response, and that
// entry must not precede the entry that executed the write. It also updates c.ackedIndex.
func (c *Checker) acknowledged(op *api.Op) {
	if c.revs.evicted(c.written.offset(op.Rev)) {
		return
	}
	index := raft.Index(*c.entryOf(op.Rev))
	if index == 0 && op.Rev > 1 || op.CreatedRevision() && index < raft.Index(c.done.get(uint64(op.ID))) {
		c.violate(AckWithoutEntry, Violation{Client: op.Client(), Rev: op.Rev})
		return
	}
	c.ackedIndex = max(c.ackedIndex, index)
}

// keepsAcknowledged checks that a new leader has every acknowledged write, because followers will copy its log.
func (c *Checker) keepsAcknowledged(term raft.Term, log *raft.View) {
	if c.lostAck > 0 {
		c.violate(AckedWriteLost, Violation{Index: c.lostAck})
		c.lostAck = 0
	} else if i := c.lastBefore(term, c.ackedIndex); i > 0 && !c.holds(log, i) {
		c.violate(AckedWriteLost, Violation{Index: i})
	} else if c.ackedIndex > 0 && c.gone(c.ackedIndex) {
		c.violate(AckedWriteLost, Violation{Index: c.ackedIndex})
	}
}

// gone reports whether the committed entry i is missing from the logs of all members. A member that is down is assumed
// to have the entry. This check detects data loss when members have also lost their terms and elect a leader in an old
// term, which the other checks would mistake for a delayed election.
func (c *Checker) gone(i raft.Index) bool {
	for _, m := range c.view().Members {
		if !m.Up || c.holds(c.raft(m.ID), i) {
			return false
		}
	}
	return true
}

// ackedBefore returns the highest revision that any client had received when op was invoked.
func (c *Checker) ackedBefore(op *api.Op) int64 {
	i := sort.Search(len(c.acks), func(i int) bool { return c.acks[i].event > op.CallEvent })
	if i == 0 {
		return 0
	}
	return c.acks[i-1].rev
}
