package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// grow creates members up to the given ID. They have no data and stay down until a command starts them.
func (c *Cluster) grow(id raft.ID) {
	for int(id) > len(c.members) {
		c.members = append(c.members, c.newMember(raft.ID(len(c.members)+1)))
	}
	c.net.Resize(len(c.members))
}

// shrink removes the unused members that a rejected membership change had created.
func (c *Cluster) shrink(id api.OpID) {
	if o, _ := c.clients.Op(id); o == nil || o.State != api.OpFailed || o.Mode() != api.ConfChange {
		return
	}
	last := len(c.members)
	for last > c.config.Nodes && !c.inUse(raft.ID(last)) {
		last--
	}
	c.resize(last)
}

// resize removes all members with an ID above n.
func (c *Cluster) resize(n int) {
	if n < len(c.members) {
		c.members = slices.Clip(c.members[:n])
		c.net.Resize(n)
		c.faults = c.faults.Without(func(a fault.Active) bool { return int(max(a.Member, a.Peer)) > n })
	}
}

// growForStart creates a new member if ids contains the next unused ID. This lets the user start a member that was
// never added to the cluster, and see the start fail as it would in etcd.
func (c *Cluster) growForStart(ids []raft.ID) {
	for _, id := range ids {
		if int(id) == len(c.members)+1 && id <= config.MaxNodes {
			c.grow(id)
		}
	}
}

// inUse reports whether a member has ever run, or any configuration, client or message refers to it.
func (c *Cluster) inUse(id raft.ID) bool {
	found := c.member(id).Initialized() || c.listed(id) || c.clients.RefersTo(id)
	for _, m := range c.members {
		conf := m.Raft().Conf // includes members that are down
		all := slices.Concat(conf.Voters, conf.Learners, conf.VotersOutgoing, conf.LearnersNext)
		found = found || slices.Contains(all, id)
	}
	c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		found = found || it.Value.Member == id || it.Value.Msg != nil && it.Value.Msg.To == id
	})
	return found || slices.ContainsFunc(c.held, func(f transport.InFlight) bool { return f.To == id })
}

// nextMemberID returns the lowest ID that has never been used.
func (c *Cluster) nextMemberID() raft.ID {
	for i, m := range c.members {
		if !m.Initialized() && !c.listed(m.ID()) {
			return raft.ID(i + 1)
		}
	}
	return raft.ID(len(c.members) + 1)
}

// listed reports whether any running member knows id as a current or removed member.
func (c *Cluster) listed(id raft.ID) bool {
	for _, m := range c.members {
		if m.Up() && (m.Member(id) != nil || m.IsIDRemoved(id)) {
			return true
		}
	}
	return false
}

// checkConfChange returns an error if a membership request names an unknown member or exceeds the maximum cluster size.
func (c *Cluster) checkConfChange(b api.Body) error {
	requested := api.TraitsOf(b)
	if requested.Mode != api.ConfChange {
		return nil
	}
	for _, id := range requested.Members {
		if id > config.MaxNodes {
			return &errdefs.CommandError{Reason: errdefs.MemberIDTooLarge, Member: id, N: config.MaxNodes}
		}
	}
	switch b := b.(type) {
	case *api.MemberAdd:
		if b.ID == raft.None && c.nextMemberID() > config.MaxNodes {
			return &errdefs.CommandError{Reason: errdefs.TooManyMembers, N: config.MaxNodes}
		}
		return nil
	case *api.MemberSet:
		return nil
	}
	return c.CheckMembers(requested.Members)
}

// sendRequest makes a client send a request. For a MemberAdd it first assigns the ID and creates the member.
func (c *Cluster) sendRequest(a *control.ClientAction, e *event.Event) {
	if add, ok := a.Body.(*api.MemberAdd); ok && add.ID == raft.None {
		numbered, next := *add, *a
		numbered.ID = c.nextMemberID()
		next.Body, a = &numbered, &next
		// An external client cannot know the simulated addresses, so the new member listens on the URL that the client
		// gave.
		if a.External() {
			c.externalURLs[numbered.ID] = add.Addr
		}
	}
	for _, id := range api.TraitsOf(a.Body).Members {
		c.grow(id)
	}
	c.clients.Start(a, e)
	c.shrink(e.Op)
}

// errNoMember returns the error for a member that does not exist.
func (c *Cluster) errNoMember(id raft.ID) error {
	return &errdefs.CommandError{Reason: errdefs.NoSuchMember, Member: id, N: int64(len(c.members))}
}
