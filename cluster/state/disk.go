package state

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// DiskView is a member's disk.
type DiskView struct {
	Files        []disk.File
	Tail         string           // the WAL segment that is written
	Records      []wal.RecordInfo // the newest records of the WAL, oldest first
	Syncing      bool             // an fsync is running
	Saving       bool             // Raft waits for what it wants saved
	BusyUntil    clock.Time       // until then Raft waits for it: the member's clock stands, and nothing leaves
	FsyncLatency clock.Time       // how long an fsync of the log takes now
	Durable      raft.Index       // last log index on the platter
	Torn         bool             // the last power cut tore a write
	Faults       []disk.Fault     // what is wrong with it, by kind and file
}

// Slow says whether the disk needs longer than others.
func (d *DiskView) Slow() bool {
	return slices.ContainsFunc(d.Faults, func(f disk.Fault) bool { return f.Kind == disk.Slow })
}

// SlowerBy says whether the disk needs that much longer than others.
func (d *DiskView) SlowerBy(by clock.Time) bool {
	return slices.ContainsFunc(d.Faults, func(f disk.Fault) bool { return f.Kind == disk.Slow && clock.Time(f.N) >= by })
}

// Synced says whether all that was written to the disk is durable.
func (d *DiskView) Synced() bool {
	behind := func(f disk.File) bool { return f.Name == d.Tail && f.Synced < f.Written }
	return !d.Syncing && !slices.ContainsFunc(d.Files, behind)
}

// Persisted says whether the record of an entry is on the platter, as far as the newest records tell.
func (d *DiskView) Persisted(i raft.Index) bool {
	for _, r := range slices.Backward(d.Records) {
		if r.Type == wal.EntryType && r.Index == i {
			at := slices.IndexFunc(d.Files, func(f disk.File) bool { return f.Name == r.File })
			return at < 0 || r.Offset+r.Length <= d.Files[at].Synced
		}
	}
	return true
}
