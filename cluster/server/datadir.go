package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// DataDir is a member's data directory: the state that survives a crash. Outside this package it is an opaque handle;
// see Server.DetachDataDir.
type DataDir struct {
	*env

	path    string        // real directory that holds the backend's file
	disk    *disk.Disk    // simulated disk that holds the WAL and the snapshot files
	backend *mvcc.Backend // nil until the directory has been created
	snapDBs []snapDB      // copy-on-write

	origin       *Origin // nil if the cluster started empty
	joinExisting bool    // --initial-cluster-state=existing: a new log stays empty until the leader fills it
	used         bool    // whether a member has run on these files
	tornWrite    bool    // whether the last power loss tore a write

	// stopped describes, for display, the last process that ran on these files. It is nil while a process is running, and
	// before the first one has ended.
	stopped *stoppedProcess
}

// snapDB is a database that was received from the leader and has not been installed yet (etcd: NNN.snap.db).
type snapDB struct {
	index raft.Index
	db    *mvcc.Backend // never opened, only cloned
}

// snapFiles is the name that stands for all snapshot files in disk faults.
const snapFiles = "snap"

// noSyncDisk is the backend's disk when the fsync rule is disabled.
type noSyncDisk struct{ *disk.Disk }

// HasWriteFault always returns true, because any commit may be lost.
func (noSyncDisk) HasWriteFault(string) bool { return true }

// Sync succeeds without making anything durable.
func (noSyncDisk) Sync(string) (durable bool, err error) { return false, nil }

func (d *DataDir) unshare() (err error) {
	d.disk = d.disk.Clone()
	if d.backend == nil {
		return nil
	}
	if d.backend, err = d.backend.Clone(); err != nil {
		return err
	}
	d.mount()
	return nil
}

// mount subjects the backend to the faults of the simulated disk.
func (d *DataDir) mount() {
	if d.ruleOn(config.RuleFsync) {
		d.backend.SetDevice(d.disk)
	} else {
		d.backend.SetDevice(noSyncDisk{d.disk})
	}
}

func (d *DataDir) hasWAL() bool { return wal.Exist(d.disk) }

func (d *DataDir) clusterID() uint64 { return d.origin.ClusterID(d.config.Seed) }

func (d *DataDir) metadata() wal.Metadata {
	return wal.Metadata{NodeID: uint64(d.id), ClusterID: d.clusterID()}
}

func (d *DataDir) walOptions() wal.Options {
	return wal.Options{
		SegmentSize: d.config.Flags.WALSegmentBytes, CutSize: config.SmallWALSegment, Rules: d.config.RuleSet().Wal,
	}
}

// fsyncTime returns how long an fsync of file takes.
func (d *DataDir) fsyncTime(file string) clock.Time {
	return clock.Time(d.disk.SyncTime(file, int64(d.config.Timing.Fsync)))
}

func (d *DataDir) findSnapDB(index raft.Index) int {
	return slices.IndexFunc(d.snapDBs, func(s snapDB) bool { return s.index == index })
}

// saveSnapDB stores a received database, replacing any other at the same index.
func (d *DataDir) saveSnapDB(index raft.Index, db *mvcc.Backend) {
	d.snapDBs = slices.Clone(d.snapDBs)
	if i := d.findSnapDB(index); i >= 0 {
		d.snapDBs[i].db = db
	} else {
		d.snapDBs = append(d.snapDBs, snapDB{index, db})
	}
}

// useSnapDB replaces the backend with the received database at index.
func (d *DataDir) useSnapDB(index raft.Index) error {
	i := d.findSnapDB(index)
	if i < 0 {
		return fmt.Errorf("the db file is older than the snapshot at index %d, and %s is missing", index, snap.DBName(index))
	}
	backend, err := d.snapDBs[i].db.Clone() // a duplicate of the message may refer to the same database
	if err != nil {
		return err
	}
	if err := d.backend.Close(); err != nil {
		return err
	}
	d.backend = backend
	return nil
}

func (d *DataDir) removeSnapDBsThrough(index raft.Index) {
	d.snapDBs = slices.DeleteFunc(slices.Clone(d.snapDBs), func(s snapDB) bool { return s.index <= index })
}

// poweroff discards all writes that have not been synced. The random source tear picks the sectors of the last write
// that survive; if tear is nil, none do.
func (d *DataDir) poweroff(tear func(n int) int) error {
	d.tornWrite = d.disk.Poweroff(tear)
	if d.backend == nil {
		return nil
	}
	return d.backend.Poweroff()
}

func (d *DataDir) close() error {
	if d.backend == nil {
		return nil
	}
	return d.backend.Close()
}

// view describes the files and their faults.
func (d *DataDir) view() state.DiskView {
	v := state.DiskView{Files: d.disk.Files(), Torn: d.tornWrite, Faults: d.disk.Faults()}
	for _, s := range d.snapDBs {
		size := s.db.Size()
		v.Files = append(v.Files, disk.File{Name: snap.DBName(s.index), Size: size, Written: size, Synced: size})
	}
	return v
}

// Initialized reports whether the member's data directory has been created.
func (s *Server) Initialized() bool { return s.dir.backend != nil }

// HasFiles reports whether the member has a data directory that is not empty.
func (s *Server) HasFiles() bool { return s.Initialized() && len(s.dir.disk.Names()) > 0 }

// WALMissing reports whether the member has no WAL, so that a start would create one.
func (s *Server) WALMissing() bool { return !s.dir.hasWAL() }

// Wiped reports whether the member has run before but no longer has a WAL.
func (s *Server) Wiped() bool { return s.dir.used && !s.dir.hasWAL() }

// MemoryBytes returns the amount of memory held by files that are not shared with clones.
func (s *Server) MemoryBytes() int64 {
	total := s.dir.disk.Bytes()
	if s.Initialized() {
		total += s.dir.backend.ImageBytes() + s.dir.backend.FileBytes()
	}
	return total
}

// Wipe deletes the data directory of a member that is down. An error is recorded in e.
func (s *Server) Wipe(e *event.Event) {
	d := &s.dir
	d.disk.Wipe()
	d.tornWrite, d.snapDBs, d.stopped, s.dirty = false, nil, nil, true
	if d.backend == nil {
		return
	}
	err := d.backend.Close()
	if err == nil && s.NeedsRestore() {
		d.backend, s.downReason = nil, state.DownNotStarted
	} else if err == nil {
		d.backend, err = mvcc.NewBackend(d.path)
	}
	if err != nil {
		e.Err = err.Error()
	}
}

// DetachDataDir removes and returns the data directory of a member that is down, so that the member can be started on
// other files. The caller must pass the result to FinishDataDirSwap after that start.
func (s *Server) DetachDataDir() *DataDir {
	original := s.dir
	s.dir.disk = s.dir.disk.Clone()
	s.dir.disk.Wipe()
	s.dir.backend, s.dir.snapDBs, s.dir.stopped, s.dir.tornWrite, s.dirty = nil, nil, nil, false, true
	return &original
}

// FinishDataDirSwap completes a swap begun by DetachDataDir. If the member has started on the new data directory, the
// original directory is closed. Otherwise the member gets the original back.
func (s *Server) FinishDataDirSwap(original *DataDir) error {
	if s.up {
		return original.close()
	}
	err := s.dir.close()
	s.dir, s.dirty = *original, true
	return err
}
