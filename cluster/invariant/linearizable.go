package invariant

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// fresh checks real-time order. etcd's revisions are the order in which operations took effect, so it is enough to
// compare them: a request sent after another client's answer must not get an older revision, and a write gets a newer
// one. Serializable reads promise none of this, and neither do those by lease: etcd's leader looks only once in an
// election timeout whether a majority hears it, and hands over without waiting for its lease to end.
func (c *Checker) fresh(op *api.Op) {
	if op.LeaseRead {
		return
	}
	told := c.toldBefore(op)
	switch {
	case op.CreatedRevision() && op.Rev <= told:
		c.violate(RevisionTaken, Violation{Client: op.Client(), Rev: op.Rev})
	case op.Rev < told:
		c.violate(Stale, Violation{Client: op.Client(), Rev: op.Rev, Other: uint64(told)})
	}
}

// departure is a client being told by an event that a member has left.
type departure struct {
	event uint64
	id    raft.ID
}

// lists checks an answer that lists the members of the cluster: none of them had left before the question.
func (c *Checker) lists() {
	op := c.operation(c.e.Op)
	if op == nil || op.State != api.OpDone {
		return
	}
	switch b := op.Body.(type) {
	case *api.MemberRemove:
		c.left = append(c.left, departure{op.ReturnEvent, b.ID})
	case *api.MemberList:
		if b.Serializable {
			return
		}
		for _, x := range c.left {
			still := slices.ContainsFunc(op.Members, func(m mvcc.Member) bool { return m.ID == uint64(x.id) })
			if x.event <= op.CallEvent && still {
				c.violate(ListsGone, Violation{Client: op.Client(), Peer: x.id})
			}
		}
	}
}
