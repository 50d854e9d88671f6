package invariant

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// checkRealTime checks that operations take effect in real-time order. Revisions give the order in which operations
// took effect, so a request sent after another request's response must not get a lower revision, and a write must get a
// higher one. Serializable reads are exempt. Lease-based reads are exempt too, because etcd's leader checks its quorum
// only once per election timeout, and transfers leadership without waiting for its lease to expire.
func (c *Checker) checkRealTime(op *api.Op) {
	if op.LeaseRead {
		return
	}
	acked := c.ackedBefore(op)
	switch {
	case op.CreatedRevision() && op.Rev <= acked:
		c.violate(RevisionReused, Violation{Client: op.Client(), Rev: op.Rev})
	case op.Rev < acked:
		c.violate(StaleRead, Violation{Client: op.Client(), Rev: op.Rev, Conflict: uint64(acked)})
	}
}

// removal records the event in which a client learned that a member was removed.
type removal struct {
	event uint64
	id    raft.ID
}

// checkMemberList checks that a linearizable member list omits members whose removal was acknowledged before the
// request.
func (c *Checker) checkMemberList() {
	op := c.operation(c.e.Op)
	if op == nil || op.State != api.OpDone {
		return
	}
	switch b := op.Body.(type) {
	case *api.MemberRemove:
		c.removals = append(c.removals, removal{op.ReturnEvent, b.ID})
	case *api.MemberList:
		if b.Serializable {
			return
		}
		for _, x := range c.removals {
			still := slices.ContainsFunc(op.Members, func(m mvcc.Member) bool { return m.ID == uint64(x.id) })
			if x.event <= op.CallEvent && still {
				c.violate(StaleMemberList, Violation{Client: op.Client(), Peer: x.id})
			}
		}
	}
}
