package cluster

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// CheckFlag returns an error if the flag is unknown or the value is invalid.
func (c *Cluster) CheckFlag(name, value string) error {
	_, err := c.config.WithFlag(name, value)
	return err
}

// SetFlag sets an etcd flag on all members, including those that start later.
func (c *Cluster) SetFlag(name, value string, e *event.Event) {
	next, err := c.config.WithFlag(name, value) // a copy, because views share the old config
	if err != nil {
		return // unreachable after CheckFlag
	}
	if value == config.ReadOnlyLeaseBased {
		e.AddChange(fault.Change{Kind: fault.LeaseReadsEnabled})
	}
	c.setFlags(next, e.ID)
}

// useServedQuota replaces etcd's default quota with config.ServedQuota. It is called for the requests of external
// clients, so that they meet the same quota however the cluster came to serve them.
func (c *Cluster) useServedQuota() {
	if next := *c.config; next.Flags.QuotaBackendBytes == 0 {
		next.Flags.QuotaBackendBytes = config.ServedQuota
		c.setFlags(next, c.events+1)
	}
}

// setFlags gives all members a config with new flags. The parameter by is the ID of the causing event.
func (c *Cluster) setFlags(next config.Config, by uint64) {
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetFlags(&next, by)
	}
}
