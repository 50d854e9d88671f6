package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// SetRules replaces the member's configuration with one in which different safety rules are enabled.
func (s *Server) SetRules(cfg *config.Config) {
	s.config = cfg
	if !s.up {
		return
	}
	rules := cfg.RuleSet()
	s.raft.node.SetRules(rules.Raft)
	s.storage.wal.SetRules(rules.Wal)
	s.dir.mount()
	s.state.kv.SetRules(rules.Mvcc)
	s.state.lessor.SetRules(rules.Lease)
	s.state.auth.SetRules(rules.Auth)
	s.state.watchers.SetRules(rules.Watch)
	s.dirty = true
}

// SetFlags replaces the member's configuration with one that has different etcd flags, and reschedules periodic tasks.
func (s *Server) SetFlags(cfg *config.Config, cause uint64) {
	retimed := cfg.Timing != s.config.Timing
	s.config, s.dirty = cfg, true
	if !s.up {
		return
	}
	if retimed {
		s.adoptTiming()
	}
	s.state.lessor.SetCheckpoints(cfg.Flags.LeaseCheckpoint, s.leaseNow())
	s.expirer.schedule(cause)
	if !s.checker.initial {
		s.checker.start(cause)
		s.autoCompact.start(cause)
	}
}

// adoptTiming makes a running member follow a new election timeout or heartbeat interval.
func (s *Server) adoptTiming() {
	s.raft.node.SetTiming(s.raftConfig())
	s.state.lessor.SetMinTTL(minLeaseTTL(&s.config.Timing))
	if !s.paused && !s.checker.initial {
		s.raft.scheduleTick()
	}
}

// minLeaseTTL returns the shortest TTL that a member grants, in seconds.
func minLeaseTTL(t *config.Timing) int64 {
	return lease.MinTTL(t.ElectionMin, lease.Time(t.Tick), lease.Time(clock.Second))
}

// SetClockRate sets the speed of the member's clock, in thousandths of simulation time. A rate of 0 stops the clock.
func (s *Server) SetClockRate(rate int64, cause uint64) {
	s.clock.SetRate(s.now(), rate)
	s.dirty = true
	if !s.up {
		return
	}
	s.expirer.reschedule(cause)
	if !s.paused && !s.checker.initial {
		s.raft.scheduleTick()
	}
}

// SetElectionTimer sets the number of ticks left until the election timeout. The member must be up.
func (s *Server) SetElectionTimer(ticks int) {
	s.raft.node.SetTimer(ticks)
	s.dirty = true
}

// Campaign makes the member start an election immediately. The member must be up.
func (s *Server) Campaign(e *event.Event) {
	s.dirty = true
	s.raft.node.Campaign()
	s.raft.processReady(e)
}

// MoveLeader starts a leadership transfer from this member to another (Raft thesis §3.10). An error is recorded in e.
// The member must be up.
func (s *Server) MoveLeader(to raft.ID, e *event.Event) {
	s.dirty = true
	s.maintenance.transferLeadership(to, e)
}

// Backup commits the backend and returns a copy of the database. The member must be up.
func (s *Server) Backup() (*api.Backup, error) { return s.maintenance.backup() }

// FlushWatches sends the watch responses that were held back for slow clients that are now reading again.
func (s *Server) FlushWatches(e *event.Event) {
	if s.up && !s.paused {
		s.watches.flush(e)
		s.dirty = true
	}
}

// NotifyRemoved tells a peer that it has been removed from the cluster, which makes it stop. etcd does so by responding
// with 410 Gone.
func (s *Server) NotifyRemoved(id raft.ID, cause uint64) { s.members.notifyRemoved(id, cause) }

// Reseed makes the member draw different election timeouts and torn writes from now on, including the timeout that is
// running.
func (s *Server) Reseed(salt uint64) {
	if s.salt = salt; s.up {
		s.raft.node.SetTiming(s.raftConfig())
		s.dirty = true
	}
}
