package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// CheckDisks returns an error unless ids names at least one member and the fault's file is valid for each.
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

// CheckWipe returns an error if any of the members is running or being restored.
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

// InjectDiskFault injects a fault into the members' disks, or repairs them.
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

// SlowDisks sets the duration of each fsync of a file, or of all files if file is "". A duration of 0 restores the
// default.
func (c *Cluster) SlowDisks(ids []raft.ID, file string, by clock.Time, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.DiskSlowed, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SlowDisk(file, by)
	}
}

// Wipe deletes the data directories of members that are down.
func (c *Cluster) Wipe(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Wiped, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetOrigin(c.origin) // a wiped member no longer belongs to a foreign cluster
		c.member(id).Wipe(e)
	}
}
