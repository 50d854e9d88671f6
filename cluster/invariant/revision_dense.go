package invariant

// checkRevisionDense checks that an entry increments the revision by one if it changes keys, and otherwise leaves it
// unchanged. It runs for the first member of each lineage that applies the entry.
func (c *Checker) checkRevisionDense(now *version) {
	want := int64(1) // revision of an empty store
	if i := uint64(c.e.Applied().Index); i > 1 {
		if c.commits.evicted(i - 1) {
			return
		}
		k := c.commits.get(i - 1)
		before := k.find(func(v *version) bool { return v.lineage == now.lineage })
		if before == nil {
			before = &k.version
		}
		want = before.rev
	}
	if now.n > 0 {
		want++
	}
	if now.rev != want {
		c.violate(WrongRevision, Violation{Index: c.e.Applied().Index, Rev: now.rev, Conflict: uint64(want)})
	}
}

// entryOf returns a pointer to the index of the entry that created a revision, which is 0 if unknown.
func (c *Checker) entryOf(revision int64) *uint64 { return c.revs.at(c.written.offset(revision)) }
