package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// startRequestTimer starts the server-side timeout for a request from an external client, because such a client may
// have set no deadline. Simulated clients need no such timer: they give up no later than the server would. As in etcd,
// membership changes and requests that are served locally have no timeout.
func (s *Server) startRequestTimer(task *event.Task, e *event.Event) {
	req := task.Request
	if req.Caller.External() && task.From == raft.None && req.Mode() != api.ConfChange && req.Mode() < api.Local {
		s.after(s.config.Timing.Request, timeoutTask(req, e.ID))
	}
}

func timeoutTask(req *api.Request, cause uint64) event.Task {
	return event.Task{Kind: event.RequestTimeout, Op: req.ID, Request: req, Cause: cause}
}

// requestTimeout fails a request that has timed out. It also removes the request from all queues, so that a request
// that was still waiting for a leader cannot take effect later.
func (s *Server) requestTimeout(req *api.Request, e *event.Event) bool {
	if s.reads.isPending(req.ID) {
		return s.reads.timeout(req, e)
	}
	if s.compactor.isWaiting(req.ID) { // a physical compaction has no time limit
		return false
	}
	proposed := !s.proposer.isAwaitingLeader(req.ID)
	e.Err = s.TimeoutError(req, s.now()-s.config.Timing.Request)
	s.Cancel(req.ID)
	s.respond(req, &api.Response{Err: e.Err, OutcomeUnknown: proposed && req.Mutates()}, e)
	return true
}

// TimeoutError returns the error message for a request that arrived at start and has timed out. If etcd has no timeout
// for the request or the server cannot respond, the result is the client's own deadline error.
func (s *Server) TimeoutError(req *api.Request, start clock.Time) string {
	forLeader := req.Mode() == api.LeaderOnly
	switch {
	case !s.up || s.paused || req.Mode() == api.ConfChange:
		return apierr.ErrDeadlineExceeded
	case s.proposer.isAwaitingLeader(req.ID):
		if forLeader {
			return apierr.ErrNoLeader
		}
		return apierr.ErrDeadlineExceeded // Raft has not accepted the proposal yet
	case forLeader, s.reads.isUnconfirmed(req.ID):
		return apierr.ErrTimeout
	case s.proposer.isInflight(req.ID):
		return s.proposalTimeoutError(start)
	}
	return apierr.ErrDeadlineExceeded
}

// proposalTimeoutError returns the likely reason why a proposal made at start timed out (etcd: parseProposeCtxErr).
func (s *Server) proposalTimeoutError(start clock.Time) string {
	t, elected := s.config.Timing, s.raft.electedAt
	switch lead := s.raft.status().Lead; {
	case start > elected-2*t.Ticks(t.ElectionMin) && start < elected:
		return apierr.ErrTimeoutDueToLeaderFail
	case lead == s.id && !s.members.connectedToQuorumSince(start),
		lead != s.id && lead != raft.None && !s.host.ConnectedSince(lead, start):
		return apierr.ErrTimeoutDueToConnectionLost
	}
	return apierr.ErrTimeout
}
