package control

import "etcdscope/cluster/attachment"

// DefaultClusterToken is the default value of etcd's --initial-cluster-token.
const DefaultClusterToken = "etcd-cluster"

// The values of --initial-cluster-state. Initial members default to "new", and members that are added later to
// "existing".
const (
	ClusterStateNew      = "new"
	ClusterStateExisting = "existing"
)

// StartOptions holds the etcd flags with which members are started. Token and State matter only if the data directory
// is empty.
type StartOptions struct {
	Token string              // --initial-cluster-token
	State string              // --initial-cluster-state, or "" for the member's default
	Force bool                // --force-new-cluster
	Data  *attachment.DataDir // --data-dir; replaces the member's data directory
}

// BootstrapsNewCluster reports whether a member with an empty data directory would bootstrap a different cluster when
// started with these options.
func (s *StartOptions) BootstrapsNewCluster() bool {
	return s.Token != "" && s.Token != DefaultClusterToken && s.State != ClusterStateExisting
}
