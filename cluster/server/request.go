package server

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// serve takes a request in: writes become proposals, linearizable reads ask for a read index.
func (m *Server) serve(o *api.Request, e *event.Event) {
	switch err := invalid(o, &m.config.Flags); {
	case m.outside(o, e):
		return
	case m.refuses(o):
		e.Err = apierr.ErrNotSupportedForLearner
		m.host.Respond(o.ID, &api.Response{Err: apierr.ErrNotSupportedForLearner}, e.ID)
		return
	case o.Caller.RequireLeader && m.lead == raft.None:
		e.Err = apierr.ErrNoLeader
		m.host.Respond(o.ID, &api.Response{Err: apierr.ErrNoLeader}, e.ID)
		return
	case err != nil:
		e.Err = apierr.Message(err)
		m.host.Respond(o.ID, &api.Response{Err: e.Err}, e.ID)
		return
	case m.stall(o):
		e.Note.Code = event.WaitingForDefrag
		return
	case o.Login:
	case m.early(o):
		e.Note.Code = event.WaitingForToken
		return
	case o.Mode() == api.Streaming:
		m.createWatch(o, e)
		return
	case m.serveLocal(o, e):
		return
	}
	if o.Login || o.Mode() == api.Linearizable {
		if !m.led() {
			e.Note.Code = event.WaitingForLeader
		}
		m.read(o, e)
		return
	}
	m.ask(o, waiter{Request: o, id: m.requestID()}, e)
	m.drain(e)
}

// led says whether Raft knows a leader: until then it takes no proposals.
func (m *Server) led() bool { return m.node.Lead() != raft.None }

// requestID returns a number that no other member uses, and no other incarnation of this one.
func (m *Server) requestID() uint64 {
	m.requests++
	return uint64(m.id)<<48 | uint64(m.inc&0xffff)<<32 | m.requests
}

// ask hands a request to Raft. What the member can refuse by itself it refuses at once, also while nobody leads.
func (m *Server) ask(o *api.Request, w waiter, e *event.Event) {
	if o.IsProposal() && !m.room(wire.RequestCost(o)) && m.config.On(config.RuleQuotaByAlarm) {
		if !m.led() { // the alarm has to wait, too
			m.waitForLeader(w, e)
			return
		}
		if m.full(o, w) {
			e.Err = apierr.Message(apierr.ErrNoSpace)
			return
		}
	}
	who, away := m.turnedAway(o, e)
	switch {
	case away:
		return
	case o.Mode() == api.ConfChange:
		m.askMember(o, w, e)
		return
	case o.Mode() == api.LeaderOnly:
		if !m.led() {
			m.waitForLeader(w, e)
			return
		}
		m.askLeader(o, e)
		return
	}
	data, err := m.encode(o, w.id, who)
	if err == nil {
		err = m.admit(data)
	}
	w.data = data
	m.hand(w, err, e)
}

// hand gives Raft the entry of a request that nothing speaks against, as soon as there is a leader.
func (m *Server) hand(w waiter, err error, e *event.Event) {
	switch {
	case err != nil:
	case !m.led():
		m.waitForLeader(w, e)
		return
	case w.change != nil:
		err = m.node.ProposeConfChange(*w.change)
	default:
		err = m.node.Propose(w.data)
	}
	if err != nil {
		e.Err = apierr.Message(err)
		m.host.Respond(w.ID, &api.Response{Err: e.Err}, e.ID)
		return
	}
	w.data, w.change = nil, nil
	m.waiting = append(m.waiting, w)
}

func (m *Server) waitForLeader(w waiter, e *event.Event) {
	e.Note.Code = event.WaitingForLeader
	m.unled = append(m.unled, w)
}

// serveUnled serves the requests that waited for a leader, as soon as one is known. They were checked before.
func (m *Server) serveUnled(e *event.Event) {
	if len(m.unled) == 0 || !m.led() {
		return
	}
	list := m.unled
	m.unled = nil
	for _, w := range list {
		before := e.Op
		e.Op = w.ID
		if w.data != nil || w.change != nil {
			m.hand(w, nil, e)
		} else {
			m.ask(w.Request, w, e)
		}
		m.drain(e)
		if before != 0 {
			e.Op = before
		}
	}
}

// answer sends the result of an applied entry to the client that waits for it here, if any does.
func (m *Server) answer(id uint64, r *api.Response, e *event.Event) {
	for i, w := range m.waiting {
		if w.id == id {
			m.waiting = slices.Delete(m.waiting, i, i+1)
			e.Op = w.ID
			if w.err != "" {
				r = &api.Response{Rev: r.Rev, Err: w.err}
			}
			if r.Token != "" && w.checked != m.auth.Revision() {
				m.proveWho(w.Request, e) // users have changed since the password was checked
				return
			}
			m.host.Respond(w.ID, r, e.ID)
			return
		}
	}
}

// Cancel drops what the server holds for a request whose client has stopped waiting, and ends a watch.
func (m *Server) Cancel(id api.OpID) {
	before := len(m.waiting) + len(m.unled) + len(m.reads) + len(m.earlier)
	m.waiting = slices.DeleteFunc(m.waiting, func(w waiter) bool { return w.ID == id })
	m.unled = slices.DeleteFunc(m.unled, func(w waiter) bool { return w.ID == id })
	m.reads = slices.DeleteFunc(m.reads, func(r read) bool { return r.ID == id })
	m.earlier = without(m.earlier, id)
	m.takeQuestions(func(q *question) bool { return q.ID == id })
	if m.defrag != nil {
		m.defrag.stalled = without(m.defrag.stalled, id)
	}
	if i := slices.IndexFunc(m.streams, func(s stream) bool { return s.Request.ID == id }); i >= 0 {
		m.hub.Cancel(m.streams[i].id)
		m.streams = slices.Delete(slices.Clone(m.streams), i, i+1)
		m.dirty = true
	}
	m.dirty = m.dirty || len(m.waiting)+len(m.unled)+len(m.reads)+len(m.earlier) != before
}

func without(list []*api.Request, id api.OpID) []*api.Request {
	if !slices.ContainsFunc(list, func(r *api.Request) bool { return r.ID == id }) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(r *api.Request) bool { return r.ID == id })
}

// encode makes the entry data that etcd would: an InternalRaftRequest, in the name of a user.
func (m *Server) encode(o *api.Request, id uint64, who auth.Info) ([]byte, error) {
	var req *pb.InternalRaftRequest
	var err error
	if a, ok := o.Body.(*api.Auth); ok {
		req, err = m.authRequest(a, id)
	} else {
		req = wire.InternalRequest(o, id, m.store.Revision())
	}
	if err == nil {
		err = m.mayAt(proposed, req, who)
	}
	if err != nil {
		return nil, err
	}
	return wire.Marshal(req, id, who)
}
