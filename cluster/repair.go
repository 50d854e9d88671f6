package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// repairable returns the active faults that match one of targets. A target without a file matches the fault of the
// whole disk or, if there is none, those of all files.
func (c *Cluster) repairable(targets fault.List) fault.List {
	active := c.activeFaults()
	return active.Without(func(a fault.Active) bool {
		whole := a
		whole.File = ""
		return targets.Find(&a) == nil && (targets.Find(&whole) == nil || active.Find(&whole) != nil)
	})
}

// CheckRepair returns an error unless at least one of the faults in targets, which must not be empty, is active.
func (c *Cluster) CheckRepair(targets fault.List) error {
	if len(c.repairable(targets)) == 0 {
		return &errdefs.CommandError{Reason: errdefs.FaultNotActive, Text: targets[0].Type.Name}
	}
	return nil
}

// Repair removes faults of links, disks or clocks. Unlike Heal and "disk repair", it leaves other faults of the same
// link or disk in effect.
func (c *Cluster) Repair(targets fault.List, e *event.Event) {
	for _, a := range c.repairable(targets) {
		if a.Type.Target == fault.OnLink {
			c.repairLink(&a, e)
			continue
		}
		c.recordChange(fault.Change{Kind: fault.Cleared, Type: a.Type, Members: []raft.ID{a.Member}}, e)
		if a.Type == fault.ClockRate {
			c.member(a.Member).SetClockRate(clock.NominalRate, e.ID)
		} else {
			c.member(a.Member).RepairDiskFault(a.Type, a.File)
		}
	}
}

func (c *Cluster) repairLink(a *fault.Active, e *event.Event) {
	link := transport.LinkSelector{From: a.Member, To: a.Peer, OneWay: true}
	if a.Type == fault.Hold {
		c.Release(transport.MessageSelector{LinkSelector: link}, e)
		return
	}
	x := fault.Change{Kind: fault.Cleared, Type: a.Type, LinkSelector: link}
	c.eachLink(link, func(l *transport.Link) {
		switch a.Type {
		case fault.Cut:
			x.Kind, l.Cut = fault.Healed, false
		case fault.Delay:
			l.Delay = 0
		case fault.Loss:
			l.Loss = 0
		}
	})
	e.AddChange(x)
}
