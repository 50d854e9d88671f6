package server

import (
	"errors"
	"fmt"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// storage is Raft's stable storage: the WAL and the snapshot files.
type storage struct {
	*env
	dir *DataDir

	wal            *wal.WAL
	repaired       bool       // whether a torn write was truncated when the WAL was opened
	snapshotIndex  raft.Index // index of the latest snapshot recorded in the WAL
	purgeScheduled bool
}

// purgeFileInterval is how often etcd looks for WAL and snapshot files to remove.
const purgeFileInterval = 30 * clock.Second

// storageError is an I/O error or corruption after which the member cannot continue.
type storageError struct {
	source string // "WAL", "snapshot", "backend" or "restore"
	err    error
}

func (e *storageError) Error() string { return e.source + ": " + e.err.Error() }

func (e *storageError) Unwrap() error { return e.err }

func walError(err error) error { return &storageError{"WAL", err} }

func snapshotError(err error) error { return &storageError{"snapshot", err} }

func backendError(err error) error { return &storageError{"backend", err} }

func (s *storage) inject(v *env, dir *DataDir) { s.env, s.dir = v, dir }

func (s *storage) unshare() {
	if s.wal != nil {
		s.wal = s.wal.Clone(s.dir.disk)
	}
}

// open opens the WAL, checks that it belongs to this member and returns its contents.
func (s *storage) open() (wal.Recovered, error) {
	log, recovered, err := s.openAtValidSnapshot()
	if err != nil {
		return recovered, walError(err)
	}
	if md := recovered.Metadata; md != s.dir.metadata() {
		return recovered, walError(fmt.Errorf("belongs to member %x of cluster %x", md.NodeID, md.ClusterID))
	}
	s.wal, s.repaired, s.snapshotIndex = log, recovered.Repaired != nil, recovered.Snapshot.Index
	return recovered, nil
}

// openAtValidSnapshot opens the WAL at the latest recorded snapshot whose file is readable, as etcd does.
func (s *storage) openAtValidSnapshot() (*wal.WAL, wal.Recovered, error) {
	d, opts := s.dir.disk, s.dir.walOptions()
	log, recovered, err := wal.Open(d, opts)
	if err != nil || recovered.Snapshot.Index == 0 {
		return log, recovered, err
	}
	if _, err := snap.Read(d, snap.Name(recovered.Snapshot)); err == nil {
		return log, recovered, nil
	}
	records, err := wal.ValidSnapshotEntries(d, opts)
	if err != nil {
		return nil, recovered, err
	}
	newest, _, err := snap.LoadNewestAvailable(d, records)
	if err != nil && !errors.Is(err, snap.ErrNoSnapshot) {
		return nil, recovered, err
	}
	return wal.OpenAt(d, newest.Meta, opts)
}

// save appends the records of a Ready to the WAL and reports whether they need an fsync. snapshot and hs may be nil.
// The snapshot record is written first, because the entries continue the log from the snapshot's index.
func (s *storage) save(snapshot *raft.Snapshot, hs *raft.HardState, entries []raft.Entry) (mustSync bool, err error) {
	if snapshot != nil {
		if err := s.recordSnapshot(snapshot.Meta); err != nil {
			return false, err
		}
	}
	if mustSync, err = s.wal.Save(hs, entries); err != nil {
		return false, walError(err)
	}
	return mustSync || snapshot != nil, nil
}

// tail returns the name of the WAL segment that is being appended to.
func (s *storage) tail() string {
	name, _ := s.wal.Tail()
	return name
}

func (s *storage) fsyncTime(file string) clock.Time { return s.dir.fsyncTime(file) }

func (s *storage) beginSync() disk.SyncPoint { return s.dir.disk.BeginSync() }

func (s *storage) completeSync(p disk.SyncPoint) error { return s.dir.disk.CompleteSync(p) }

// writeSnapshotFile writes a snapshot file to the page cache.
func (s *storage) writeSnapshotFile(snapshot *raft.Snapshot) error {
	if _, err := snap.Write(s.dir.disk, snapshot); err != nil {
		return snapshotError(err)
	}
	return nil
}

// recordSnapshot syncs a snapshot file and then records it in the WAL. In the opposite order, a power loss could leave
// a record without its file, and the member could not start.
func (s *storage) recordSnapshot(meta raft.SnapshotMeta) error {
	if err := snap.Sync(s.dir.disk, snap.Name(meta)); err != nil {
		return walError(err)
	}
	if err := s.writeSnapshotRecord(meta); err != nil {
		return err
	}
	s.snapshotIndex = meta.Index
	return nil
}

func (s *storage) writeSnapshotRecord(meta raft.SnapshotMeta) error {
	if err := s.wal.SaveSnapshot(meta); err != nil {
		return walError(err)
	}
	return nil
}

// release releases the WAL segments and received databases before index, which a restart no longer needs.
func (s *storage) release(index raft.Index, cause uint64) error {
	s.wal.Release(index)
	if _, err := snap.ReleaseDBs(s.dir.disk, index); err != nil {
		return snapshotError(err)
	}
	s.schedulePurge(cause)
	return nil
}

// schedulePurge schedules a purge if there are more files than --max-wals or --max-snapshots allow, or if they are too
// large.
func (s *storage) schedulePurge(cause uint64) {
	if s.full() {
		s.after(0, event.Task{Kind: event.FilePurge, Cause: cause})
		return
	}
	segments, snapshots := 0, len(snap.List(s.dir.disk))
	for _, name := range s.dir.disk.Names() {
		if strings.HasSuffix(name, ".wal") {
			segments++
		}
	}
	if s.purgeScheduled || max(segments, snapshots) <= snap.MaxFiles {
		return
	}
	s.purgeScheduled = true
	s.host.Schedule((s.now()/purgeFileInterval+1)*purgeFileInterval, event.Task{Kind: event.FilePurge, Cause: cause})
}

// purge removes the oldest released WAL segments and the oldest snapshot files, and reports whether there were any.
func (s *storage) purge(e *event.Event) (bool, error) {
	s.purgeScheduled = false
	keep := snap.MaxFiles
	if s.full() {
		keep = 1
	}
	segments, err := s.wal.Purge(keep)
	if err != nil {
		return false, walError(err)
	}
	snapshots, err := snap.Purge(s.dir.disk, snap.MaxFiles)
	if err != nil {
		return false, snapshotError(err)
	}
	removed := append(segments, snapshots...)
	e.Payload = event.Count(len(removed))
	e.Note = event.Note{Code: event.FilesChanged, Text: strings.Join(removed, ", ")}
	return len(removed) > 0, nil
}
