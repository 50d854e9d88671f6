package invariant

import "etcdscope/raft"

// checkCommitMonotonic checks that the commit index increases and stays within the log. It may decrease across a
// restart, because a HardState that only changes the commit index is not synced.
func (c *Checker) checkCommitMonotonic(m *member, f *raft.TraceEvent) {
	if f.Index <= m.commit {
		c.violate(CommitRegressed, Violation{Index: f.Index, Conflict: uint64(m.commit)})
	}
	if f.Index > m.last {
		c.violate(CommitBeyondLog, Violation{Index: f.Index, Conflict: uint64(m.last)})
	}
	m.commit = f.Index
}
