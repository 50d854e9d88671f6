package server

import (
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// proveWho goes on with a login once the member knows all that was committed before: if the password is right, it
// proposes a token.
func (m *Server) proveWho(o *api.Request, e *event.Event) {
	revision, err := m.auth.CheckPassword(o.Caller.User, o.Password)
	id := m.requestID()
	var data []byte
	if err == nil {
		data, err = wire.Marshal(
			&etcdserverpb.InternalRaftRequest{Authenticate: &etcdserverpb.InternalAuthenticateRequest{
				Name: o.Caller.User, SimpleToken: m.tokenPrefix(id ^ o.Caller.Salt()),
			}},
			id,
			auth.Info{},
		)
	}
	if err == nil {
		err = m.admit(data)
	}
	before := e.Op
	if e.Op = o.ID; err == nil {
		err = m.node.Propose(data)
	}
	if err != nil {
		e.Err = apierr.Message(err)
		m.host.Respond(o.ID, &api.Response{Err: e.Err}, e.ID)
	} else {
		m.waiting = append(m.waiting, waiter{Request: o, id: id, checked: revision})
	}
	m.drain(e)
	if before != 0 {
		e.Op = before
	}
}

func (m *Server) tokenPrefix(request uint64) string {
	return auth.TokenPrefix(func(i int) uint64 {
		return clock.Rand(m.config.Seed, clock.ForToken, uint64(m.id), request, uint64(i))
	})
}

// early keeps a request whose token the member does not know yet: the entry that made it is not applied here.
func (m *Server) early(o *api.Request) bool {
	if o.Token == "" || !m.auth.Enabled() {
		return false
	}
	index, ok := auth.TokenIndex(o.Token)
	if !ok || index <= uint64(m.applied) {
		return false
	}
	m.earlier = append(slices.Clip(m.earlier), o)
	return true
}

// serveEarly serves the requests that early and outside have kept.
func (m *Server) serveEarly(e *event.Event) {
	if !m.entrance.open {
		return
	}
	list := m.earlier
	m.earlier = nil
	for _, r := range list {
		before := e.Op
		e.Op = r.ID
		m.serve(r, e)
		if before != 0 {
			e.Op = before
		}
	}
}
