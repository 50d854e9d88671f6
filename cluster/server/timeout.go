package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// limit plans the end of a request that its client would leave waiting for ever. All others end by their clients, which
// wait no longer than the server does. In etcd there is no limit for changes of the members, and for what one member
// does alone.
func (m *Server) limit(w *event.Task, e *event.Event) {
	o := w.Request
	if o.Caller.External() && w.From == raft.None && o.Mode() != api.ConfChange && o.Mode() < api.Local {
		m.endAfter(m.config.Timing.Request, o, e.ID)
	}
}

func (m *Server) endAfter(d clock.Time, o *api.Request, by uint64) {
	m.after(d, event.Task{Kind: event.RequestTimeout, Op: o.ID, Request: o, Cause: by})
}

// requestTimeout answers a request that has taken too long, and drops it: without a leader it was never proposed, and
// must not take effect later.
func (m *Server) requestTimeout(w *event.Task, e *event.Event) bool {
	o := w.Request
	compacts := func(w waiter) bool { return w.ID == o.ID && slices.Contains(m.physical, w.id) }
	switch {
	case slices.ContainsFunc(m.reads, func(r read) bool { return r.ID == o.ID }):
		return m.roundTimeout(o, e)
	case slices.ContainsFunc(m.waiting, compacts): // it waits for the file, and that as long as it takes
		return false
	}
	proposed := !slices.ContainsFunc(m.unled, func(w waiter) bool { return w.ID == o.ID })
	e.Err = m.TimeoutError(o, m.host.Now()-m.config.Timing.Request)
	m.Cancel(o.ID)
	m.host.Respond(o.ID, &api.Response{Err: e.Err, OutcomeUnknown: proposed && o.Mutates()}, e.ID)
	return true
}

// roundTimeout ends a round that has taken too long, with all its reads. A read that came later waits for the next one,
// which has its own time.
func (m *Server) roundTimeout(o *api.Request, e *event.Event) bool {
	limit := m.config.Timing.Request
	if m.round.confirmed { // it waits for the store only, and that as long as it takes
		return false
	}
	over := m.host.Now()-m.round.began >= limit
	if over {
		e.Err = apierr.ErrTimeout
		for _, r := range m.endRound() {
			m.host.Respond(r.ID, &api.Response{Err: apierr.ErrTimeout}, e.ID)
		}
		m.beginRound()
		m.drain(e)
	}
	if slices.ContainsFunc(m.reads, func(r read) bool { return r.ID == o.ID }) {
		m.endAfter(m.round.began+limit-m.host.Now(), o, e.ID)
	}
	return over
}

// TimeoutError returns the error of a request that came at a time, and has taken as long as etcd's server gives it. If the
// server does not watch that time, or cannot answer, the client meets its own deadline.
func (m *Server) TimeoutError(o *api.Request, since clock.Time) string {
	held := func(w waiter) bool { return w.ID == o.ID }
	asks := func(r read) bool { return r.ID == o.ID && r.asks }
	asksLeader := o.Mode() == api.LeaderOnly
	switch {
	case !m.up || m.paused || o.Mode() == api.ConfChange:
		return apierr.ErrDeadlineExceeded
	case slices.ContainsFunc(m.unled, held):
		if asksLeader {
			return apierr.ErrNoLeader
		}
		return apierr.ErrDeadlineExceeded // Raft has not even taken it
	case asksLeader, !m.round.confirmed && slices.ContainsFunc(m.reads, asks):
		return apierr.ErrTimeout
	case slices.ContainsFunc(m.waiting, held):
		return m.lateWrite(since)
	}
	return apierr.ErrDeadlineExceeded
}

// lateWrite says why a write that was proposed at a time is not done yet, as far as the server can tell (etcd
// parseProposeCtxErr).
func (m *Server) lateWrite(since clock.Time) string {
	t := m.config.Timing
	switch lead := m.node.Lead(); {
	case since > m.elected-2*t.Ticks(t.ElectionMin) && since < m.elected:
		return apierr.ErrTimeoutDueToLeaderFail
	case lead == m.id && !m.quorumSince(since), lead != m.id && lead != raft.None && !m.host.ConnectedSince(lead, since):
		return apierr.ErrTimeoutDueToConnectionLost
	}
	return apierr.ErrTimeout
}

// quorumSince says whether the server has talked to a majority of the members without a break since a time.
func (m *Server) quorumSince(since clock.Time) bool {
	return m.connected(m.membership.Members, since) >= len(m.membership.Members)/2+1
}
