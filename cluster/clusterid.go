package cluster

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// clusterIDMismatch says whether members of two clusters take nothing from each other: etcd answers 412 Precondition Failed.
func (c *Cluster) clusterIDMismatch(a, b uint64) bool {
	return a != b && c.config.On(config.RuleClusterID)
}

// foreign says whether a member belongs to another cluster than the one that everybody looks at.
func (c *Cluster) foreign(m *server.Server) bool {
	return m.ClusterID() != c.origin.ClusterID(c.config.Seed)
}

// newOrigin is the cluster that a member founds with a token of its own. Its flags name the members that there are, so
// it waits for them.
func (c *Cluster) newOrigin(token string, id raft.ID) *server.Origin {
	conf := c.conf()
	all := slices.Concat(conf.Voters, conf.VotersOutgoing, conf.Learners, []raft.ID{id})
	for i := range c.config.Nodes {
		if len(conf.Voters) == 0 { // nobody has applied that there are founders
			all = append(all, raft.ID(i+1))
		}
	}
	slices.Sort(all)
	return &server.Origin{Token: token, InitialMembers: slices.Compact(all)}
}

// checkToken refuses to let so many members found the same cluster that it could elect a leader: one cluster is looked
// at, and two that work would be none that anybody could follow.
func (c *Cluster) checkToken(ids []raft.ID, opts *control.StartOptions) error {
	for _, id := range ids {
		token := c.newClusterToken(opts, c.member(id))
		if token == "" {
			continue
		}
		newCluster := c.newOrigin(token, id)
		with := 0
		for _, m := range c.members {
			next := m.WALMissing() && slices.Contains(ids, m.ID())
			if slices.Contains(newCluster.InitialMembers, m.ID()) && (next || m.ClusterID() == newCluster.ClusterID(c.config.Seed)) {
				with++
			}
		}
		if 2*with > len(newCluster.InitialMembers) {
			return &errdefs.CommandError{Reason: errdefs.TwoClusters, Member: id}
		}
	}
	return nil
}
