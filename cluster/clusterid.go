package cluster

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// clusterIDMismatch reports whether members with cluster IDs a and b reject each other's messages. etcd responds with
// 412 Precondition Failed.
func (c *Cluster) clusterIDMismatch(a, b uint64) bool {
	return a != b && c.config.On(config.RuleClusterID)
}

// foreign reports whether m belongs to a cluster other than the simulated one.
func (c *Cluster) foreign(m *server.Server) bool {
	return m.ClusterID() != c.origin.ClusterID(c.config.Seed)
}

// newOrigin describes the separate cluster that member id bootstraps when started with a different cluster token. The
// member's --initial-cluster flag lists the existing members, so it cannot elect itself without their votes.
func (c *Cluster) newOrigin(token string, id raft.ID) *server.Origin {
	conf := c.conf()
	all := slices.Concat(conf.Voters, conf.VotersOutgoing, conf.Learners, []raft.ID{id})
	for i := range c.config.Nodes {
		if len(conf.Voters) == 0 { // no member has applied the initial configuration yet
			all = append(all, raft.ID(i+1))
		}
	}
	slices.Sort(all)
	return &server.Origin{Token: token, InitialMembers: slices.Compact(all)}
}

// checkToken returns an error if starting the members would give a second cluster a quorum. The simulator can show only
// one working cluster.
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
			if slices.Contains(newCluster.InitialMembers, m.ID()) &&
				(next || m.ClusterID() == newCluster.ClusterID(c.config.Seed)) {
				with++
			}
		}
		if 2*with > len(newCluster.InitialMembers) {
			return &errdefs.CommandError{Reason: errdefs.TwoClusters, Member: id}
		}
	}
	return nil
}
