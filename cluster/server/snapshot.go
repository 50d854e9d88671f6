package server

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

// snapshotter creates snapshots of the state machine, sends them to followers, and installs those from the leader.
type snapshotter struct {
	*env
	raft    *raftNode
	storage *storage
	dir     *DataDir
	state   *stateMachine
	lock    *backendLock
	handler snapshotHandler

	memoryIndex raft.Index           // index of the latest snapshot given to Raft
	saving      raft.SnapshotMeta    // the snapshot being written to disk; Index is 0 if there is none
	receiving   []*transport.Message // snapshot messages whose database is being written to disk
	installing  bool                 // whether a SnapshotInstall task is pending
}

// snapshotHandler is notified during the installation of a snapshot from the leader.
type snapshotHandler interface {
	// stateReplaced is called when the state machine has been replaced, so that components can discard their references to
	// the old state.
	stateReplaced(index raft.Index, e *event.Event)
	// snapshotApplied is called when the Ready loop is running again. removedBefore lists the members that were known
	// to be removed before the snapshot.
	snapshotApplied(removedBefore []uint64, e *event.Event)
}

// memorySnapshotCount is the number of entries between etcd's in-memory snapshots. These are cheap, because the
// database is copied only when a snapshot is sent.
const memorySnapshotCount = 100

func (s *snapshotter) inject(
	v *env, r *raftNode, st *storage, dir *DataDir, sm *stateMachine, lock *backendLock, h snapshotHandler,
) {
	s.env, s.raft, s.storage, s.dir, s.state, s.lock, s.handler = v, r, st, dir, sm, lock, h
}

func (s *snapshotter) unshare() { s.receiving = slices.Clone(s.receiving) }

// currentMeta returns the metadata for a snapshot at the applied index. It looks up the configuration at that index,
// because Raft may already use a later one if raft.Rules.ConfigOnAppend is set.
func (s *snapshotter) currentMeta() raft.SnapshotMeta {
	status, applied := s.raft.status(), s.state.applied
	return raft.SnapshotMeta{Index: applied, Term: raft.Term(s.state.kv.ConsistentTerm()), Conf: status.ConfAt(applied)}
}

// snapshotToMemory gives Raft a new snapshot if enough entries have been applied, and compacts the Raft log.
//
// The most recent entries are kept so that a slightly lagging follower can catch up without a snapshot. Nothing is
// compacted while a snapshot is being sent, or the follower would need another one immediately afterwards.
func (s *snapshotter) snapshotToMemory() {
	applied, full := s.state.applied, s.storage.full()
	if int(applied-s.memoryIndex) <= min(memorySnapshotCount, s.config.Flags.EntriesPerSnapshot()) && !full {
		return
	}
	s.raft.node.OfferSnapshot(s.currentMeta())
	s.memoryIndex = applied
	sending := func(p raft.Progress) bool {
		return p.State == raft.StateSnapshot && s.ruleOn(config.RuleRetainLogForSnapshot)
	}
	keep := raft.Index(s.config.Flags.CatchUpEntries())
	if !s.ruleOn(config.RuleSnapshotCatchUpEntries) {
		keep = 0
	}
	log, limit := s.raft.status(), maxCatchUpBytes
	if slices.ContainsFunc(log.Progress, sending) {
		keep, limit = applied, maxRetainedBytes
	}
	if full {
		keep = min(keep, entriesWithin(&log, applied, limit))
	}
	if applied > keep {
		s.raft.node.Compact(applied - keep)
	}
}

// scheduleSave schedules a snapshot to disk if more than --snapshot-count entries were applied since the last one, or
// if the WAL has grown too large.
func (s *snapshotter) scheduleSave(e *event.Event) {
	entries := int(s.state.applied - s.storage.snapshotIndex)
	if s.saving.Index > 0 || entries <= s.config.Flags.EntriesPerSnapshot() && (entries <= 0 || !s.storage.full()) {
		return
	}
	s.saving.Index = s.state.applied
	s.after(0, event.Task{Kind: event.SnapshotSave, Cause: e.ID})
}

