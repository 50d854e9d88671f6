package state

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// Internals is the part of a MemberView that exists only to be drawn. No hash covers it, and no member reads it.
type Internals struct {
	DB        mvcc.FileInfo   // the bbolt file, also while the member is down; zero if there is none
	Cancelled []watch.Watcher // the most recently removed watchers, oldest first
	Reads     ReadRound
	LastRead  ServedRead
	Recovery  *Recovery // nil while the member is down, and if it started with an empty data directory
	Stopped   *Stopped  // nil while the member is up, and if its files were deleted or replaced since
}

// ReadRound is the ReadIndex request that a member has in progress for its linearizable reads.
type ReadRound struct {
	Op        api.OpID   // the first read of the round
	Reads     int        // number of reads in the round; 0 if none is in progress
	Queued    int        // number of reads that arrived later and wait for the next round
	Confirmed bool       // whether the leader has confirmed its leadership
	Index     raft.Index // once confirmed, the index that must be applied before the reads are served
}

// ServedRead is the last read that a member served.
type ServedRead struct {
	Op           api.OpID // 0 if there was none
	At           clock.Time
	Err          string          // why it was rejected, or empty
	KVs          []mvcc.KeyValue // what a get found
	Index        raft.Index      // its read index; 0 for a serializable read
	FileRevision int64           // newer versions came from the buffer, all others from bbolt
}

// Recovery is what a member found on its disk when it started.
type Recovery struct {
	At        clock.Time
	Records   int         // number of WAL records that it read
	Repaired  *wal.Damage // the torn tail that it truncated, or nil
	Snapshot  raft.Index  // index of the snapshot that the log follows
	Last      raft.Index  // index of the last entry in the WAL
	HardState raft.HardState
	DB        mvcc.FileInfo // the file from which it rebuilt the index
	Applied   raft.Index    // the entries after this one are applied again once they are known to be committed
}

// Stopped is what a member had in memory just before it went down.
type Stopped struct {
	Store    *mvcc.View // nil if the backend had failed; rows up to Internals.DB.Revision are still in the file
	Watchers []watch.Watcher
}

// Frame returns the bytes that the disk now has in the place of r, decoded and verified. Records also lists what a
// member had written before it went down; Frame tells which of those records a power loss destroyed. The result ok is
// false if the segment no longer exists.
func (d *DiskView) Frame(r *wal.RecordInfo) (f wal.Frame, ok bool) {
	for i := range d.Files {
		if d.Files[i].Name == r.File {
			return wal.Inspect(r, d.Files[i].Read(r.Offset, r.Length)), true
		}
	}
	return wal.Frame{}, false
}
