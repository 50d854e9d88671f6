package invariant

import "etcdscope/raft"

// installed checks a member that replaces its log with a snapshot.
func (c *Checker) installed(m *member, f *raft.TraceEvent) {
	if f.Index <= m.commit {
		c.violate(SnapshotTooOld, Violation{Index: f.Index, Conflict: uint64(m.commit)})
	}
	if m.leading != 0 {
		c.violate(LeaderInstalledSnapshot, Violation{})
	}
	m.last, m.commit = f.Index, f.Index
}

// checkSnapshotBackend checks a member that replaces its backend with that of a snapshot.
func (c *Checker) checkSnapshotBackend() {
	e, snapshot := c.e, c.e.Snapshot()
	k := c.commits.get(uint64(snapshot.Index))
	switch {
	case c.commits.evicted(uint64(snapshot.Index)):
	case k.term != snapshot.Term:
		c.violate(SnapshotTermMismatch, Violation{Index: snapshot.Index})
	case k.rev != 0 && k.find(func(v *version) bool { return v.rev == snapshot.Rev }) == nil:
		c.violate(SnapshotRevisionMismatch, Violation{Rev: snapshot.Rev, Conflict: uint64(k.rev)})
	}
	c.member(e.Member).applied = snapshot.Index
	v := c.view().Members[e.Member-1]
	c.recoveredState(v)
	c.checkOrphans(v)
	c.sameConf(v.ID, snapshot.Index)
}
