package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// LeaseRetryInterval is how long a member waits before it asks the leader about a lease again (etcd).
const LeaseRetryInterval = 50 * clock.Millisecond

// notNow lets the member that asked about a lease ask again: the leader cannot answer for the moment.
func (m *Server) notNow(r *api.Request, from raft.ID, e *event.Event) {
	e.Note.Code = event.LeadershipUnconfirmed
	m.host.SendToPeer(from, event.Task{Kind: event.PeerResponse, Op: r.ID, Cause: e.ID})
}

// peerRequest answers a question of another member.
func (m *Server) peerRequest(w *event.Task, e *event.Event) bool {
	if w.Request == nil {
		m.hashRequest(w, e)
		return true
	}
	m.aboutLease(&question{Request: w.Request, from: w.From}, e)
	return true
}

// peerResponse takes in the answer of another member.
func (m *Server) peerResponse(w *event.Task, e *event.Event) bool {
	if w.Request == nil {
		return m.hashResponse(w, e)
	}
	e.Payload = &event.Revision{Rev: w.Response.Rev}
	l, ok := w.Request.Body.(*api.LeaseTimeToLive)
	if ok && l.AuthRevision != 0 && l.AuthRevision != m.auth.Revision() && m.auth.Enabled() {
		e.Err = auth.ErrAuthOldRevision.Error() // the client may not see these keys any more
		m.host.Respond(w.Op, &api.Response{Rev: w.Response.Rev, Err: e.Err}, e.ID)
		return true
	}
	m.host.Respond(w.Op, w.Response, e.ID)
	return true
}
