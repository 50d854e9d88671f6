package invariant

import (
	"slices"

	"etcdscope/raft"
)

// confAt is the configuration after applying the entry at index.
type confAt struct {
	index raft.Index
	conf  raft.ConfState
}

// sameConf checks that all members have the same configuration at the same applied index. The first member to apply a
// conf change defines the expected result. A member that knows of no voters has not joined yet and is skipped.
func (c *Checker) sameConf(id raft.ID, index raft.Index) {
	conf := c.raft(id).ConfAt(index)
	if len(conf.Voters) == 0 {
		return
	}
	i := len(c.confs)
	for i > 0 && c.confs[i-1].index > index {
		i--
	}
	if i == 0 || c.commits.get(uint64(index)).conf && c.confs[i-1].index < index {
		c.confs = slices.Insert(slices.Clip(c.confs), i, confAt{index, conf})
		return
	}
	if c.member(id).firstViolation(ConfDiverged, !conf.Equal(c.confs[i-1].conf)) {
		c.violate(ConfDiverged, Violation{Member: id, Index: index})
	}
}
