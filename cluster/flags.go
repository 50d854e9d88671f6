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
	c.setFlags(flags, e.ID)
}

// useServedQuota replaces etcd's default quota with config.ServedQuota. It is called for the requests of external
// clients, so that they meet the same quota however the cluster came to serve them.
func (c *Cluster) useServedQuota() {
	if flags := c.config.Flags; flags.QuotaBackendBytes == 0 {
		flags.QuotaBackendBytes = config.ServedQuota
		c.setFlags(flags, c.events+1)
	}
}

// setFlags replaces the flags of all members. The parameter by is the ID of the causing event.
func (c *Cluster) setFlags(flags config.Flags, by uint64) {
	next := *c.config // views share the old config
	next.Flags = flags
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetFlags(&next, by)
	}
}
