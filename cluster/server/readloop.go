package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// readLoop serves linearizable reads (etcd: LinearizableReadLoop). It works in rounds: one ReadIndex request covers all
// reads that had arrived when the round began, and later reads wait for the next round.
type readLoop struct {
	*env
	raft  raftInterface
	state *stateMachine
	lock  *backendLock
	login authenticator

	pending []pendingRead
	round   readRound
}

// authenticator checks the password of an Authenticate request. Such a request first waits like a linearizable read, so
// that it is checked against the current password.
type authenticator interface {
	authenticate(req *api.Request, e *event.Event)
}

// pendingRead is a linearizable read that has not been served yet.
type pendingRead struct {
	*api.Request
	inRound bool // whether the current round covers it
}

// readBarrier tracks one ReadIndex request.
type readBarrier struct {
	id        uint64     // request ID, or 0 if there is no request
	confirmed bool       // whether the leader has responded
	index     raft.Index // the read index, once confirmed
}

// confirm records rs if it is the response to this request.
func (b *readBarrier) confirm(rs raft.ReadState) {
	if b.id != 0 && b.id == rs.Context {
		b.confirmed, b.index = true, rs.Index
	}
}

// passed reports whether the read index is known and has been applied.
func (b *readBarrier) passed(applied raft.Index) bool { return b.confirmed && applied >= b.index }

// readRound is the ReadIndex request for one batch of reads.
type readRound struct {
	readBarrier
	startedAt clock.Time
	sentAt    clock.Time // when the request was last sent
	leader    raft.ID    // the leader that confirmed it
}

// readIndexRetryTime is how long etcd waits for a ReadIndex response before it sends the request again.
const readIndexRetryTime = 500 * clock.Millisecond

func (l *readLoop) inject(v *env, r raftInterface, sm *stateMachine, lock *backendLock, login authenticator) {
	l.env, l.raft, l.state, l.lock, l.login = v, r, sm, lock, login
}

func (l *readLoop) unshare() { l.pending = slices.Clone(l.pending) }

// enqueue queues a linearizable read or an Authenticate request for the next round. If the safety rule read-opens-round
// is disabled, the request joins the round in progress instead, and may return stale data.
func (l *readLoop) enqueue(req *api.Request, e *event.Event) {
	if !l.raft.hasLeader() {
		e.Note.Code = event.WaitingForLeader
	}
	joins := l.round.id != 0 && !l.ruleOn(config.RuleReadIndexNewRound)
	l.pending = append(l.pending, pendingRead{Request: req, inRound: joins})
	l.startRound()
	l.raft.processReady(e)
}

// startRound starts a round for all pending reads, unless one is in progress.
func (l *readLoop) startRound() {
	if l.round.id != 0 || len(l.pending) == 0 {
		return
	}
	l.round = readRound{startedAt: l.now()}
	for i := range l.pending {
		l.pending[i].inRound = true
	}
	l.sendReadIndex()
}

// sendReadIndex sends the round's request if a leader is known. Each attempt has a new ID, so that a delayed response
// to an earlier one is ignored (etcd issue 20418).
func (l *readLoop) sendReadIndex() {
	l.round.id, l.round.sentAt = l.nextRequestID(), l.now()
	if l.raft.hasLeader() {
		l.raft.readIndex(l.round.id)
	}
}

// retry resends an unanswered request. If all clients of the round have canceled, it starts the next round instead.
func (l *readLoop) retry() {
	switch {
	case l.round.id == 0 || l.round.confirmed:
	case !slices.ContainsFunc(l.pending, func(r pendingRead) bool { return r.inRound }):
		l.round = readRound{}
		l.startRound()
	case l.now()-l.round.sentAt >= readIndexRetryTime:
		l.sendReadIndex()
	}
}

