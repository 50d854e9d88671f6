package fault

// DiskOp is the operation of a "disk" command.
type DiskOp uint8

// The disk operations. Like etcd, a member stops when a write or an fsync returns an error.
const (
	DiskFill       DiskOp = iota + 1 // leave N bytes free; a longer write is cut short with ENOSPC
	DiskFsyncError                   // fail the next fsync with EIO; later ones do not retry its data
	DiskLoseFsync                    // make fsync report success without persisting anything
	// DiskTear makes the next power loss keep only N sectors (or db pages) of the last write; -1 keeps half.
	DiskTear
	DiskMisdirect // redirect the next write to offset N
	DiskFlip      // flip bit Bit of the byte at offset N
	DiskRepair    // clear the faults; damaged data stays damaged
)

// DiskSpec holds the arguments of a "disk" command. Verb determines which fields are used.
type DiskSpec struct {
	Verb      DiskOp
	File      string // "wal", "snap", "db" or a file name; empty for all files
	N         int64
	Bit       uint8
	Persisted bool // for DiskFsyncError: the data reaches stable storage despite the error
}
