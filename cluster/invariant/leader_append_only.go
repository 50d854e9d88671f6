package invariant

import "etcdscope/raft"

// truncated checks a member that removes the entries after f.Index.
func (c *Checker) truncated(m *member, f *raft.TraceEvent) {
	if m.leading != 0 {
		c.violate(LeaderTruncated, Violation{Index: f.Index})
	}
	if f.Index < m.commit {
		c.violate(TruncatedCommitted, Violation{Index: f.Index, Conflict: uint64(m.commit)})
	}
	m.last = f.Index
	m.disk.truncateInMemory(f.Index, c.e.ID)
}

// proposed checks a leader that appends a new entry.
func (c *Checker) proposed(m *member, f *raft.TraceEvent) {
	if m.leading != 0 && f.Index != m.last+1 {
		c.violate(LeaderLogGap, Violation{Index: f.Index, Conflict: uint64(m.last)})
	}
	m.last = f.Index
	log := c.raft(c.e.Member)
	c.chain(log, f.Index, f.Index)
	c.checkConfProposal(log, f)
}
