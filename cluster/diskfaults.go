package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// CheckDisks refuses files that members do not have.
func (c *Cluster) CheckDisks(ids []raft.ID, file *fault.DiskSpec) error {
	if len(ids) == 0 {
		return &errdefs.CommandError{Reason: errdefs.DiskMemberRequired}
	}
	if err := c.CheckMembers(ids); err != nil {
		return err
	}
	for _, id := range ids {
		if err := c.member(id).ValidateDiskFault(file); err != nil {
			return err
		}
	}
	return nil
}

// CheckWipe refuses members that use their files.
func (c *Cluster) CheckWipe(ids []raft.ID) error {
	if err := c.CheckDisks(ids, &fault.DiskSpec{}); err != nil {
		return err
	}
	for _, id := range ids {
		if m := c.member(id); m.Up() || m.DownReason() == state.DownRestoring {
			return &errdefs.CommandError{Reason: errdefs.FilesInUse, Member: id}
		}
	}
	return nil
}

// InjectDiskFault makes disks fail, or repairs them.
func (c *Cluster) InjectDiskFault(ids []raft.ID, opts fault.DiskSpec, e *event.Event) {
	x := fault.Change{Kind: fault.DiskFaulty, Members: ids, Disk: opts.Verb}
	if opts.Verb == fault.DiskRepair {
		x = fault.Change{Kind: fault.DiskRepaired, Members: ids}
	}
	c.recordChange(x, e)
	for _, id := range ids {
		c.member(id).InjectDiskFault(opts, e)
	}
}

// SlowDisks lets every fsync of a file take so long; 0 is as long as before.
func (c *Cluster) SlowDisks(ids []raft.ID, file string, by clock.Time, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.DiskSlowed, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SlowDisk(file, by)
	}
}

// Wipe deletes the files of members that are down.
func (c *Cluster) Wipe(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Wiped, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetOrigin(c.origin) // what the disk knew of another cluster is gone, too
		c.member(id).Wipe(e)
	}
}
