package server

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// pendingReady is the part of a Ready that is waiting to be persisted.
type pendingReady struct {
	seq       uint64         // 0 if no Ready is pending
	snapshot  *raft.Snapshot // from the leader; installed once the WAL records it
	hardState *raft.HardState
	entries   []raft.Entry
	afterSync []raft.Message // sent once the Ready is durable
	cause     uint64         // the event that accepted the Ready

	snapshotWritten bool // whether the snapshot file has been written
	durable         bool // whether the WAL records are durable; only a snapshot remains to be installed
}

// hasRecords reports whether the Ready has anything to write to the WAL.
func (p *pendingReady) hasRecords() bool {
	return p.hardState != nil || len(p.entries) > 0 || p.snapshot != nil
}

// lastIndex returns the index of the last entry, or 0 if there are no entries.
func (p *pendingReady) lastIndex() raft.Index {
	if n := len(p.entries); n > 0 {
		return p.entries[n-1].Index
	}
	return 0
}

// describe summarizes the WAL records for an event.
func (p *pendingReady) describe() *event.WALSave {
	var s event.WALSave
	if p.hardState != nil {
		s.Term = p.hardState.Term
	}
	if n := len(p.entries); n > 0 {
		s.Term, s.PrevIndex, s.Last = p.entries[n-1].Term, p.entries[0].Index-1, p.entries[n-1].Index
	}
	if p.snapshot != nil {
		s.Snapshot = p.snapshot.Meta.Index
	}
	return &s
}

// hasUnsyncedEntries reports whether a Ready with a sequence number up to seq has entries that are not yet durable.
func (r *raftNode) hasUnsyncedEntries(seq uint64) bool {
	p := &r.ready
	return p.seq != 0 && p.seq <= seq && !p.durable && len(p.entries) > 0
}

// snapshotToInstall returns the snapshot of the pending Ready, if any, and whether the WAL has recorded it durably.
func (r *raftNode) snapshotToInstall() (snapshot *raft.Snapshot, durable bool) {
	return r.ready.snapshot, r.ready.durable
}

// save writes the pending Ready to the WAL, which puts it in the page cache, and schedules an fsync if one is needed.
func (r *raftNode) save(e *event.Event) error {
	p := &r.ready
	if p.snapshot != nil && !p.snapshotWritten {
		return r.saveSnapshotFile(e)
	}
	saved := p.describe()
	e.Causes[0], e.Payload = p.cause, saved
	if saved.Last > 0 {
		e.Op = r.host.RequestOf(saved.Term, saved.Last)
	}
	mustSync, err := r.storage.save(p.snapshot, p.hardState, p.entries)
	if err != nil {
		return err
	}
	if mustSync && r.ruleOn(config.RuleFsync) {
		r.syncing = true
		r.after(0, event.Task{Kind: event.FsyncStart, Cause: e.ID, Op: e.Op})
	} else {
		r.persisted(e)
	}
	return nil
}

// saveSnapshotFile writes the file for a snapshot from the leader, and schedules the WAL write to follow its fsync.
func (r *raftNode) saveSnapshotFile(e *event.Event) error {
	s := r.ready.snapshot
	e.Kind, e.Payload = event.SnapshotSave, &event.Snapshot{Term: s.Meta.Term, Index: s.Meta.Index}
	if err := r.storage.writeSnapshotFile(s); err != nil {
		return err
	}
	r.ready.snapshotWritten = true
	r.afterFsync(snapFiles, event.Task{Kind: event.WALWrite, Cause: e.ID})
	return nil
}

// startFsync starts an fsync of the WAL. It covers everything written so far.
func (r *raftNode) startFsync(e *event.Event) {
	e.Payload = event.SyncedIndex(r.ready.lastIndex())
	r.syncWAL(e)
}

func (r *raftNode) syncWAL(e *event.Event) {
	r.syncPoint, r.metrics.fsyncStart = r.storage.beginSync(), r.now()
	r.afterFsync(r.storage.tail(), event.Task{Kind: event.FsyncDone, Cause: e.ID, Op: e.Op})
}

// afterFsync schedules task for the time at which an fsync of file, started now, completes.
func (r *raftNode) afterFsync(file string, task event.Task) {
	d := r.storage.fsyncTime(file)
	r.syncDoneAt = r.now() + d
	r.after(d, task)
}

// finishFsync completes an fsync of the WAL. A failed fsync normally stops the member. If the safety rule that requires
// this is disabled, the fsync is retried instead, and the retry appears to succeed because the kernel has marked the
// unwritten pages as clean.
func (r *raftNode) finishFsync(e *event.Event) error {
	r.metrics.WALFsync.Observe(r.now() - r.metrics.fsyncStart)
	if err := r.storage.completeSync(r.syncPoint); err != nil {
		if r.ruleOn(config.StopOnFsyncError) {
			return walError(err)
		}
		e.Err, e.DiskFailed = err.Error(), true
		r.syncWAL(e)
		return nil
	}
	r.syncing = false
	e.Payload = event.SyncedIndex(r.ready.lastIndex())
	r.persisted(e)
	return nil
}

// persisted continues the Ready loop once the pending Ready is durable.
func (r *raftNode) persisted(e *event.Event) {
	r.ready.durable = true
	if r.ready.snapshot != nil {
		r.handler.snapshotPersisted(e)
		return
	}
	r.advance(e)
	r.processReady(e)
	r.handler.entriesPersisted()
}
