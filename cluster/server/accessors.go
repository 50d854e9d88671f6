package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// ID returns the member ID.
func (s *Server) ID() raft.ID { return s.id }

// ClusterID returns the ID of the cluster that the member belongs to.
func (s *Server) ClusterID() uint64 { return s.dir.clusterID() }

// Up reports whether the process is running. A paused process counts as running.
func (s *Server) Up() bool { return s.up }

// DownReason returns why the member is down, or "" if it is up.
func (s *Server) DownReason() string { return s.downReason }

// Incarnation returns the incarnation, which is 1 after the first start and is incremented on each restart.
func (s *Server) Incarnation() uint32 { return s.incarnation }

// StartedAt returns the time at which the current process started.
func (s *Server) StartedAt() clock.Time { return s.startedAt }

// Process returns the state of the process as an external client would find it.
func (s *Server) Process() state.Process {
	p := state.Process{Up: s.up, Paused: s.paused, Serving: s.Serving(), Incarnation: s.incarnation}
	if s.up {
		p.Header, p.Revision = s.Header(), s.state.kv.Revision()
	}
	return p
}

// Header returns the response header that the member would send now. Its term is 0 if the member is down.
func (s *Server) Header() api.ResponseHeader {
	h := api.ResponseHeader{ClusterID: s.ClusterID()}
	if s.raft.node != nil {
		h.Term = s.raft.status().Term
	}
	return h
}

// Serving reports whether the member is ready to serve clients (etcd: ReadyNotify).
func (s *Server) Serving() bool { return s.up && s.readiness.serving }

// AcceptsClients reports whether clients should use the member as an endpoint: it is up, has passed the initial
// corruption check and is a voter.
func (s *Server) AcceptsClients() bool {
	self := s.Member(s.id)
	return s.up && !s.checker.initial && self != nil && !self.IsLearner
}

// UsesLeaseReads reports whether the member, as leader, serves ReadIndex requests without contacting a quorum.
func (s *Server) UsesLeaseReads() bool { return s.leaseReads }

// RepairedWAL reports whether the running process truncated a torn write from its WAL at startup.
func (s *Server) RepairedWAL() bool { return s.up && s.storage.repaired }

// Member returns this server's record of a member. It returns nil if id is unknown or the server is down.
func (s *Server) Member(id raft.ID) *mvcc.Member { return s.state.cluster.Member(uint64(id)) }

// IsIDRemoved reports whether this server knows that a member has been removed.
func (s *Server) IsIDRemoved(id raft.ID) bool { return s.state.cluster.IsIDRemoved(id) }

// HasPublished reports whether this server knows the client URLs of a member. A member publishes its URLs once it knows
// a leader. Unlike in etcd, initial members need no log entry to do so: they count as published after the first
// election.
func (s *Server) HasPublished(id raft.ID) bool {
	m, bootstrapTerm := s.Member(id), raft.Term(0)
	if s.dir.bootstrapsLog() {
		bootstrapTerm = 1
	}
	return m != nil && len(m.ClientURLs) > 0 && s.raft.status().Term > bootstrapTerm
}

// Raft returns the member's Raft state, or the last known state if the member is down.
func (s *Server) Raft() raft.View {
	if s.up {
		return s.raft.node.View()
	}
	return s.lastRaft
}

// Role returns the member's Raft role, or the reason why it has none.
func (s *Server) Role() event.MemberRole {
	switch {
	case !s.up && s.downReason == state.DownNotStarted:
		return event.RoleNone
	case !s.up:
		return event.RoleDown
	case s.paused:
		return event.RolePaused
	case s.raft.node.IsLearner():
		return event.RoleLearner
	}
	return event.RoleFollower + event.MemberRole(s.raft.node.Role())
}

// Store returns the MVCC store for inspection, or nil if the member is down.
func (s *Server) Store() *mvcc.Store { return s.state.kv }
