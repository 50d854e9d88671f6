package invariant

import (
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// recoveredState compares a member's recovered backend with the state of other members at the same index.
func (c *Checker) recoveredState(v *state.MemberView) {
	if v.Store == nil || v.Store.ConsistentIndex == 0 || c.commits.get(v.Store.ConsistentIndex).rev == 0 {
		return
	}
	index := raft.Index(v.Store.ConsistentIndex)
	switch keys, users := c.recordRecovered(v, index); {
	case keys:
		if others := c.commits.get(v.Store.ConsistentIndex).rev; others != v.Store.Revision {
			c.violate(WrongRevision, Violation{
				Member: v.ID, Index: index, Rev: v.Store.Revision, Conflict: uint64(others),
			})
		}
		c.violate(BackendKeysDiverged, Violation{Member: v.ID, Index: index})
	case users:
		c.violate(BackendAuthDiverged, Violation{Member: v.ID, Index: index})
	}
}
