package invariant

import "etcdscope/cluster/event"

// checkDiskFailure checks that a member stops after a failed write or fsync, because it can no longer know what is on
// disk. The data of a failed fsync counts as lost.
func (c *Checker) checkDiskFailure() {
	p := &c.member(c.e.Member).disk
	if c.e.Kind == event.WALWrite {
		p.write(c.e) // any part of the failed write may have reached the disk
	}
	p.marked, p.markedBy = p.durable, 0
	if v := c.view().Members[c.e.Member-1]; v.Up && v.Incarnation == c.e.Incarnation {
		c.violate(DiskErrorIgnored, Violation{Text: c.e.Err})
	}
}
