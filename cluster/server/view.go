package server

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// maxViewRecords is the number of most recent WAL records in a view.
const maxViewRecords = 48

// View returns an immutable copy of the member's state. It returns the same pointer until the state changes.
func (s *Server) View() *state.MemberView {
	if s.view != nil && !s.dirty {
		return s.view
	}
	v := &state.MemberView{
		ID: s.id, ClusterID: s.ClusterID(), Up: s.up, Paused: s.paused, DownReason: s.downReason,
		Incarnation: s.incarnation, Raft: s.Raft(), Disk: s.dir.view(),
	}
	v.Clock, v.Quota = s.clock, s.config.Flags.Quota()
	if len(v.Disk.Files) > 0 { // lastRaft outlives a wipe of the disk, but its entries do not
		v.Disk.Durable = v.Raft.DurableIndex
	}
	if len(v.Disk.Files) > 0 && s.dir.backend != nil {
		v.DB = s.dir.backend.Info()
	}
	if s.up {
		s.describeProcess(v)
	} else if stopped := s.dir.stopped; stopped != nil {
		v.Stopped, v.Disk.Records = &stopped.LastState, stopped.records
	}
	s.view, s.dirty = v, false
	return v
}

// describeProcess fills in the parts of v that exist only while the member is up.
func (s *Server) describeProcess(v *state.MemberView) {
	for _, in := range s.transport.inbox {
		v.Inbox = append(v.Inbox, in.msg)
	}
	v.Disk.Tail, v.Disk.Records = s.storage.tail(), s.storage.wal.Records(maxViewRecords)
	v.Disk.Saving, v.Disk.Syncing = s.raft.ready.seq != 0, s.raft.syncing
	v.Disk.BusyUntil, v.Disk.FsyncLatency = s.raft.syncDoneAt, s.dir.fsyncTime(v.Disk.Tail)
	v.PendingApplies, v.BackendBusy, v.PendingRequests = len(s.applyLoop.committed), s.lock.committing, s.pendingRequests()
	v.InitialCheck, v.Serving, v.Stopping = s.checker.initial, s.readiness.serving, s.Stopping()
	v.Receiving, v.Installing = slices.Clone(s.snapshots.receiving), s.snapshots.installing
	v.PendingSnapshot, v.SnapshotIndex = s.snapshots.saving.Index, s.storage.snapshotIndex
	v.Reads, v.LastRead, v.Recovery = s.reads.view(), s.state.lastRead, s.recovery

	v.Cancelled = s.state.watchers.Cancelled()
	v.Store, v.Watchers = s.state.kv.View(), s.state.watchers.View()
	v.Members, v.Removed = s.state.cluster.Members, s.state.cluster.Removed
	v.Leases, v.Expiring = s.state.lessor.View(), s.expirer.expiring()
	v.Auth, v.Alarms = s.state.auth.View(), slices.Clone(s.state.alarms)
	if run := s.defrag.run; run != nil {
		v.Defrag = state.DefragView{Rows: run.copied, Total: run.total}
	}
}

// stoppedProcess is the last known state of a process that has ended, kept for display. It is immutable.
type stoppedProcess struct {
	state.LastState
	records []wal.RecordInfo
}

// describeStop describes the process just before it ends.
func (s *Server) describeStop() *stoppedProcess {
	p := &stoppedProcess{records: s.storage.wal.Records(maxViewRecords)}
	p.Watchers = s.state.watchers.View()
	if kv := s.state.kv; kv != nil && kv.Err() == nil {
		p.Store = kv.View()
	}
	return p
}

// describeRecovery describes what a restarting member has read from its disk.
func (s *Server) describeRecovery(log *wal.Recovered) *state.Recovery {
	return &state.Recovery{
		At: s.now(), Records: log.Records, Repaired: log.Repaired, HardState: log.HardState,
		Snapshot: log.Snapshot.Index, Last: log.Snapshot.Index + raft.Index(len(log.Entries)),
		DB: s.dir.backend.Info(), Applied: s.state.applied,
	}
}
