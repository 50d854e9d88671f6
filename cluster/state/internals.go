package state

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// Internals holds the parts of a MemberView that only the UI uses. They are not hashed and do not affect the
// simulation.
type Internals struct {
	DB        mvcc.FileInfo   // the bbolt file, also while the member is down; zero if there is none
	Cancelled []watch.Watcher // the most recently removed watchers, oldest first
	Reads     ReadRound
	LastRead  ServedRead
	Recovery  *Recovery  // nil while the member is down, and if it started with an empty data directory
	Stopped   *LastState // nil while the member is up, and if its files were deleted or replaced since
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
	Err          string          // error with which the read was rejected, or ""
	KVs          []mvcc.KeyValue // key-value pairs that a get returned
	Index        raft.Index      // read index, or 0 for a serializable read
	FileRevision int64           // revision in bbolt; newer versions were read from the write buffer
}

// Recovery is what a member found on its disk when it started.
type Recovery struct {
	At        clock.Time
	Records   int         // number of WAL records that the member read
	Repaired  *wal.Damage // torn tail that the member truncated from the WAL, or nil
	Snapshot  raft.Index  // index of the snapshot that the log follows
	Last      raft.Index  // index of the last entry in the WAL
	HardState raft.HardState
	DB        mvcc.FileInfo // bbolt file from which the member rebuilt its key index
	Applied   raft.Index    // applied index; later entries are applied again once known to be committed
}

// LastState is what a member had in memory just before it went down.
type LastState struct {
	Store    *mvcc.View // nil if the backend had failed; rows up to Internals.DB.Revision are still in the file
	Watchers []watch.Watcher
}

// Frame reads the WAL record r back from the disk, decoding and verifying the bytes that are now at its position.
// Records still lists what a member wrote before it went down, so Frame can be used to find out which of those records
// a power loss destroyed. The result ok is false if the segment no longer exists.
func (d *DiskView) Frame(r *wal.RecordInfo) (f wal.Frame, ok bool) {
	for i := range d.Files {
		if d.Files[i].Name == r.File {
			return wal.Inspect(r, d.Files[i].Read(r.Offset, r.Length)), true
		}
	}
	return wal.Frame{}, false
}
