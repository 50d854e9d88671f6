package control

import "etcdscope/cluster/attachment"

// DefaultClusterToken is the --initial-cluster-token of whoever names none.
const DefaultClusterToken = "etcd-cluster"

// The values of --initial-cluster-state. Founders have the first; who is added later, as by kubeadm, the other.
const (
	ClusterStateNew      = "new"
	ClusterStateExisting = "existing"
)

// StartOptions says how members start.
type StartOptions struct {
	Token string              // --initial-cluster-token of a member whose disk is empty; it founds another cluster
	State string              // --initial-cluster-state of a member whose disk is empty; "": as it was set up
	Force bool                // --force-new-cluster
	Data  *attachment.DataDir // --data-dir, which takes the place of the member's own
}

// BootstrapsNewCluster says whether who starts so founds another cluster, if the disk is empty.
func (s *StartOptions) BootstrapsNewCluster() bool {
	return s.Token != "" && s.Token != DefaultClusterToken && s.State != ClusterStateExisting
}
