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

// prepareBootstrap decides how a member without a WAL starts, and returns an error if it may not, as etcd's bootstrap
// does before it creates a data directory. It reports whether the member starts a different cluster.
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

// newClusterToken returns the token of the different cluster that m would bootstrap, or "" if it would not. A member
// that was added later is not in this cluster's initial membership, so starting it as "new" also creates a different
// cluster.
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
