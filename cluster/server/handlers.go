package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// This file implements the handler interfaces through which components notify each other. The order of the calls in
// each method determines the order of events, and so is part of the recorded histories.

// updateLeadership notifies the other components that the leader has changed. It implements raftReadyHandler.
func (s *Server) updateLeadership(previous raft.ID, e *event.Event) {
	if previous == s.id {
		s.leases.demote(e)
	}
	s.reads.leaderChanged(e)
	s.maintenance.leaderChanged(e)
}

// entriesCommitted implements raftReadyHandler.
func (s *Server) entriesCommitted(entries []raft.Entry, readySeq uint64, e *event.Event) {
	s.applyLoop.enqueue(entries, readySeq, e)
	s.proposer.respondBeforeApply(entries, e)
	s.applyLoop.schedule()
}

// readIndexConfirmed passes the result of a ReadIndex request to every component that makes such requests; each
// recognizes its own by the request ID. It implements raftReadyHandler.
func (s *Server) readIndexConfirmed(rs raft.ReadState, e *event.Event) {
	s.reads.confirm(rs, e)
	s.expirer.confirm(rs, e)
	s.readiness.confirm(rs)
	s.checker.confirm(rs)
	s.checker.advance(periodicCheck, e)
	s.reads.serveConfirmed(e)
}

// readyProcessed implements raftReadyHandler.
func (s *Server) readyProcessed(e *event.Event) {
	s.readiness.advance(e)
	s.proposer.retryAwaitingLeader(e)
}

// entriesPersisted implements raftReadyHandler.
func (s *Server) entriesPersisted() { s.applyLoop.schedule() }

// snapshotPersisted implements raftReadyHandler.
func (s *Server) snapshotPersisted(e *event.Event) { s.snapshots.scheduleInstall(e.ID) }

// applyEntry implements applyHandler.
func (s *Server) applyEntry(entry raft.Entry, e *event.Event) (requestID uint64, resp *api.Response) {
	switch {
	case isConfChange(entry):
		return s.members.applyConfChange(&entry, e)
	case len(entry.Data) == 0: // the no-op entry of a new leader
		s.leases.promote(e)
		return 0, nil
	}
	return s.applier.applyEntryNormal(entry.Data, e)
}

// entryApplied implements applyHandler.
func (s *Server) entryApplied(e *event.Event) {
	s.snapshots.snapshotToMemory()
	s.raft.processReady(e)
	s.snapshots.scheduleSave(e)
	s.reads.serveConfirmed(e)
	s.readiness.release(e)
	s.leases.serveCaughtUp(e)
	s.checker.advance(periodicCheck, e)
	s.watches.flush(e)
	s.batch.schedule(e)
}

// stateReplaced implements snapshotHandler.
func (s *Server) stateReplaced(index raft.Index, e *event.Event) {
	s.expirer.reset()
	s.checker.reset()
	s.compactor.reset(e.ID)
	s.applyLoop.discardThrough(index)
	s.batch.reset()
}

// snapshotApplied implements snapshotHandler.
func (s *Server) snapshotApplied(removedBefore []uint64, e *event.Event) {
	s.members.handleRemovals(removedBefore, e)
	s.reads.serveConfirmed(e)
	s.readiness.release(e)
	s.watches.flush(e)
	s.applyLoop.schedule()
}

// defragFinished implements defragHandler.
func (s *Server) defragFinished(blocked []*api.Request, e *event.Event) {
	for _, req := range blocked {
		s.serve(req, e)
	}
	s.reads.serveConfirmed(e)
	s.backendUnlocked(e)
	s.batch.schedule(e)
}

// backendUnlocked resumes the work that waits for the backendLock.
func (s *Server) backendUnlocked(e *event.Event) {
	s.snapshots.scheduleInstall(e.ID)
	s.applyLoop.schedule()
}

// revokeLocally implements localRevoker.
func (s *Server) revokeLocally(ids []lease.ID, e *event.Event) {
	applied := &event.Applied{N: len(ids)}
	e.Payload = applied
	for _, id := range ids {
		s.leases.applyRevoke(id, e)
	}
	s.state.describe(applied)
	s.watches.flush(e)
	s.batch.schedule(e)
}

// reauthenticate implements proposalHandler.
func (s *Server) reauthenticate(req *api.Request, e *event.Event) { s.auth.authenticate(req, e) }
