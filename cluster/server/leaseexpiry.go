package server

import (
	"math"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// leaseExpirer finds expired leases and proposes their revocation. It also proposes lease checkpoints.
type leaseExpirer struct {
	*env
	raft     raftInterface
	state    *stateMachine
	proposer *proposer
	inbox    messageQueue
	local    localRevoker

	nextCheck clock.Time // 0 if no check is scheduled
	expired   []lease.ID // found expired, but not yet proposed
	revoking  []lease.ID // proposed, but not yet applied

	leadershipCheck uint64 // ID of the ReadIndex request that confirms leadership, or 0
	// leadershipConfirmed is set when that ReadIndex request succeeds, and cleared by the next batch of revocations.
	leadershipConfirmed bool
}

// messageQueue reports whether Raft messages are waiting to be processed.
type messageQueue interface {
	hasMessages() bool
}

// localRevoker revokes leases without going through the log. This is unsafe, and happens only if the safety rule that
// forbids it is disabled.
type localRevoker interface {
	revokeLocally(ids []lease.ID, e *event.Event)
}

const (
	leaseCheckInterval = 500 * clock.Millisecond // period of etcd's lessor.runLoop
	maxPendingRevokes  = 16                      // limit on concurrent revocation proposals, as in etcd
)

func (x *leaseExpirer) inject(
	v *env, r raftInterface, sm *stateMachine, p *proposer, inbox messageQueue, local localRevoker,
) {
	x.env, x.raft, x.state, x.proposer, x.inbox, x.local = v, r, sm, p, inbox, local
}

func (x *leaseExpirer) unshare() {
	x.expired, x.revoking = slices.Clone(x.expired), slices.Clone(x.revoking)
}

// expiring returns the leases that have expired and are not revoked yet.
func (x *leaseExpirer) expiring() []lease.ID { return slices.Concat(x.revoking, x.expired) }

// reset forgets all leases after the lessor has been replaced.
func (x *leaseExpirer) reset() { x.expired, x.revoking, x.nextCheck = nil, nil, 0 }

// demote handles a loss of leadership. As in etcd, the list of expired leases is kept for now; ensureLeadership
// discards the list later.
func (x *leaseExpirer) demote(cause uint64) {
	x.revoking, x.leadershipCheck, x.leadershipConfirmed = nil, 0, false
	// With a safety rule disabled, followers also track lease expiry.
	x.reschedule(cause)
}

// reschedule replaces the scheduled check.
func (x *leaseExpirer) reschedule(cause uint64) {
	x.nextCheck = 0
	x.schedule(cause)
}

// schedule schedules a check for the next expiry or checkpoint, rounded up to a multiple of leaseCheckInterval on the
// member's clock. It does nothing if an earlier check is already scheduled.
func (x *leaseExpirer) schedule(cause uint64) {
	next, ok := x.state.lessor.NextExpiry()
	if at, due := x.state.lessor.NextCheckpoint(); due && (!ok || at < next) {
		next, ok = at, true
	}
	if !ok || next > math.MaxInt64/4 { // a later time could overflow below
		return
	}
	earliest, running := x.clock.NextTick(x.now(), leaseCheckInterval)
	at, reachable := x.clock.SimTime((clock.Time(next) + leaseCheckInterval - 1) / leaseCheckInterval * leaseCheckInterval)
	if !running || !reachable {
		return
	}
	if at = max(at, earliest); x.nextCheck != 0 && x.nextCheck <= at {
		return
	}
	x.nextCheck = at
	x.host.Schedule(at, event.Task{Kind: event.LeaseCheck, Cause: cause})
}

// check queues expired leases for revocation and proposes the checkpoints that are due.
func (x *leaseExpirer) check(e *event.Event) bool {
	if !x.timerFired(&x.nextCheck) {
		return false
	}
	now := x.leaseNow()
	ids, checkpoints := x.state.lessor.Expired(now, 0), x.state.lessor.DueCheckpoints(now, 0)
	x.schedule(e.ID)
	if len(ids)+len(checkpoints) == 0 {
		return false
	}
	e.Payload = event.Count(len(ids))
	if len(checkpoints) > 0 {
		x.proposer.proposeInternal(wire.LeaseCheckpointRequest(checkpoints))
	}
	if !x.ruleOn(config.RuleLeaderOnlyLeaseExpiry) {
		x.local.revokeLocally(ids, e)
		return true
	}
	for _, id := range ids {
		x.revoking = deleteLease(x.revoking, id) // an earlier proposal may have been lost
		if !slices.Contains(x.expired, id) {
			x.expired = append(x.expired, id)
		}
	}
	x.scheduleRevoke(e.ID)
	x.raft.processReady(e)
	return true
}

// revoked is called when the revocation of a lease has been applied. Pending revocations are limited in number, so
// another one can now be proposed.
func (x *leaseExpirer) revoked(id lease.ID, cause uint64) {
	x.expired, x.revoking = deleteLease(x.expired, id), deleteLease(x.revoking, id)
	x.scheduleRevoke(cause)
}

func deleteLease(ids []lease.ID, id lease.ID) []lease.ID {
	return slices.DeleteFunc(ids, func(other lease.ID) bool { return other == id })
}

func (x *leaseExpirer) canPropose() bool {
	return len(x.expired) > 0 && len(x.revoking) < maxPendingRevokes
}

func (x *leaseExpirer) scheduleRevoke(cause uint64) {
	if x.canPropose() {
		x.after(x.config.Timing.Handle, event.Task{Kind: event.LeaseExpire, Cause: cause})
	}
}

// revokeExpired proposes the revocation of expired leases. Queued Raft messages are processed first, because one of
// them may announce a new leader.
func (x *leaseExpirer) revokeExpired(e *event.Event) bool {
	switch {
	case len(x.expired) == 0:
		return false
	case x.inbox.hasMessages():
		x.scheduleRevoke(e.Causes[0])
		return false
	case x.ruleOn(config.RuleLeaderOnlyLeaseRevoke) && !x.ensureLeadership(e):
		return true
	}
	for x.canPropose() {
		id := x.expired[0]
		x.expired = x.expired[1:]
		r := &pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: int64(id)}}
		if x.proposer.proposeInternalAs(r, x.state.rootUser()) != 0 {
			x.revoking, e.Leases = append(x.revoking, id), append(e.Leases, id)
			x.metrics.LeasesExpired++
		}
	}
	e.Payload = event.Count(len(e.Leases))
	x.raft.processReady(e)
	return true
}

// ensureLeadership reports whether the member may revoke leases now. A leader that has not ticked recently may have
// been deposed without knowing, so it first confirms its leadership with a ReadIndex request.
func (x *leaseExpirer) ensureLeadership(e *event.Event) bool {
	switch {
	case !x.raft.isLeader():
		x.expired, e.Note.Code = nil, event.RevokeSkipped
	case x.raft.isActive() || x.leadershipConfirmed:
		x.leadershipConfirmed = false
		return true
	case x.leadershipCheck == 0:
		x.leadershipCheck = x.nextRequestID()
		e.Note.Code = event.ConfirmingLeadership
		// If the request is lost, a later check finds the expired leases again.
		x.raft.readIndex(x.leadershipCheck)
		x.raft.processReady(e)
	}
	return false
}

// confirm resumes revocations if rs is the response to the leadership check.
func (x *leaseExpirer) confirm(rs raft.ReadState, e *event.Event) {
	if x.leadershipCheck != 0 && rs.Context == x.leadershipCheck {
		x.leadershipCheck, x.leadershipConfirmed = 0, true
		x.scheduleRevoke(e.ID)
	}
}
