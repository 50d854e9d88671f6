package server

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// shutdown is the progress of a graceful shutdown (etcd: Etcd.Close). The member first refuses new requests and
// finishes the pending ones. If it is the leader, it then transfers its leadership. Each phase is limited by the
// request timeout.
type shutdown struct {
	deadline   clock.Time // end of the current phase; 0 unless the member is shutting down
	transferee raft.ID    // set in the second phase
}

// Stopping reports whether the member is up but shutting down, in which case it refuses new client requests.
func (s *Server) Stopping() bool { return s.shutdown.deadline != 0 }

// Stop begins a graceful shutdown, as SIGTERM does. An idle follower exits immediately. Stop has no effect on a member
// that is down.
func (s *Server) Stop(e *event.Event) {
	if !s.up {
		return
	}
	s.dirty = true
	s.shutdown.deadline = s.now() + s.config.Timing.Request
	if s.raft.isLeader() { // the transfer needs an event of its own, because e may belong to several members
		s.after(0, event.Task{Kind: event.Shutdown, Cause: e.ID})
		return
	}
	s.continueShutdown(e.ID, e)
}

// continueShutdown starts the next phase if the current one is over, and reports whether it did.
func (s *Server) continueShutdown(cause uint64, e *event.Event) bool {
	t, d := &s.config.Timing, &s.shutdown
	inTime, again := s.now() < d.deadline, event.Task{Kind: event.Shutdown, Cause: cause}
	switch {
	case d.transferee == raft.None && inTime && s.pendingRequests() > 0:
		s.after(max(t.LinkMax, clock.Millisecond), again)
		return false
	case d.transferee == raft.None && s.transferOnShutdown(e):
		s.after(t.Ticks(t.Heartbeat), again)
		return true
	case d.transferee != raft.None && inTime && s.raft.leader() != d.transferee:
		s.after(t.Ticks(t.Heartbeat), again) // like etcd, look once per heartbeat interval
		return false
	}
	s.exit(e)
	return true
}

// transferOnShutdown makes a leader transfer its leadership to the voter that has been connected the longest, and
// reports whether it began to (etcd: TryTransferLeadershipOnShutdown).
func (s *Server) transferOnShutdown(e *event.Event) bool {
	if !s.raft.isLeader() {
		return false
	}
	longest, oldest := raft.None, clock.Time(0)
	for _, m := range s.state.cluster.VotingMembers() {
		id := raft.ID(m.ID)
		if since, ok := s.host.ActiveSince(id); ok && id != s.id && (longest == raft.None || since < oldest) {
			longest, oldest = id, since
		}
	}
	if longest == raft.None {
		return false
	}
	s.shutdown = shutdown{deadline: s.now() + s.config.Timing.Request, transferee: longest}
	s.maintenance.transferLeadership(longest, e)
	return true
}

// exit commits the backend and ends the process.
func (s *Server) exit(e *event.Event) {
	if !s.lock.defragmenting {
		if err := s.state.kv.Commit(); err != nil {
			s.fatal(backendError(err), e)
			return
		}
	}
	e.Note = event.Note{Code: event.ExitedCleanly, Member: s.id}
	s.kill(state.DownStopped, e.ID)
	s.dir.disk.Crash()
}
