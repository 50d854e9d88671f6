package fault

// DiskVerb is what a command does to a disk.
type DiskVerb uint8

// What can go wrong with a disk; etcd's answer to an error is to stop.
const (
	DiskFill       DiskVerb = iota + 1 // N more bytes fit: what goes beyond is cut short with ENOSPC
	DiskFsyncError                     // the next fsync says EIO, and no later one tries the bytes again
	DiskLoseFsync                      // an fsync says that it is done and keeps nothing
	DiskTear                           // the next power cut spares N sectors (db: pages) of the last write; -1 is half
	DiskMisdirect                      // the next write lands at offset N
	DiskFlip                           // bit Bit of the byte at offset N flips
	DiskRepair                         // what was wrong is right again; what was damaged stays so
)

// DiskSpec says what happens to a file of a disk. Which fields count depends on Verb.
type DiskSpec struct {
	Verb      DiskVerb
	File      string // "wal", "snap", "db" or a file's name; empty is all of them
	N         int64
	Bit       uint8
	Persisted bool // of DiskFsyncError: the bytes reached the platter all the same
}