// save writes the snapshot file. It commits the backend first, so that the database is never older than the snapshot.
func (s *snapshotter) save(e *event.Event) (bool, error) {
	if s.lock.held() || s.installing {
		s.after(s.config.Timing.Fsync, event.Task{Kind: event.SnapshotSave, Cause: e.Causes[0]})
		return false, nil
	}
	if s.state.kv.Commit() != nil {
		return true, nil // the store keeps the error, and the process ends after this event
	}
	s.saving = s.currentMeta()
	e.Payload = &event.Snapshot{Term: s.saving.Term, Index: s.saving.Index}
	if err := s.storage.writeSnapshotFile(&raft.Snapshot{Meta: s.saving, Data: s.state.cluster.Encode()}); err != nil {
		return true, err
	}
	if !s.ruleOn(config.RuleSnapshotFileFirst) {
		if err := s.storage.writeSnapshotRecord(s.saving); err != nil {
			return true, err
		}
		if err := s.storage.release(s.saving.Index, e.ID); err != nil {
			return true, err
		}
	}
	s.after(s.dir.fsyncTime(snapFiles), event.Task{Kind: event.SnapshotDone, Cause: e.ID})
	return true, nil
}

// finishSave records the snapshot in the WAL once its file is durable, and releases older files.
func (s *snapshotter) finishSave(e *event.Event) error {
	meta := s.saving
	s.saving = raft.SnapshotMeta{}
	e.Payload = &event.Snapshot{Term: meta.Term, Index: meta.Index}
	if meta.Index <= s.storage.snapshotIndex { // superseded by a snapshot from the leader
		return nil
	}
	if err := s.storage.recordSnapshot(meta); err != nil {
		return err
	}
	return s.storage.release(meta.Index, e.ID)
}

// mergeSnapshot attaches the database to an outgoing MsgSnap (etcd: createMergedSnapshotMessage). The database is at
// the applied index, which may be later than the snapshot that Raft chose, so the metadata is replaced too.
func (s *snapshotter) mergeSnapshot(msg *transport.Message) error {
	if s.lock.defragmenting {
		return mvcc.ErrDefragmenting
	}
	db, err := s.state.kv.Snapshot()
	if err != nil {
		return err
	}
	meta := msg.Snapshot.Meta
	if s.ruleOn(config.RuleSnapshotIndex) {
		meta = s.currentMeta()
	}
	msg.Snapshot = &raft.Snapshot{Meta: meta, Data: s.state.cluster.Encode()}
	msg.Database, msg.Size = db, db.Size()
	return nil
}

// receive starts writing the database of an incoming MsgSnap to disk.
func (s *snapshotter) receive(msg *transport.Message, e *event.Event) {
	s.receiving = append(s.receiving, msg)
	s.after(s.dir.fsyncTime(snapFiles), event.Task{Kind: event.SnapshotReceived, Msg: msg, Cause: e.ID})
}

// finishReceive is called when the database is durable. Only after that may the message be passed to Raft.
func (s *snapshotter) finishReceive(msg *transport.Message, e *event.Event) {
	s.receiving = slices.DeleteFunc(s.receiving, func(m *transport.Message) bool { return m == msg })
	index := msg.Snapshot.Meta.Index
	s.dir.saveSnapDB(index, msg.Database)
	e.Payload, e.Note = &event.Snapshot{Index: index}, event.Note{Code: event.FilesChanged, Text: snap.DBName(index)}
}

// scheduleInstall schedules the installation of a received snapshot, unless the backend is locked. The WAL must have
// recorded the snapshot and its commit index first, because a member cannot start with a database that is newer than
// its log.
func (s *snapshotter) scheduleInstall(cause uint64) {
	if snapshot, durable := s.raft.snapshotToInstall(); s.installing || s.lock.held() || snapshot == nil || !durable {
		return
	}
	s.installing = true
	s.after(s.config.Timing.Apply, event.Task{Kind: event.SnapshotInstall, Cause: cause})
}

// install replaces the state machine with the received database and unblocks the Ready loop (etcd: applySnapshot).
func (s *snapshotter) install(e *event.Event) (bool, error) {
	s.installing = false
	snapshot, _ := s.raft.snapshotToInstall()
	if s.lock.held() || snapshot == nil {
		return false, nil
	}
	index, removedBefore := snapshot.Meta.Index, s.state.cluster.Removed
	installed := &event.Snapshot{Term: snapshot.Meta.Term, Index: index}
	e.Payload = installed
	if err := s.state.applySnapshot(index); err != nil {
		return true, backendError(err)
	}
	s.memoryIndex, installed.Rev = index, s.state.kv.Revision()
	s.handler.stateReplaced(index, e)
	if err := s.storage.release(index, e.ID); err != nil {
		return true, err
	}
	s.raft.advance(e)
	s.raft.processReady(e)
	s.handler.snapshotApplied(removedBefore, e)
	return true, nil
}