// confirm records the read index if rs is the first response for the current round.
func (l *readLoop) confirm(rs raft.ReadState, e *event.Event) {
	if r := &l.round; r.id == rs.Context && !r.confirmed {
		r.confirmed, r.index, r.leader = true, rs.Index, l.id
		if e.Msg != nil && e.Msg.Type == raft.MsgReadIndexResp {
			r.leader = e.Msg.From
		}
	}
}

// serveConfirmed serves the current round if its read index has been applied, and starts the next round.
func (l *readLoop) serveConfirmed(e *event.Event) {
	r := l.round
	if !r.confirmed || l.state.applied < r.index && l.ruleOn(config.RuleReadAfterApply) || l.lock.defragmenting {
		return
	}
	var logins []*api.Request
	for _, req := range l.endRound() {
		if req.Login {
			logins = append(logins, req)
			continue
		}
		resp := l.state.read(req, r.index)
		resp.Leader = r.leader
		l.respond(req, resp, e)
	}
	for _, req := range logins {
		l.login.authenticate(req, e)
	}
	if l.startRound(); l.round.id != 0 {
		l.raft.processReady(e)
	}
}

// endRound ends the current round and returns its reads.
func (l *readLoop) endRound() (reads []*api.Request) {
	var later []pendingRead
	for _, r := range l.pending {
		if r.inRound {
			reads = append(reads, r.Request)
		} else {
			later = append(later, r)
		}
	}
	l.pending, l.round = later, readRound{}
	return reads
}

// failRound fails the reads of the current round with an error message, and starts the next round.
func (l *readLoop) failRound(msg string, e *event.Event) {
	l.metrics.ReadIndexFailed++
	for _, req := range l.endRound() {
		l.respond(req, &api.Response{Err: msg}, e)
	}
	l.startRound()
}

// leaderChanged fails an unconfirmed round when there is a new leader, so that its clients can retry at once.
func (l *readLoop) leaderChanged(e *event.Event) {
	if l.raft.leader() != raft.None && l.round.id != 0 && !l.round.confirmed {
		l.failRound(apierr.ErrLeaderChanged, e)
	}
}

// timeout handles the expiry of the timer for the read req, and reports whether the current round failed as a result.
// The time limit applies to a whole round rather than to each read. If the round has time left, req gets a new timer
// that expires with the round.
func (l *readLoop) timeout(req *api.Request, e *event.Event) bool {
	if l.round.confirmed { // waiting for the applied index has no time limit
		return false
	}
	limit := l.config.Timing.Request
	expired := l.now()-l.round.startedAt >= limit
	if expired {
		e.Err = apierr.ErrTimeout
		l.failRound(apierr.ErrTimeout, e)
		l.raft.processReady(e)
	}
	if l.isPending(req.ID) {
		l.after(l.round.startedAt+limit-l.now(), timeoutTask(req, e.ID))
	}
	return expired
}

func (l *readLoop) isPending(op api.OpID) bool {
	return slices.ContainsFunc(l.pending, func(r pendingRead) bool { return r.ID == op })
}

// isUnconfirmed reports whether op is in a round that is still waiting for the leader.
func (l *readLoop) isUnconfirmed(op api.OpID) bool {
	inRound := func(r pendingRead) bool { return r.ID == op && r.inRound }
	return !l.round.confirmed && slices.ContainsFunc(l.pending, inRound)
}

// view describes the current round and the reads that are waiting for the next one.
func (l *readLoop) view() state.ReadRound {
	v := state.ReadRound{Confirmed: l.round.confirmed, Index: l.round.index}
	for _, r := range l.pending {
		if !r.inRound {
			v.Queued++
		} else if v.Reads++; v.Op == 0 {
			v.Op = r.ID
		}
	}
	return v
}

func (l *readLoop) cancel(op api.OpID) {
	l.pending = slices.DeleteFunc(l.pending, func(r pendingRead) bool { return r.ID == op })
}

func (l *readLoop) resetConnections(cause uint64) {
	for _, r := range l.pending {
		l.resetConnection(r.Request, false, cause)
	}
}
