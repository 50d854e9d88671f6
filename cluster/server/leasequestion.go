package server

import (
	"errors"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// question is a request about a lease that waits at the leader: until the leader has applied all that it knows to be
// committed, or until a lease is revoked that was renewed too late.
type question struct {
	*api.Request
	from    raft.ID
	index   raft.Index // that must be applied before the answer
	expired bool
}

// askLeader brings a request about a lease to the leader, which alone counts time. In etcd it goes there over HTTP.
func (m *Server) askLeader(o *api.Request, e *event.Event) {
	switch {
	case m.lead == raft.None:
		m.notNow(o, m.id, e)
	case !m.leads():
		asked := *o
		if l, ok := o.Body.(*api.LeaseTimeToLive); ok && l.Keys && m.auth.Enabled() {
			checked := *l
			checked.AuthRevision, asked.Body = m.auth.Revision(), &checked
		}
		m.host.SendToPeer(m.lead, event.Task{Kind: event.PeerRequest, Op: o.ID, Request: &asked, Cause: e.ID})
	case renews(o) && !m.active():
		m.notNow(o, m.id, e) // it may have been replaced without knowing
	default:
		m.aboutLease(&question{Request: o, from: m.id}, e)
	}
}

func renews(o *api.Request) bool {
	_, ok := o.Body.(*api.LeaseKeepAlive)
	return ok
}

// aboutLease answers a question about a lease at the leader, now or later.
func (m *Server) aboutLease(q *question, e *event.Event) {
	if r := m.leaseAnswer(q, e); r != nil {
		m.tell(q, r, e)
	}
}

// tell sends an answer about a lease to the client, or to the member whose client asked.
func (m *Server) tell(q *question, r *api.Response, e *event.Event) {
	if q.from == m.id {
		m.host.Respond(q.ID, r, e.ID)
		return
	}
	m.host.SendToPeer(q.from, event.Task{Kind: event.PeerResponse, Op: q.ID, Request: q.Request, Cause: e.ID, Response: r})
}

// leaseAnswer is the leader's answer about a lease; nil when it comes later.
func (m *Server) leaseAnswer(q *question, e *event.Event) *api.Response {
	switch {
	case m.waitsForApply(q):
		m.park(q)
		return nil
	case !m.lessor.Primary(): // it has just been elected, or leads no more
		m.notNow(q.Request, q.from, e)
		return nil
	}
	if l, ok := q.Body.(*api.LeaseTimeToLive); ok {
		return m.timeToLive(l)
	}
	ttl, clearIt, err := m.lessor.Renew(q.LeaseID(), m.localNow())
	if errors.Is(err, lease.ErrExpired) { // it has still to be revoked
		q.expired = true
		m.park(q)
		return nil
	}
	r := m.unknownLease(q.LeaseID())
	if err == nil {
		r.Lease.TTL, r.Lease.GrantedTTL, r.Lease.RenewedAt = ttl, ttl, m.host.Now()
		e.Leases = append(e.Leases, q.LeaseID())
		m.wantLeaseCheck(e.ID)
	}
	if clearIt {
		m.propose(wire.LeaseCheckpointRequest([]lease.Checkpoint{{ID: q.LeaseID()}}))
		m.drain(e)
	}
	return r
}

// waitsForApply says whether the leader has to apply more before it answers. It need not if its own client renews a
// lease that it knows (etcd FastLeaseKeepAlive).
func (m *Server) waitsForApply(q *question) bool {
	own := renews(q.Request) && q.from == m.id && m.lessor.Exists(q.LeaseID())
	if q.expired || len(m.committed) == 0 || own {
		return false
	}
	if q.index == 0 {
		q.index = m.committed[len(m.committed)-1].Index
	}
	return m.applied < q.index
}

// park lets a question wait; a client that has asked again is answered once.
func (m *Server) park(q *question) {
	m.takeQuestions(func(o *question) bool { return o.ID == q.ID && o.from == q.from })
	m.questions = append(m.questions, *q)
}

func (m *Server) unknownLease(id lease.ID) *api.Response {
	return &api.Response{Rev: m.store.Revision(), Result: api.Result{Lease: &api.LeaseResult{ID: id}}}
}

func (m *Server) timeToLive(o *api.LeaseTimeToLive) *api.Response {
	r := m.unknownLease(o.ID)
	l, ok := m.lessor.TimeToLive(o.ID, m.localNow())
	if !ok {
		r.Lease.TTL = -1
		return r
	}
	r.Lease.TTL, r.Lease.GrantedTTL = l.Remaining, l.TTL
	if o.Keys {
		r.Lease.Keys = l.Keys
	}
	return r
}

// takeQuestions removes and returns the chosen questions.
func (m *Server) takeQuestions(chosen func(*question) bool) (taken []question) {
	var rest []question
	for i := range m.questions {
		if q := &m.questions[i]; chosen(q) {
			taken = append(taken, *q)
		} else {
			rest = append(rest, *q)
		}
	}
	if len(taken) > 0 {
		m.questions = rest
	}
	return taken
}

// answerQuestions tries to answer the chosen questions now.
func (m *Server) answerQuestions(chosen func(*question) bool, e *event.Event) {
	for _, q := range m.takeQuestions(chosen) {
		m.aboutLease(&q, e)
	}
}

// answerBehind tries the questions for which enough has been applied.
func (m *Server) answerBehind(e *event.Event) {
	m.answerQuestions(func(q *question) bool { return !q.expired && q.index <= m.applied }, e)
}
