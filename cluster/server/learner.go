package server

import (
	"etcdscope/cluster/api"
)

// refuses says whether the member is a learner and does not serve the request. A learner serves little (etcd:
// isRPCSupportedForLearner, and of the streams a snapshot: a backup need not load a voter).
func (m *Server) refuses(o *api.Request) bool {
	if !m.membership.IsLearner(m.id) {
		return false
	}
	switch b := o.Body.(type) {
	case *api.Get:
		return o.Login || !b.Serializable
	case *api.EndpointStatus, *api.SnapshotSave:
		return o.Login
	}
	return true
}
