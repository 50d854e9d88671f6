package server

import (
	"fmt"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// restorer simulates etcdutl snapshot restore, which builds a data directory from a backup before the member starts.
// It runs in steps, so that a fault can interrupt it and leave an incomplete directory.
type restorer struct {
	*env
	dir *DataDir

	running   bool
	startedBy uint64   // the event that started the restore; identifies its tasks
	next      int      // index into restoreSteps
	wal       *wal.WAL // nil until it has been created
}

// restoreSteps lists the steps of a restore in the order in which etcdutl performs them. Unlike etcdutl, it adapts the
// database to the new cluster in a single transaction; etcdutl uses four, the last of them after creating the WAL.
var restoreSteps = [event.RestoreSteps]struct {
	file string // the file whose fsync determines how long the step takes
	run  func(*restorer) error
}{
	{mvcc.DeviceFile, (*restorer).copyDB},
	{mvcc.DeviceFile, (*restorer).rewriteDB},
	{"wal", (*restorer).createWAL},
	{"wal", (*restorer).writeEntries},
	{"wal", (*restorer).syncWAL},
	{snapFiles, (*restorer).writeSnapshotFile},
	{snapFiles, (*restorer).recordSnapshot},
}

func (r *restorer) inject(v *env, dir *DataDir) { r.env, r.dir = v, dir }

func (r *restorer) unshare() {
	if r.wal != nil {
		r.wal = r.wal.Clone(r.dir.disk)
	}
}

// start begins a restore into an empty data directory.
func (r *restorer) start(cause uint64) {
	r.running, r.startedBy, r.next, r.wal = true, cause, 0, nil
	r.schedule(cause)
}

func (r *restorer) stop() { r.running, r.wal = false, nil }

func (r *restorer) schedule(cause uint64) {
	delay := r.config.Timing.Apply // after the last step, the time to start the member
	if r.next < len(restoreSteps) {
		delay = r.dir.fsyncTime(restoreSteps[r.next].file)
	}
	r.after(delay, event.Task{Kind: event.RestoreStep, Generation: r.startedBy, Cause: cause})
}

// step runs the next step of the restore. If no step is left, it ends the restore and returns true.
func (r *restorer) step(e *event.Event) (done bool, err error) {
	e.Payload = event.Count(r.next)
	if r.next == len(restoreSteps) {
		r.stop()
		return true, nil
	}
	if err := restoreSteps[r.next].run(r); err != nil {
		return false, &storageError{"restore", err}
	}
	r.next++
	r.schedule(e.ID)
	return false, nil
}

// interrupt ends a running restore. The database file is left truncated if the backup was still being copied, or if the
// power fails before the copy has been synced.
func (r *restorer) interrupt(powerLoss bool, cause uint64) error {
	if !r.running {
		return nil
	}
	r.stop()
	if r.next > 1 || r.next == 1 && !powerLoss {
		return nil
	}
	backup := r.dir.origin.SnapshotFor(r.id)
	truncated, err := mvcc.OpenUntrusted(r.dir.path, backup[:r.tearRand(cause)%uint64(len(backup))])
	if err == nil {
		err = r.dir.close()
	}
	r.dir.backend = truncated
	return err
}

func (r *restorer) copyDB() (err error) {
	if r.dir.backend, err = mvcc.OpenBytes(r.dir.path, r.dir.origin.SnapshotFor(r.id)); err != nil {
		return err
	}
	r.dir.backend.SetDevice(r.dir.disk)
	return nil
}

func (r *restorer) rewriteDB() error {
	return r.dir.backend.RestoreSnapshot(r.dir.origin.Options(r.config.Nodes))
}

func (r *restorer) createWAL() (err error) {
	r.wal, err = wal.Create(r.dir.disk, r.dir.metadata(), r.dir.walOptions())
	return err
}

func (r *restorer) writeEntries() error { return r.dir.writeBootstrapEntries(r.wal) }

func (r *restorer) syncWAL() error { return r.wal.Sync() }

func (r *restorer) writeSnapshotFile() error {
	_, err := snap.Write(r.dir.disk, r.initialSnapshot())
	return err
}

func (r *restorer) recordSnapshot() error {
	meta := r.initialSnapshot().Meta
	if err := snap.Sync(r.dir.disk, snap.Name(meta)); err != nil {
		return err
	}
	return r.wal.SaveSnapshot(meta)
}

// initialSnapshot returns the snapshot that a restored log starts with. It covers the bootstrap entries.
func (r *restorer) initialSnapshot() *raft.Snapshot {
	var cluster membership.Cluster
	conf := r.dir.initialMembers()
	for _, id := range conf.Voters {
		cluster.Put(api.InitialMember(id))
	}
	meta := raft.SnapshotMeta{Index: raft.Index(len(conf.Voters)), Term: 1, Conf: conf}
	return &raft.Snapshot{Meta: meta, Data: cluster.Encode()}
}

// incompleteRestoreError explains why a member cannot start on the files of an interrupted restore.
func incompleteRestoreError(id raft.ID, cause error) error {
	return fmt.Errorf("the restore did not finish (%w): wipe %s and restart it", cause, api.MemberName(id))
}

// NeedsRestore reports whether the member's data directory is to be restored from a backup. That is the case for an
// initial member of a restored cluster that has never run.
func (s *Server) NeedsRestore() bool {
	return s.dir.origin.isRestore() && int(s.id) <= s.config.Nodes && !s.dir.used
}

// Replace closes the server old and puts s on the same machine. s inherits the incarnation number, the clock and the
// disk of old. The disk is wiped, and a restore from a backup begins if s needs one. An error is recorded in e.
func (s *Server) Replace(old *Server, e *event.Event) {
	s.incarnation, s.clock, s.dir.disk, s.dirty = old.incarnation, old.clock, old.dir.disk, true
	s.dir.disk.Wipe()
	if err := old.Close(); err != nil {
		e.Err = err.Error()
	}
	if s.NeedsRestore() {
		s.startRestore(e.ID)
	}
}

func (s *Server) startRestore(cause uint64) {
	s.downReason, s.lastRaft = state.DownRestoring, raft.View{ID: s.id, Conf: s.dir.initialMembers()}
	s.dir.stopped = nil
	s.restore.start(cause)
}

// restoreStep advances the restore, and starts the member when it has finished.
func (s *Server) restoreStep(e *event.Event) error {
	done, err := s.restore.step(e)
	if done {
		s.boot(e.ID)
		e.Incarnation, e.Err = s.incarnation, s.downReason
	}
	return err
}
