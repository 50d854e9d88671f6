package server

import (
	"errors"
	"math"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// LeaseRetryInterval is how long a member waits before it retries a lease request that the leader could not serve.
const LeaseRetryInterval = 50 * clock.Millisecond

// leaseServer handles lease requests. Grants, revocations and checkpoints go through the log. Renewals and TimeToLive
// requests bypass it and are forwarded to the leader, which is the only member that tracks expiry times.
type leaseServer struct {
	*env
	raft     raftInterface
	state    *stateMachine
	proposer *proposer
	expirer  *leaseExpirer
	backlog  applyBacklog

	parked []leaseQuery // queries that the leader cannot serve yet
}

// applyBacklog describes the entries that are committed but not yet applied.
type applyBacklog interface {
	lastQueuedIndex() raft.Index
}

// leaseQuery is a renewal or TimeToLive request at the leader.
type leaseQuery struct {
	*api.Request
	from    raft.ID    // the member that the client is connected to
	index   raft.Index // the index that the leader must apply before it responds, or 0
	expired bool       // whether a renewal came too late and is waiting for the revocation
}

func (l *leaseServer) inject(
	v *env, r raftInterface, sm *stateMachine, p *proposer, expirer *leaseExpirer, backlog applyBacklog,
) {
	l.env, l.raft, l.state, l.proposer, l.expirer, l.backlog = v, r, sm, p, expirer, backlog
}

func (l *leaseServer) unshare() { l.parked = slices.Clone(l.parked) }

// applyGrant creates a lease.
func (l *leaseServer) applyGrant(r *pb.LeaseGrantRequest, e *event.Event) *api.Response {
	id := lease.ID(r.ID)
	if !l.ruleOn(config.RuleDeterministic) {
		id = lease.ID(l.nextRequestID() & math.MaxInt64) // differs between members
	}
	ttl, row, err := l.state.lessor.Grant(id, r.TTL, l.leaseNow())
	if err != nil {
		return l.state.errorResponse(err, e)
	}
	l.state.kv.SetRow(mvcc.BucketLease, string(row.Key), row.Value)
	l.expirer.schedule(e.ID)
	resp := l.newResponse(id)
	resp.Lease.TTL, resp.Lease.GrantedTTL = ttl, ttl
	return resp
}

// applyRevoke deletes a lease and its keys, in one revision and one backend transaction.
func (l *leaseServer) applyRevoke(id lease.ID, e *event.Event) *api.Response {
	keys, row, err := l.state.lessor.Revoke(id)
	l.expirer.revoked(id, e.ID)
	if err != nil {
		return l.state.errorResponse(err, e)
	}
	txn := l.state.kv.Write()
	for _, key := range keys {
		txn.DeleteRange([]byte(key), nil, false)
	}
	l.state.kv.DeleteRow(mvcc.BucketLease, string(row.Key))
	l.state.notify(txn.End(), e)
	e.Leases = append(e.Leases, id)
	e.Payload.(*event.Applied).LeasesExpired = true
	l.serveParked(func(q *leaseQuery) bool { return q.LeaseID() == id }, e)
	return l.newResponse(id)
}

// applyCheckpoint stores the remaining TTLs of leases, so that the next leader does not restart them in full.
func (l *leaseServer) applyCheckpoint(r *pb.LeaseCheckpointRequest, e *event.Event) *api.Response {
	for _, cp := range r.Checkpoints {
		id := lease.ID(cp.ID)
		row, err := l.state.lessor.Checkpoint(lease.Checkpoint{ID: id, Remaining: cp.Remaining_TTL}, l.leaseNow())
		if err != nil {
			continue // already revoked
		}
		l.state.kv.SetRow(mvcc.BucketLease, string(row.Key), row.Value)
		e.Leases = append(e.Leases, id)
	}
	l.expirer.schedule(e.ID)
	return l.state.newResponse()
}

// promote makes the leader's lessor primary, so that it starts tracking lease expiry. It is called when the leader
// applies its no-op entry, by which time everything committed in earlier terms has been applied.
func (l *leaseServer) promote(e *event.Event) {
	if !l.raft.isLeader() {
		return
	}
	t := &l.config.Timing
	l.state.lessor.Promote(lease.Time(t.ElectionMin)*lease.Time(t.Tick), l.leaseNow())
	l.expirer.schedule(e.ID)
	e.Payload.(*event.Applied).LessorPromoted = true
	if n := l.state.lessor.Len(); n > 0 {
		e.Note = event.Note{Code: event.LessorPromoted, N: int64(n)}
	}
}

// demote stops tracking expiry times after a loss of leadership. Parked queries are retried at the next leader.
func (l *leaseServer) demote(e *event.Event) {
	l.state.lessor.Demote()
	for _, q := range l.unpark(func(*leaseQuery) bool { return true }) {
		l.host.SendToPeer(q.from, retryTask(q.Request, e))
	}
	l.expirer.demote(e.ID)
}

// list returns the IDs of all leases.
func (l *leaseServer) list() *api.Response {
	resp := l.state.newResponse()
	for _, x := range l.state.lessor.Leases(l.leaseNow()) {
		resp.Leases = append(resp.Leases, x.ID)
	}
	return resp
}

// route serves a renewal or TimeToLive request if this member is the leader, and forwards it otherwise.
func (l *leaseServer) route(req *api.Request, e *event.Event) {
	switch {
	case l.raft.leader() == raft.None:
		l.retryLater(req, l.id, e)
	case !l.raft.isLeader():
		l.forward(req, e)
	case isRenewal(req) && !l.raft.isActive(): // it may have been deposed while it was suspended
		l.retryLater(req, l.id, e)
	default:
		l.serveQuery(&leaseQuery{Request: req, from: l.id}, e)
	}
}

// forward sends req to the leader. A request for a lease's keys carries the auth revision at which it was authorized.
func (l *leaseServer) forward(req *api.Request, e *event.Event) {
	forwarded := *req
	if body, ok := req.Body.(*api.LeaseTimeToLive); ok && body.Keys && l.state.auth.Enabled() {
		checked := *body
		checked.AuthRevision, forwarded.Body = l.state.auth.Revision(), &checked
	}
	l.host.SendToPeer(l.raft.leader(), event.Task{Kind: event.PeerRequest, Op: req.ID, Request: &forwarded, Cause: e.ID})
}

// relayResponse passes the leader's response to the client. If permissions have changed in the meantime, it withholds
// the lease's keys.
func (l *leaseServer) relayResponse(task *event.Task, e *event.Event) {
	resp := task.Response
	e.Payload = &event.Revision{Rev: resp.Rev}
	body, ok := task.Request.Body.(*api.LeaseTimeToLive)
	if ok && body.AuthRevision != 0 && body.AuthRevision != l.state.auth.Revision() && l.state.auth.Enabled() {
		e.Err = auth.ErrAuthOldRevision.Error()
		resp = &api.Response{Rev: resp.Rev, Err: e.Err}
	}
	l.host.Respond(task.Op, resp, e.ID)
}

// retryLater asks the member that received req from the client to send it again after LeaseRetryInterval. That member,
// from, may be the local one.
func (l *leaseServer) retryLater(req *api.Request, from raft.ID, e *event.Event) {
	e.Note.Code = event.LeadershipUnconfirmed
	l.host.SendToPeer(from, retryTask(req, e))
}

// retryTask returns a peer response without a result, which asks for a retry.
func retryTask(req *api.Request, e *event.Event) event.Task {
	return event.Task{Kind: event.PeerResponse, Op: req.ID, Cause: e.ID}
}

func isRenewal(req *api.Request) bool {
	_, ok := req.Body.(*api.LeaseKeepAlive)
	return ok
}

// serveQuery responds to a query at the leader, or parks it.
func (l *leaseServer) serveQuery(q *leaseQuery, e *event.Event) {
	var resp *api.Response
	switch body, isTTL := q.Body.(*api.LeaseTimeToLive); {
	case l.mustWaitForApply(q):
		l.park(q)
	case !l.state.lessor.IsPrimary(): // just elected, or no longer the leader
		l.retryLater(q.Request, q.from, e)
	case isTTL:
		resp = l.timeToLive(body)
	default:
		resp = l.renew(q, e)
	}
	switch {
	case resp == nil:
	case q.from == l.id:
		l.respond(q.Request, resp, e)
	default:
		l.host.SendToPeer(q.from, event.Task{
			Kind: event.PeerResponse, Op: q.ID, Request: q.Request, Cause: e.ID, Response: resp,
		})
	}
}

// mustWaitForApply reports whether the leader, before serving q, must apply the entries that were committed when q
// arrived. No wait is needed if a client connected to the leader renews an existing lease (etcd: FastLeaseKeepAlive).
func (l *leaseServer) mustWaitForApply(q *leaseQuery) bool {
	fast := isRenewal(q.Request) && q.from == l.id && l.state.lessor.Exists(q.LeaseID())
	last := l.backlog.lastQueuedIndex()
	if q.expired || last == 0 || fast {
		return false
	}
	if q.index == 0 {
		q.index = last
	}
	return l.state.applied < q.index
}

// renew refreshes a lease; the TTL in the response is 0 if there is no such lease. If the lease has expired but has not
// been revoked yet, renew parks the query and returns nil.
func (l *leaseServer) renew(q *leaseQuery, e *event.Event) *api.Response {
	id := q.LeaseID()
	ttl, clearCheckpoint, err := l.state.lessor.Renew(id, l.leaseNow())
	if errors.Is(err, lease.ErrExpired) {
		q.expired = true
		l.park(q)
		return nil
	}
	resp := l.newResponse(id)
	if err == nil {
		resp.Lease.TTL, resp.Lease.GrantedTTL, resp.Lease.RenewedAt = ttl, ttl, l.now()
		e.Leases = append(e.Leases, id)
		l.expirer.schedule(e.ID)
	}
	if clearCheckpoint {
		l.proposer.proposeInternal(wire.LeaseCheckpointRequest([]lease.Checkpoint{{ID: id}}))
		l.raft.processReady(e)
	}
	return resp
}

// timeToLive returns the remaining TTL of a lease, which is -1 if there is no such lease.
func (l *leaseServer) timeToLive(r *api.LeaseTimeToLive) *api.Response {
	resp := l.newResponse(r.ID)
	info, ok := l.state.lessor.TimeToLive(r.ID, l.leaseNow())
	if !ok {
		resp.Lease.TTL = -1
		return resp
	}
	resp.Lease.TTL, resp.Lease.GrantedTTL = info.Remaining, info.TTL
	if r.Keys {
		resp.Lease.Keys = info.Keys
	}
	return resp
}

func (l *leaseServer) newResponse(id lease.ID) *api.Response {
	return &api.Response{Rev: l.state.kv.Revision(), Result: api.Result{Lease: &api.LeaseResult{ID: id}}}
}

// park queues a lease query that the leader cannot serve yet. The query replaces any earlier attempt of the same
// request, so that the client gets only one response.
func (l *leaseServer) park(q *leaseQuery) {
	l.unpark(func(other *leaseQuery) bool { return other.ID == q.ID && other.from == q.from })
	l.parked = append(l.parked, *q)
}

// unpark removes the waiting lease queries that satisfy the given predicate and returns them.
func (l *leaseServer) unpark(match func(*leaseQuery) bool) (matched []leaseQuery) {
	var rest []leaseQuery
	for i := range l.parked {
		if q := &l.parked[i]; match(q) {
			matched = append(matched, *q)
		} else {
			rest = append(rest, *q)
		}
	}
	if len(matched) > 0 {
		l.parked = rest
	}
	return matched
}

// serveParked retries the waiting lease queries that satisfy the given predicate.
func (l *leaseServer) serveParked(match func(*leaseQuery) bool, e *event.Event) {
	for _, q := range l.unpark(match) {
		l.serveQuery(&q, e)
	}
}

// serveCaughtUp retries the parked queries whose index has now been applied.
func (l *leaseServer) serveCaughtUp(e *event.Event) {
	l.serveParked(func(q *leaseQuery) bool { return !q.expired && q.index <= l.state.applied }, e)
}

func (l *leaseServer) cancel(op api.OpID) {
	l.unpark(func(q *leaseQuery) bool { return q.ID == op })
}
