package cluster

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// CheckFlag returns an error if the flag is unknown or the value is invalid.
func (c *Cluster) CheckFlag(name, value string) error {
	_, err := c.config.Flags.With(name, value)
	return err
}

// SetFlag sets an etcd flag on all members, including those that start later.
func (c *Cluster) SetFlag(name, value string, e *event.Event) {
	flags, err := c.config.Flags.With(name, value)
	if err != nil {
		return // unreachable after CheckFlag
	}
	if value == config.ReadOnlyLeaseBased {
		e.AddChange(fault.Change{Kind: fault.LeaseReadsEnabled})
	}
	next := *c.config // views share the old config
	next.Flags = flags
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetFlags(&next, e.ID)
	}
}
