package cue

// Part is a kind of thing that the views draw and that a lesson can highlight.
type Part string

// The parts, as lessons write them.
const (
	PartMember   Part = "member"
	PartTerm     Part = "term"
	PartTimer    Part = "timer"
	PartCommit   Part = "commit"
	PartLog      Part = "log"
	PartEntry    Part = "entry"
	PartProgress Part = "progress"
	PartWAL      Part = "wal"
	PartRecord   Part = "record"
	PartStore    Part = "store"
	PartPanel    Part = "panel"
	PartFaults   Part = "faults"
	PartMessage  Part = "message"
	PartClient   Part = "client"
	PartKey      Part = "key"
	PartRevision Part = "revision"
	PartWatcher  Part = "watcher"
	PartLease    Part = "lease"
	PartLock     Part = "lock"
)

// The components of the member view.
const (
	PartAPI       Part = "api"
	PartRaft      Part = "raft"
	PartPageCache Part = "pagecache"
	PartApply     Part = "apply"
	PartLessor    Part = "lessor"
	PartWatchers  Part = "watchers"
	PartTreeIndex Part = "treeindex"
	PartBuffer    Part = "buffer"
	PartBolt      Part = "bbolt"
	PartSnap      Part = "snap"
	PartFileSize  Part = "filesize"
)

// Parts returns all parts.
func Parts() []Part {
	return []Part{
		PartMember, PartTerm, PartTimer, PartCommit, PartLog, PartEntry, PartProgress, PartWAL, PartRecord, PartStore,
		PartPanel, PartFaults, PartMessage, PartClient, PartKey, PartRevision, PartWatcher, PartLease, PartLock,
		PartAPI, PartRaft, PartPageCache, PartApply, PartLessor, PartWatchers, PartTreeIndex, PartBuffer, PartBolt,
		PartSnap, PartFileSize,
	}
}

// Layers returns the names of the layers that a lesson can show, in the order of the write path.
func Layers() []string { return []string{"log", "wal", "mvcc", "watch"} }

// Highlight identifies something in a view that a lesson's text is about.
type Highlight struct {
	Part    Part
	Value   string // log index, key, revision or client name, for the parts that take one
	Member  uint64 // member that holds the part or sent the message, or 0 for any
	Inspect bool   // whether to open the inspector on it
}
