package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// upkeep is what a member keeps and does beside Raft and single requests: leases, alarms, the work on its file.
type upkeep struct {
	lessor    *lease.Lessor
	leaseAt   clock.Time // when leases are looked at next; 0: nothing is planned
	revokes   []lease.ID // found expired, to be proposed
	revoking  []lease.ID // proposed
	questions []question // about leases, which wait
	asking    uint64     // the ReadIndex that asks whether the member still leads; 0: none
	sure      bool       // it is answered: the member leads

	alarms []api.Alarm // in order of kind, then member

	auth      *auth.Store
	earlier   []*api.Request // that came before the member served clients, or before their tokens
	commitNow bool           // users or roles have changed: the batch ends at once

	compacting bool       // the next batch is scheduled
	physical   []uint64   // requests that wait for the end of a compaction
	defrag     *defragRun // nil: none is running

	auto             compactor
	checks           [comparisons]*hashCheck // those that are under way
	checkAt, judgeAt clock.Time              // when the next ones begin; 0: never

	ticked clock.Time // when the member's clock ticked last
}

// openUpkeep reads leases, alarms, users and roles from the database, and attaches the keys to their leases.
func (m *Server) openUpkeep() error {
	m.lessor = lease.New(lease.Config{
		MinTTL: lease.MinTTL(m.config.Timing.ElectionMin, lease.Time(m.config.Timing.Tick), lease.Time(clock.Second)),
		Member: uint64(m.id), Checkpoints: m.config.Flags.LeaseCheckpoint, Rules: m.config.RuleSet().Lease,
	})
	m.alarms, m.revokes, m.revoking, m.leaseAt, m.physical = nil, nil, nil, 0, nil
	m.checks = [comparisons]*hashCheck{}
	if err := m.openAuth(); err != nil {
		return err
	}
	if m.store.ConsistentIndex() == 0 {
		return nil // nothing was ever saved
	}
	err := m.store.Rows(mvcc.BucketLease, func(k, v []byte) error {
		return m.lessor.Restore(lease.Row{Key: k, Value: v})
	})
	if err != nil {
		return err
	}
	if err := m.store.Rows(mvcc.BucketAlarm, m.restoreAlarm); err != nil {
		return err
	}
	return m.store.Leased(func(key []byte, id int64) error {
		m.lessor.Assign(string(key), lease.ID(id))
		return nil
	})
}

// beginUpkeep continues an unfinished compaction, and begins the periodic work that the flags ask for.
func (m *Server) beginUpkeep(by uint64) {
	m.ticked = m.host.Now()
	m.wantCompact(by)
	m.planChecks(by)
	m.planCompactor(true, by)
}

// startsAt is the index up to which a starting member takes entries as applied: all that its file has.
func (m *Server) startsAt(found *wal.Recovered) raft.Index {
	saved := raft.Index(m.store.ConsistentIndex())
	switch {
	case !m.config.On(config.RuleConsistentIndex):
		return min(saved, found.Snapshot.Index)
	case !m.config.On(config.RuleReplayLog):
		return max(saved, found.HardState.Commit)
	}
	return saved
}

func (u *upkeep) clone() upkeep {
	n := *u
	if u.lessor != nil {
		n.lessor, n.auth = u.lessor.Clone(), u.auth.Clone()
	}
	n.revokes, n.revoking = slices.Clone(u.revokes), slices.Clone(u.revoking)
	n.alarms, n.questions, n.physical = slices.Clone(u.alarms), slices.Clone(u.questions), slices.Clone(u.physical)
	if u.defrag != nil {
		run := *u.defrag
		n.defrag = &run
	}
	return n
}

// localNow is what the member's clock shows, as leases count it.
func (m *Server) localNow() lease.Time { return lease.Time(m.clock.At(m.host.Now())) }

// upkeepView returns the upkeep as an immutable value.
func (m *Server) upkeepView() state.MaintenanceView {
	v := state.MaintenanceView{Clock: m.clock, Alarms: slices.Clone(m.alarms), Quota: m.config.Flags.Quota()}
	if m.up {
		v.Leases, v.Auth = m.lessor.View(), m.auth.View()
		v.Expiring = slices.Concat(m.revoking, m.revokes)
	}
	if m.defrag != nil {
		v.Defrag = state.DefragView{Rows: m.defrag.done, Total: m.defrag.total}
	}
	return v
}

// doUpkeep does the work that belongs neither to Raft nor to a client's request.
func (m *Server) doUpkeep(w *event.Task, e *event.Event) bool {
	switch w.Kind {
	case event.LeaseCheck:
		return m.leaseCheck(e)
	case event.LeaseExpire:
		return m.leaseExpire(e)
	case event.CompactBatch:
		return m.compactBatch(e)
	case event.DefragStep:
		return m.defragStep(e)
	case event.AutoCompact:
		return m.autoCompact(e)
	case event.CorruptCheck:
		return m.corruptCheck(w, e)
	case event.InitialCheck:
		return m.initialCheckDone(e)
	case event.PeerRequest:
		return m.peerRequest(w, e)
	case event.PeerResponse:
		return m.peerResponse(w, e)
	}
	return false
}
