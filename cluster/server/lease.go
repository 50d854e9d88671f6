package server

import (
	"math"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// etcd's numbers of the loop that revokes leases (lessor.go, server.go).
const (
	leaseBeat   = 500 * clock.Millisecond // between two looks at the leases
	revokesOpen = 16                      // revokes that are proposed at a time
	activeTicks = 3                       // a leader that has not ticked for longer asks whether it still leads
)

// grant adds a lease.
func (m *Server) grant(r *pb.LeaseGrantRequest, e *event.Event) *api.Response {
	id := lease.ID(r.ID)
	if !m.config.On(config.RuleDeterministic) {
		id = lease.ID(m.requestID() & math.MaxInt64)
	}
	ttl, row, err := m.lessor.Grant(id, r.TTL, m.localNow())
	if err != nil {
		return m.refusal(err, e)
	}
	m.store.SetRow(mvcc.BucketLease, string(row.Key), row.Value)
	m.wantLeaseCheck(e.ID)
	answer := &api.LeaseResult{ID: id, TTL: ttl, GrantedTTL: ttl}
	return &api.Response{Rev: m.store.Revision(), Result: api.Result{Lease: answer}}
}

// revoke ends a lease: its keys and its row leave the store as one revision and in one transaction of the file.
func (m *Server) revoke(id lease.ID, e *event.Event) *api.Response {
	keys, row, err := m.lessor.Revoke(id)
	m.revokes = slices.DeleteFunc(m.revokes, func(r lease.ID) bool { return r == id })
	m.revoking = slices.DeleteFunc(m.revoking, func(r lease.ID) bool { return r == id })
	m.wantExpire(e.ID)
	if err != nil {
		return m.refusal(err, e)
	}
	txn := m.store.Write()
	for _, key := range keys {
		txn.DeleteRange([]byte(key), nil, false)
	}
	m.store.DeleteRow(mvcc.BucketLease, string(row.Key))
	m.follow(txn.End(), e)
	e.Leases = append(e.Leases, id)
	e.Payload.(*event.Applied).LeasesExpired = true
	m.answerQuestions(func(q *question) bool { return q.LeaseID() == id }, e)
	return &api.Response{Rev: m.store.Revision(), Result: api.Result{Lease: &api.LeaseResult{ID: id}}}
}

// checkpoint notes how much is left of leases, so that the next leader knows.
func (m *Server) checkpoint(r *pb.LeaseCheckpointRequest, e *event.Event) *api.Response {
	for _, cp := range r.Checkpoints {
		at := lease.Checkpoint{ID: lease.ID(cp.ID), Remaining: cp.Remaining_TTL}
		row, err := m.lessor.Checkpoint(at, m.localNow())
		if err != nil {
			continue // the lease is gone
		}
		m.store.SetRow(mvcc.BucketLease, string(row.Key), row.Value)
		e.Leases = append(e.Leases, at.ID)
	}
	m.wantLeaseCheck(e.ID)
	return &api.Response{Rev: m.store.Revision()}
}

// promote lets the leader count the time of leases, now that it has applied an empty entry and so knows all that
// was committed before.
func (m *Server) promote(e *event.Event) {
	if !m.leads() {
		return
	}
	t := m.config.Timing
	m.lessor.Promote(lease.Time(t.ElectionMin)*lease.Time(t.Tick), m.localNow())
	m.wantLeaseCheck(e.ID)
	e.Payload.(*event.Applied).LessorPromoted = true
	if m.lessor.Len() > 0 {
		e.Note = event.Note{Code: event.LessorPromoted, N: int64(m.lessor.Len())}
	}
}

// demote stops counting the time of leases. The list of expired ones stays, as in etcd; leadsForSure clears it. Members
// that asked about a lease ask again, and so reach the next leader.
func (m *Server) demote(e *event.Event) {
	m.lessor.Demote()
	m.revoking, m.leaseAt, m.asking, m.sure = nil, 0, 0, false
	for _, q := range m.takeQuestions(func(*question) bool { return true }) {
		m.host.SendToPeer(q.from, event.Task{Kind: event.PeerResponse, Op: q.ID, Cause: e.ID})
	}
	m.wantLeaseCheck(e.ID) // with that rule off every member goes on counting
}

// wantLeaseCheck plans the next look at leases, on a beat of the member's own clock.
func (m *Server) wantLeaseCheck(by uint64) {
	next, ok := m.lessor.NextExpiry()
	if at, due := m.lessor.NextCheckpoint(); due && (!ok || at < next) {
		next, ok = at, true
	}
	if !ok || next > math.MaxInt64/4 {
		return
	}
	soonest, runs := m.clock.NextTick(m.host.Now(), leaseBeat)
	at, reached := m.clock.When((clock.Time(next) + leaseBeat - 1) / leaseBeat * leaseBeat)
	if !runs || !reached {
		return
	}
	if at = max(at, soonest); m.leaseAt != 0 && m.leaseAt <= at {
		return
	}
	m.leaseAt = at
	m.host.Schedule(at, event.Task{Kind: event.LeaseCheck, Cause: by})
}

// leaseCheck looks for what has expired and for checkpoints that are due.
func (m *Server) leaseCheck(e *event.Event) bool {
	if m.leaseAt == 0 || m.leaseAt > m.host.Now() {
		return false // another look is planned instead
	}
	m.leaseAt = 0
	now := m.localNow()
	ids, due := m.lessor.Expired(now, 0), m.lessor.DueCheckpoints(now, 0)
	m.wantLeaseCheck(e.ID)
	if len(ids)+len(due) == 0 {
		return false
	}
	e.Payload = event.Count(len(ids))
	if len(due) > 0 {
		m.propose(wire.LeaseCheckpointRequest(due))
	}
	if !m.config.On(config.RuleLeaseByLeader) {
		m.revokeAlone(ids, e)
		return true
	}
	for _, id := range ids {
		m.revoking = slices.DeleteFunc(m.revoking, func(r lease.ID) bool { return r == id })
		if !slices.Contains(m.revokes, id) {
			m.revokes = append(m.revokes, id)
		}
	}
	m.wantExpire(e.ID)
	m.drain(e)
	return true
}

// revokeAlone deletes expired leases by the member's own clock and without the log: the rule against that is off.
func (m *Server) revokeAlone(ids []lease.ID, e *event.Event) {
	alone := &event.Applied{N: len(ids)}
	e.Payload = alone
	for _, id := range ids {
		m.revoke(id, e)
	}
	alone.Rev, alone.Hash, alone.Auth = m.store.Revision(), m.store.Digest(), m.auth.Digest()
	m.pushWatches(e)
	m.wantBatch(e)
}

// wantExpire schedules the proposals for what was found expired.
func (m *Server) wantExpire(by uint64) {
	if len(m.revokes) > 0 && len(m.revoking) < revokesOpen {
		m.after(m.config.Timing.Handle, event.Task{Kind: event.LeaseExpire, Cause: by})
	}
}

// leaseExpire proposes revokes. Messages that have arrived come first: one of them may say that another leads.
func (m *Server) leaseExpire(e *event.Event) bool {
	switch {
	case len(m.revokes) == 0:
		return false
	case len(m.inbox) > 0:
		m.wantExpire(e.Causes[0])
		return false
	case m.config.On(config.RuleRevokeByLeader) && !m.leadsForSure(e):
		return true
	}
	for len(m.revokes) > 0 && len(m.revoking) < revokesOpen {
		id := m.revokes[0]
		m.revokes = m.revokes[1:]
		req := &pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: int64(id)}}
		if m.proposeAs(req, m.self()) != 0 {
			m.revoking, e.Leases = append(m.revoking, id), append(e.Leases, id)
		}
	}
	e.Payload = event.Count(len(e.Leases))
	m.drain(e)
	return true
}

// leadsForSure says whether the member may act as leader on time that has passed: one that has not ticked for a
// while asks a majority first, because it may have been replaced without knowing.
func (m *Server) leadsForSure(e *event.Event) bool {
	switch {
	case !m.leads():
		m.revokes, e.Note.Code = nil, event.RevokeSkipped
		return false
	case m.active() || m.sure:
		m.sure = false
		return true
	case m.asking == 0:
		m.asking = m.requestID()
		e.Note.Code = event.ConfirmingLeadership
		_ = m.node.ReadIndex(m.asking) // one that is dropped is asked again when the leases come up again
		m.drain(e)
	}
	return false
}

// active says whether the member's clock has ticked lately.
func (m *Server) active() bool { return m.host.Now()-m.ticked <= activeTicks*m.config.Timing.Tick }

// confirmed goes on with revokes when a majority has said that the member leads.
func (m *Server) confirmed(rs raft.ReadState, e *event.Event) {
	if m.asking != 0 && rs.Context == m.asking {
		m.asking, m.sure = 0, true
		m.wantExpire(e.ID)
	}
}
