package view

import (
	"etcdscope/cluster/api"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// Kind is the kind of a selected object.
type Kind uint8

// The kinds of selection. The comments list the fields of Selection that identify an object of each kind.
const (
	Nothing   Kind = iota
	Member         // Member
	Entry          // Member, Index
	Message        // Message; Event is the event that sent it, if known
	WALRecord      // Member, File, Offset
	Key            // Member, Key; with a Revision, the bbolt row of that version
	Revision       // Member, Revision
	Watcher        // Member; Op is the watch request
	Lease          // Member, Lease
	Request        // Op
	Event          // Event
)

// Selection identifies the selected object, which all views share and the inspector describes. The zero value selects
// nothing. The object may no longer exist.
type Selection struct {
	Kind     Kind
	Member   raft.ID // the member that holds the object, or raft.None; the target of fault keys
	Index    raft.Index
	Message  uint64 // message ID
	File     string // name of a WAL segment
	Offset   int64  // byte offset in File
	Key      string
	Revision int64
	Lease    int64
	Op       api.OpID
	Event    uint64 // event ID
}

// targetRegion is the ID shared by all clickable regions that views add to a frame. The number of such a region is an
// index into Input.Targets.
const targetRegion = "target"

// Target is a selectable object and the area in which it was drawn.
type Target struct {
	Selection
	Rect frame.Rect
}

// AddTarget records that s is drawn in r, so that a click can select it, and reports whether s is selected.
func (in *Input) AddTarget(f *frame.Frame, r frame.Rect, s Selection) bool {
	f.RegionN(targetRegion, len(in.Targets), r)
	in.Targets = append(in.Targets, Target{s, r})
	return in.Selection == s
}

// TargetAt returns the topmost selectable object at cell (x, y) and reports whether there is one.
func (in *Input) TargetAt(f *frame.Frame, x, y int) (Selection, bool) {
	hit, ok := f.HitAt(x, y)
	if !ok || hit.ID != targetRegion || hit.N >= len(in.Targets) {
		return Selection{}, false
	}
	return in.Targets[hit.N].Selection, true
}
