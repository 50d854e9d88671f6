package cluster

import (
	"errors"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// CheckRestore returns an error if any of the snapshots cannot be restored. It does not affect the members.
func (c *Cluster) CheckRestore(r *control.Restore) error {
	switch {
	case r == nil || r.Snapshot == nil:
		return &errdefs.CommandError{Reason: errdefs.NoSnapshot}
	case r.Nodes < 0 || r.Nodes > config.MaxNodes:
		return config.SizeError(r.Nodes)
	}
	_, err := c.tryRestore(r, 1)
	for i := range r.PerMember {
		if err == nil {
			_, err = c.tryRestore(r, r.PerMember[i].Member)
		}
	}
	return err
}

// RestoredRevision returns the revision at which a cluster restored from r would start.
func (c *Cluster) RestoredRevision(r *control.Restore) (int64, error) { return c.tryRestore(r, 1) }

// tryRestore restores a member's backend into a temporary file and returns its revision.
func (c *Cluster) tryRestore(r *control.Restore, id raft.ID) (revision int64, err error) {
	b, err := mvcc.OpenBytes(c.dir, r.SnapshotFor(id))
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if err := b.RestoreSnapshot(r.Options(1)); err != nil {
		return 0, err
	}
	store, err := mvcc.Open(b)
	if err != nil {
		return 0, err
	}
	return store.Revision(), nil
}

// Restore kills all members and starts restoring a new cluster on the same machines. Clocks, links and disk faults are
// kept.
func (c *Cluster) Restore(r *control.Restore, e *event.Event) {
	revision, _ := c.tryRestore(r, 1) // cannot fail after CheckRestore
	e.AddChange(fault.Change{Kind: fault.Restored, Rev: revision, Bump: r.BumpRevision, Divergent: r.Divergent()})
	next := *c.config
	next.Nodes = r.Nodes
	if r.Nodes == 0 {
		next.Nodes = c.size()
	}
	for _, m := range c.members {
		m.Crash(e.ID)
	}
	c.config, c.clients.Config, c.origin = &next, &next, &server.Origin{Restore: r, EventID: e.ID}
	c.resetLogTracking()
	c.grow(raft.ID(next.Nodes))
	for i, old := range c.members {
		c.members[i] = c.newMember(old.ID())
		c.members[i].Replace(old, e)
	}
}

// resetLogTracking forgets everything about log entries, because the new cluster reuses their indexes. It also drops
// the messages in flight.
func (c *Cluster) resetLogTracking() {
	c.proposals, c.terms, c.milestones = proposalRing{}, state.CommittedTerms{}, milestoneState{}
	lost := c.queue.RemoveIf(func(it *clock.Item[event.ScheduledEvent]) bool { return it.Value.Kind == event.Deliver })
	c.dropped += uint64(len(lost) + len(c.held))
	c.held = nil
	for i, o := range c.clients.Ops {
		if o.Index != 0 {
			c.clients.Update(i, func(o *api.Op) { o.Term, o.Index = 0, 0 })
		}
	}
}

// size returns the number of voters and learners in conf, but at least 1.
func (c *Cluster) size() int {
	conf := c.conf()
	return max(1, len(conf.Voters)+len(conf.Learners))
}

// conf returns the configuration of the non-foreign member with the highest applied index.
func (c *Cluster) conf() raft.ConfState {
	var best raft.View
	for _, m := range c.members {
		v := m.Raft()
		if len(v.Conf.Voters) > 0 && v.Applied >= best.Applied && !c.foreign(m) {
			best = v
		}
	}
	return best.Conf
}
