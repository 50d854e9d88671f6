package invariant

import "etcdscope/raft"

// forward checks that a commit index goes forward and stays inside the log. Across a restart it may go back:
// the hard state's commit index is not synced by itself.
func (c *Checker) forward(m *member, f *raft.TraceEvent) {
	if f.Index <= m.commit {
		c.violate(CommitGoesBack, Violation{Index: f.Index, Other: uint64(m.commit)})
	}
	if f.Index > m.last {
		c.violate(CommitBeyondLog, Violation{Index: f.Index, Other: uint64(m.last)})
	}
	m.commit = f.Index
}
