package server

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/authz"
	"etcdscope/mvcc/auth"
)

func (m *Server) access() authz.Checker { return authz.Checker{Users: m.auth, Leases: m.lessor} }

// who returns the user of the token that a client shows; without a token that is no user.
func (m *Server) who(o *api.Request) (auth.Info, error) {
	if !m.auth.Enabled() || o.Token == "" {
		return auth.Info{}, nil
	}
	return m.auth.Who(o.Token, auth.Time(m.localNow()))
}

// admits checks the rights to a request when it arrives, and returns its user.
func (m *Server) admits(o *api.Request) (auth.Info, error) {
	who, err := m.who(o)
	if err == nil && m.auth.Enabled() {
		err = m.access().CheckRequest(o, who)
	}
	return who, err
}

// turnedAway refuses a request to which the client has no right; away says whether it did.
func (m *Server) turnedAway(o *api.Request, e *event.Event) (who auth.Info, away bool) {
	who, err := m.admits(o)
	if err == nil {
		return who, false
	}
	e.Err = apierr.Message(err)
	m.host.Respond(o.ID, &api.Response{Rev: m.store.Revision(), Err: e.Err}, e.ID)
	return who, true
}

// place is where rights are checked: when a request is proposed, or when it is applied.
type place bool

const (
	proposed place = false
	applied  place = true
)

// mayAt checks the rights to a request when it is applied or, if that rule is off, when it is proposed.
func (m *Server) mayAt(at place, req *pb.InternalRaftRequest, who auth.Info) error {
	if !m.auth.Enabled() || at != place(m.config.On(config.RuleAuthAtApply)) {
		return nil
	}
	return m.access().CheckApply(req, who)
}

// self returns the user in whose name a member revokes leases that have expired.
func (m *Server) self() auth.Info {
	if !m.auth.Enabled() {
		return auth.Info{}
	}
	return auth.Info{User: auth.Root, Revision: m.auth.Revision()}
}
