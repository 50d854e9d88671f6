package state

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// DiskView is a read-only copy of the state of a member's disk.
type DiskView struct {
	Files        []disk.File
	Tail         string           // name of the WAL segment being written
	Records      []wal.RecordInfo // most recent WAL records, oldest first
	Syncing      bool             // whether an fsync is in progress
	Saving       bool             // whether a Ready is being persisted
	BusyUntil    clock.Time       // time until which persisting blocks the member's ticks and messages
	FsyncLatency clock.Time       // current duration of an fsync of the WAL
	Durable      raft.Index       // last log index on stable storage
	Torn         bool             // whether the last power loss tore a write
	Faults       []disk.Fault     // active faults, sorted by kind and file
}

// Slow reports whether the disk has a slow-disk fault.
func (d *DiskView) Slow() bool {
	return slices.ContainsFunc(d.Faults, func(f disk.Fault) bool { return f.Kind == disk.Slow })
}

// SlowerThan reports whether a slow-disk fault makes an fsync take at least the given time.
func (d *DiskView) SlowerThan(by clock.Time) bool {
	return slices.ContainsFunc(d.Faults, func(f disk.Fault) bool { return f.Kind == disk.Slow && clock.Time(f.N) >= by })
}

// Synced reports whether everything written to the WAL is durable and no fsync is in progress.
func (d *DiskView) Synced() bool {
	unsynced := func(f disk.File) bool { return f.Name == d.Tail && f.Synced < f.Written }
	return !d.Syncing && !slices.ContainsFunc(d.Files, unsynced)
}

// Persisted reports whether the WAL record of entry i is on stable storage. It returns true if the entry is not among
// Records.
func (d *DiskView) Persisted(i raft.Index) bool {
	for _, r := range slices.Backward(d.Records) {
		if r.Type == wal.EntryType && r.Index == i {
			at := slices.IndexFunc(d.Files, func(f disk.File) bool { return f.Name == r.File })
			return at < 0 || r.Offset+r.Length <= d.Files[at].Synced
		}
	}
	return true
}
