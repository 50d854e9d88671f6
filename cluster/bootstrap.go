package cluster

import (
	"cmp"
	"errors"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// prepareBootstrap decides whether a member without a WAL bootstraps a cluster or joins one, as etcd does before
// creating a data directory. It reports whether the member bootstraps a cluster other than the simulated one, and
// returns an error if the member is not allowed to start.
func (c *Cluster) prepareBootstrap(opts *control.StartOptions, m *server.Server) (newCluster bool, err error) {
	switch token := c.newClusterToken(opts, m); {
	case !m.WALMissing():
		return false, nil
	case token != "":
		m.SetOrigin(c.newOrigin(token, m.ID()))
		return true, nil
	case m.NeedsRestore():
		return false, nil
	}
	existing := c.initialClusterState(opts, m.ID()) == control.ClusterStateExisting
	if m.SetJoinExisting(existing); existing {
		return false, c.checkJoin(m.ID())
	}
	return false, c.checkNotBootstrapped(m.ID())
}

// initialClusterState returns a member's --initial-cluster-state. It defaults to "existing" for a member that was added
// after bootstrap.
func (c *Cluster) initialClusterState(opts *control.StartOptions, id raft.ID) string {
	fallback := control.ClusterStateNew
	if int(id) > c.config.Nodes {
		fallback = control.ClusterStateExisting
	}
	return cmp.Or(opts.State, fallback)
}

// newClusterToken returns the cluster token with which m would bootstrap a separate cluster, or "" if m would be part
// of the simulated cluster. A member that was added after bootstrap is not in the initial membership, so starting such
// a member with the state "new" also creates a separate cluster.
func (c *Cluster) newClusterToken(opts *control.StartOptions, m *server.Server) string {
	switch {
	case !m.WALMissing():
		return ""
	case opts.BootstrapsNewCluster():
		return opts.Token
	case opts.State == control.ClusterStateNew && int(m.ID()) > c.config.Nodes:
		return control.DefaultClusterToken
	}
	return ""
}

// respondingPeers returns the members that would respond to a request for the member list from the given member.
func (c *Cluster) respondingPeers(from raft.ID) (out []*server.Server) {
	for _, m := range c.members {
		if v := m.View(); m.ID() != from && v.Up && !v.Paused && !v.InitialCheck && c.connected(from, m.ID()) {
			out = append(out, m)
		}
	}
	return out
}

// checkNotBootstrapped returns an error if a reachable peer has seen member id publish its attributes, like etcd's
// isMemberBootstrapped. This is the only way to detect that an initial member has lost its data.
func (c *Cluster) checkNotBootstrapped(id raft.ID) error {
	knows := func(m *server.Server) bool { return m.HasPublished(id) }
	if c.config.On(config.RuleRejectWipedMember) && slices.ContainsFunc(c.respondingPeers(id), knows) {
		return errors.New(apierr.AlreadyBootstrapped(id))
	}
	return nil
}

// checkJoin returns an error if member id has not been added to the cluster, like etcd's bootstrapExistingClusterNoWAL.
// It does not check whether the member has run before. A member whose addition is still pending is admitted early,
// since an operator would retry until it succeeds.
func (c *Cluster) checkJoin(id raft.ID) error {
	peers := c.respondingPeers(id)
	switch {
	case slices.ContainsFunc(peers, func(m *server.Server) bool { return m.IsIDRemoved(id) }):
		return apierr.ErrMemberCountUnequal
	case slices.ContainsFunc(c.clients.Ops, func(o *api.Op) bool { return o.AddsMember(id) }):
	case len(peers) == 0:
		return apierr.ErrNoClusterInfo
	case !slices.ContainsFunc(peers, func(m *server.Server) bool { return m.Member(id) != nil }):
		return apierr.ErrMemberCountUnequal
	}
	return nil
}
