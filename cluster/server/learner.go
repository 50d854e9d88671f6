package server

import "etcdscope/cluster/event"

// refuses says whether the member is a learner and does not serve the request. A learner serves little (etcd:
// isRPCSupportedForLearner, and of the streams a snapshot: a backup need not load a voter).
func (m *Server) refuses(o *event.Request) bool {
	if !m.membership.IsLearner(m.id) {
		return false
	}
	switch b := o.Body.(type) {
	case *event.Get:
		return o.Login || !b.Serializable
	case *event.EndpointStatus, *event.Database:
		return o.Login
	}
	return true
}
