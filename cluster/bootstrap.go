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

// prepareBootstrap decides what a member begins with that has no log, and whether it may, as etcd's bootstrap does before it makes
// a data directory. founds says that it begins another cluster.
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

// initialClusterState is the --initial-cluster-state of a member: who was added later has the flags with which it joined.
func (c *Cluster) initialClusterState(opts *control.StartOptions, id raft.ID) string {
	fallback := control.ClusterStateNew
	if int(id) > c.config.Nodes {
		fallback = control.ClusterStateExisting
	}
	return cmp.Or(opts.State, fallback)
}

// newClusterToken is the token of the other cluster that a member without a log would found, or "". Who was added later is no
// founder of this one: if it says that the cluster is new, it means another.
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

// respondingPeers are the members that tell another one who belongs to the cluster.
func (c *Cluster) respondingPeers(from raft.ID) (out []*server.Server) {
	for _, m := range c.members {
		if v := m.View(); m.ID() != from && v.Up && !v.Paused && !v.InitialCheck && c.connected(from, m.ID()) {
			out = append(out, m)
		}
	}
	return out
}

// checkNotBootstrapped refuses a founder that says the cluster is new, if another member answers that it has heard of it (etcd
// isMemberBootstrapped). Nobody else could know that it has lost its files.
func (c *Cluster) checkNotBootstrapped(id raft.ID) error {
	knows := func(m *server.Server) bool { return m.HasPublished(id) }
	if c.config.On(config.RuleWipedStaysOut) && slices.ContainsFunc(c.respondingPeers(id), knows) {
		return errors.New(apierr.AlreadyBootstrapped(id))
	}
	return nil
}

// checkJoin refuses a member that nobody has added (etcd bootstrapExistingClusterNoWAL). Whether it has run before
// nobody asks. Who is being added is let in early: whoever starts it would try again until it is.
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
