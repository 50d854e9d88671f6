package invariant

import "etcdscope/cluster/event"

// diskFails checks a member whose disk refused to write or to sync. The bytes of a failed fsync count as lost for ever,
// and the member must be down: whatever it did next, it could not know what its disk holds.
func (c *Checker) diskFails() {
	p := &c.member(c.e.Member).disk
	if c.e.Kind == event.WALWrite {
		p.write(c.e) // how much of it is not known
	}
	p.marked, p.markedBy = p.durable, 0
	if v := c.view().Members[c.e.Member-1]; v.Up && v.Incarnation == c.e.Incarnation {
		c.violate(GoesOn, Violation{Text: c.e.Err})
	}
}
