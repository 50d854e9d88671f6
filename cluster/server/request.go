package server

import (
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// serve routes a client request to the component that handles it. Writes become proposals, and linearizable reads wait
// for a read index.
func (s *Server) serve(req *api.Request, e *event.Event) {
	if s.readiness.holdUntilServing(req, e) {
		return
	}
	if msg := s.intercept(req); msg != "" {
		s.reject(req, msg, e)
		return
	}
	switch {
	case s.defrag.block(req):
		e.Note.Code = event.WaitingForDefrag
	case req.Login:
		s.reads.enqueue(req, e)
	case s.readiness.holdUntilTokenApplied(req):
		e.Note.Code = event.WaitingForToken
	case req.Mode() == api.Streaming:
		s.watches.create(req, e)
	case s.isLocal(req):
		s.serveLocal(req, e)
	case req.Mode() == api.Linearizable:
		s.reads.enqueue(req, e)
	default:
		s.submit(proposal{Request: req, id: s.nextRequestID()}, e)
		s.raft.processReady(e)
	}
}

// intercept makes the checks of etcd's gRPC layer. It returns an error message, or "" if the request may proceed.
func (s *Server) intercept(req *api.Request) string {
	if s.state.cluster.IsLearner(s.id) && !supportedForLearner(req) {
		return apierr.ErrNotSupportedForLearner
	}
	if req.Caller.RequireLeader && s.raft.leader() == raft.None {
		return apierr.ErrNoLeader
	}
	if err := validateRequest(req, &s.config.Flags); err != nil {
		return apierr.Message(err)
	}
	return ""
}

// supportedForLearner reports whether a learner serves req (etcd: isRPCSupportedForLearner). Of the streaming RPCs it
// serves only Snapshot, so that a backup need not put load on a voter.
func supportedForLearner(req *api.Request) bool {
	switch body := req.Body.(type) {
	case *api.Get:
		return !req.Login && body.Serializable
	case *api.EndpointStatus, *api.SnapshotSave:
		return !req.Login
	}
	return false
}

// validateRequest makes the checks that do not depend on the member's state.
func validateRequest(req *api.Request, flags *config.Flags) error {
	switch body := req.Body.(type) {
	case *api.Put:
		if size, limit := body.Size(), flags.MaxMessage(); size > limit {
			return fmt.Errorf(
				"%sgrpc: received message larger than max (%d vs. %d)", apierr.ResourceExhaustedPrefix, size, limit,
			)
		}
	case *api.LeaseGrant:
		if body.TTL > lease.MaxLeaseTTL {
			return lease.ErrTTLTooLarge
		}
	}
	return req.KVOp().Validate(flags.MaxTxnOps)
}

// isLocal reports whether the member can serve req without Raft and without the leader.
func (s *Server) isLocal(req *api.Request) bool {
	_, isMemberList := req.Body.(*api.MemberList)
	return req.Mode() == api.Local || isMemberList && !s.ruleOn(config.RuleMemberListLinearizable)
}

// serveLocal serves a request for which isLocal is true.
func (s *Server) serveLocal(req *api.Request, e *event.Event) {
	if _, ok := s.state.authorizeOrReject(req, e); !ok {
		return
	}
	switch body := req.Body.(type) {
	case *api.Get, *api.MemberList:
		s.respond(req, s.state.read(req, 0), e)
	case *api.LeaseList:
		s.respond(req, s.leases.list(), e)
	case *api.EndpointStatus:
		s.respond(req, s.maintenance.status(), e)
	case *api.EndpointHashKV:
		s.respond(req, s.maintenance.hashKV(body), e)
	case *api.MoveLeader:
		s.maintenance.moveLeader(req, body.To, e)
	case *api.SnapshotSave:
		s.maintenance.sendBackup(req, e)
	case *api.Defrag:
		s.defrag.start(req, e)
	}
}

// submit checks a request that needs the leader, and then proposes or forwards the request. Errors that the member can
// detect by itself are returned at once, even if there is no leader. submit implements proposalHandler.
func (s *Server) submit(p proposal, e *event.Event) {
	req := p.Request
	if req.IsProposal() && !s.state.quotaAvailable(wire.RequestCost(req)) && s.ruleOn(config.RuleQuotaAlarm) {
		// Raising the NOSPACE alarm is a proposal too, so it needs a leader.
		if s.proposer.waitForLeader(p, e) {
			return
		}
		if s.proposer.rejectNoSpace(p) {
			e.Err = apierr.Message(apierr.ErrNoSpace)
			return
		}
	}
	user, ok := s.state.authorizeOrReject(req, e)
	switch {
	case !ok:
	case req.Mode() == api.ConfChange:
		s.members.submit(p, e)
	case req.Mode() == api.LeaderOnly:
		if !s.proposer.waitForLeader(p, e) {
			s.leases.route(req, e)
		}
	default:
		var err error
		if p.data, err = s.encode(req, p.id, user); err != nil {
			s.reject(req, apierr.Message(err), e)
			return
		}
		s.proposer.proposeOrWait(p, e)
	}
}

// encode returns the entry data for req, an InternalRaftRequest as in etcd, or an error if it must not be proposed.
func (s *Server) encode(req *api.Request, id uint64, user auth.Info) (data []byte, err error) {
	var r *pb.InternalRaftRequest
	if body, ok := req.Body.(*api.Auth); ok {
		r, err = s.auth.internalRequest(body, id)
	} else {
		r = wire.InternalRequest(req, id, s.state.kv.Revision())
	}
	if err == nil && !s.ruleOn(config.RuleAuthAtApply) {
		err = s.state.checkPermission(r, user)
	}
	if err != nil {
		return nil, err
	}
	return s.proposer.marshal(r, id, user)
}

// pendingRequests returns the number of client requests that are waiting for Raft or for the member to become ready.
func (s *Server) pendingRequests() int {
	return s.proposer.len() + len(s.reads.pending) + len(s.readiness.held)
}

// Cancel drops a request whose client has stopped waiting, or ends a watch. A proposal may still take effect.
func (s *Server) Cancel(op api.OpID) {
	before := s.pendingRequests()
	s.proposer.cancel(op)
	s.reads.cancel(op)
	s.readiness.cancel(op)
	s.leases.cancel(op)
	s.defrag.cancel(op)
	s.maintenance.cancel(op)
	if s.watches.cancel(op) || s.pendingRequests() != before {
		s.dirty = true
	}
}

// resetConnections fails all open requests of a process that is ending.
func (s *Server) resetConnections(cause uint64) {
	s.proposer.resetConnections(cause)
	s.reads.resetConnections(cause)
	s.defrag.resetConnections(cause)
	s.maintenance.resetConnections(cause)
	s.readiness.resetConnections(cause)
	s.watches.resetConnections(cause)
}
