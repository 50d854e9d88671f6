package server

import (
	"errors"
	"fmt"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// maxSizePerMsg is etcd's limit, in bytes, on the entries in one MsgApp.
const maxSizePerMsg = 1 << 20

// Start starts the member, creating or restoring its data directory if it has none. If the member does not come up,
// DownReason returns the reason.
func (s *Server) Start(cause uint64) {
	s.dir.tornWrite, s.dirty = false, true
	if s.dir.backend == nil {
		if s.NeedsRestore() {
			s.startRestore(cause)
			return
		}
		if err := s.dir.create(); err != nil {
			s.FailStart(err.Error())
			return
		}
	}
	s.boot(cause)
}

// FailStart leaves the member down with the given reason.
func (s *Server) FailStart(reason string) {
	s.up, s.dir.tornWrite, s.downReason, s.dirty = false, false, reason, true
	s.resetProcess()
}

// AbortStart records a process that exits before it opens its data directory. Like FailStart, it leaves the member down
// with the given reason, but it also increments the incarnation.
func (s *Server) AbortStart(reason string) {
	s.incarnation++
	s.FailStart(reason)
}

// SetForceNewCluster sets --force-new-cluster for the next start, which then forms a single-member cluster from the
// existing data.
func (s *Server) SetForceNewCluster(force bool) { s.forceNewCluster = force }

// boot starts a new process on the data directory.
func (s *Server) boot(cause uint64) {
	s.incarnation++
	s.up, s.paused, s.downReason = true, false, ""
	s.resetProcess()
	s.startedAt = s.now()
	restarted := s.dir.used && s.dir.hasWAL()
	err := s.recoverFromDisk(restarted)
	switch {
	case err != nil:
	case restarted && s.config.Flags.InitialCorruptCheck:
		err = s.checker.startInitialCheck(cause)
	default:
		s.startTimers(cause)
	}
	if err != nil {
		s.FailStart(err.Error())
	}
}

// recoverFromDisk rebuilds the process from disk in etcd's order: the WAL, then the backend, then Raft.
func (s *Server) recoverFromDisk(restarted bool) error {
	if !s.dir.hasWAL() {
		if s.NeedsRestore() {
			return incompleteRestoreError(s.id, errors.New("there is no WAL"))
		}
		if err := s.dir.recreate(); err != nil {
			return err
		}
	}
	log, err := s.storage.open()
	if err != nil {
		return err
	}
	if err := s.state.open(log.Snapshot.Index); err != nil {
		return backendError(err)
	}
	if s.IsIDRemoved(s.id) {
		return apierr.ErrMemberRemoved
	}
	if log.Snapshot.Index == 0 {
		log.Snapshot.Conf = s.dir.initialConfState()
	}
	force := s.forceNewCluster && restarted
	s.forceNewCluster = false
	if force {
		if err := forceNewCluster(s.id, s.storage.wal, &log, raft.Index(s.state.kv.ConsistentIndex())); err != nil {
			return err
		}
	}
	s.state.applied = max(s.appliedIndexAtStart(&log), log.Snapshot.Index)
	s.snapshots.memoryIndex, s.readiness.restarted = log.Snapshot.Index, restarted
	if s.raft.node, err = s.newRaftNode(&log); err != nil {
		return err
	}
	s.dir.used, s.leaseReads = true, s.config.Flags.ReadOnly() == raft.ReadOnlyLeaseBased
	s.dir.stopped = nil
	if restarted {
		s.recovery = s.describeRecovery(&log)
	}
	return nil
}

// appliedIndexAtStart returns the index after which a restarting member applies its log again. With all safety rules
// enabled, this is the backend's consistent index.
func (s *Server) appliedIndexAtStart(log *wal.Recovered) raft.Index {
	consistent := raft.Index(s.state.kv.ConsistentIndex())
	switch {
	case !s.ruleOn(config.RuleConsistentIndex):
		return min(consistent, log.Snapshot.Index)
	case !s.ruleOn(config.RuleReplayLog):
		return max(consistent, log.HardState.Commit)
	}
	return consistent
}

// newRaftNode starts Raft from the recovered log and the configuration in the backend.
func (s *Server) newRaftNode(log *wal.Recovered) (*raft.Node, error) {
	conf, err := membership.LoadConfState(s.state.kv)
	if err == nil {
		err = membership.ValidateConfState(conf)
	}
	if err != nil {
		return nil, backendError(err)
	}
	persisted := raft.Persisted{
		HardState: log.HardState, Snapshot: log.Snapshot, Entries: log.Entries, Applied: s.state.applied, Conf: conf,
	}
	// With safety rules disabled, raft.New tolerates an inconsistent log. If the member has never run, such a log can only
	// come from an interrupted restore, which must be reported as an error.
	if s.NeedsRestore() {
		err = persisted.Validate()
	}
	var node *raft.Node
	if err == nil {
		node, err = raft.New(s.raftConfig(), persisted)
	}
	if err == nil {
		return node, nil
	}
	err = fmt.Errorf("raft: %s: %w", s.storage.tail(), err)
	if s.NeedsRestore() {
		err = incompleteRestoreError(s.id, err)
	}
	return nil, err
}

func (v *env) raftConfig() raft.Config {
	cfg := v.config
	t, seed := cfg.Timing, cfg.Seed^v.salt
	return raft.Config{
		ID: v.id, ElectionTick: t.ElectionMin, HeartbeatTick: t.Heartbeat,
		Timeout: func(id raft.ID, term raft.Term) int {
			random := clock.Rand(seed, clock.ForElection, uint64(id), uint64(term), 0)
			return int(clock.InRange(random, int64(t.ElectionMin), int64(t.ElectionMax)))
		},
		PreVote: true, CheckQuorum: true, ReadOnly: cfg.Flags.ReadOnly(), MaxSizePerMsg: maxSizePerMsg,
		MaxInflightBytes: maxInflightBytes, Rules: cfg.RuleSet().Raft,
	}
}

// finishInitialCheck ends the initial corruption check. The member either joins the cluster or stops.
func (s *Server) finishInitialCheck(e *event.Event) bool {
	if !s.checker.initial {
		return false // the timeout of a check that has already finished
	}
	if err := s.checker.finishInitialCheck(e); err != nil {
		e.Err = err.Error()
		s.kill(e.Err, e.ID)
		return true
	}
	s.startTimers(e.ID)
	s.rescheduleDeferred()
	return true
}

// startTimers starts Raft's ticks and all background work.
func (s *Server) startTimers(cause uint64) {
	s.raft.start()
	s.storage.schedulePurge(0)
	s.compactor.schedule(cause)
	s.checker.start(cause)
	s.autoCompact.start(cause)
}
