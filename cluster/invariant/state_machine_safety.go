package invariant

// checkApply checks a member that applies an entry. After a restart, applying resumes after the recovered index.
func (c *Checker) checkApply() {
	applied, m := c.e.Applied(), c.member(c.e.Member)
	if applied.Index != m.applied+1 {
		c.violate(AppliedOutOfOrder, Violation{Index: applied.Index, Conflict: uint64(m.applied)})
	}
	m.applied = applied.Index
	if applied.Index > m.commit {
		c.violate(AppliedBeyondCommit, Violation{Index: applied.Index, Conflict: uint64(m.commit)})
	}
	switch k := c.commits.get(uint64(applied.Index)); {
	case c.commits.evicted(uint64(applied.Index)):
	case k.term == 0:
		c.violate(AppliedUncommitted, Violation{Index: applied.Index})
	case k.term != applied.Term:
		c.violate(ConflictingApply, Violation{Index: applied.Index})
	default:
		if k.conf {
			c.sameConf(c.e.Member, applied.Index)
		}
		c.checkEffect(m)
	}
	c.checkLeases()
}
