package cluster

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// CheckFlag refuses flags that there are not, and values that they cannot have.
func (c *Cluster) CheckFlag(name, value string) error {
	_, err := c.config.Flags.With(name, value)
	return err
}

// SetFlag gives all members another flag, those that run and those that start later.
func (c *Cluster) SetFlag(name, value string, e *event.Event) {
	flags, err := c.config.Flags.With(name, value)
	if err != nil {
		return // CheckFlag has refused it
	}
	if value == config.ReadsByLease {
		e.AddChange(fault.Change{Kind: fault.LeaseReadsEnabled})
	}
	next := *c.config // views hold the old one
	next.Flags = flags
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetFlags(&next, e.ID)
	}
}
