// Package reply is what a command brings: a code with what the sentence needs. Package i18n has the words.
package reply

import (
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Result is what a command brings. Every reply knows the moment at which it is given; beyond that, each code sets only
// what its sentence in package i18n needs.
type Result struct {
	Code   Code
	Event  uint64     // the last one that has happened
	At     clock.Time // the present
	Branch string     // the current one

	Text     string // a name, or a line of the language
	N        int64
	Member   raft.ID
	Request  Request
	Snapshot Snapshot
	Branches []Branch
}

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Code -output names_string.go

// Code says which kind of reply it is.
type Code uint8

// The codes.
const (
	None            Code = iota // the session has nothing to say; the program may have
	Sent                        // a client has Asked
	Moved                       // the session went to another moment
	Interrupted                 // after N events; the same line goes on
	ConditionNotMet             // the predicate that was waited for
	Marked                      // as Text
	Undone                      // the command Text
	UndoneAll                   // N commands that one key gave
	SwitchedBranch              // the session went to a branch, or made it
	BranchDeleted               // the branch Text
	BranchesListed              // the Branches
	Reset                       // by the line Text
	Saved                       // to the file Text
	Loaded                      // from the file Text
	Shared                      // the code Text
	Followed                    // the write with the title Text
	Shown                       // the stage, or the pane Text
	Exported                    // the data directory of Member to Text
	ExportedAll                 // N data directories to Text
	Inspected                   // a Snapshot
	Restored                    // N members from the Snapshot in the file Text
	NumCodes                    // how many there are
)

// Request is what a command lets clients ask: one operation, or several in a row.
type Request struct {
	First, Last     uint64 // operations
	Command         string
	Key             string // what cannot be drawn is escaped
	Via             []raft.ID
	RemovesOneOfTwo bool // it removes one of two voters
}

// Snapshot is what a snapshot file holds.
type Snapshot struct {
	Hash     uint32
	Revision int64
	Keys     int
	Size     int64 // in bytes
	Version  string
}

// Branch is one line of history.
type Branch struct {
	Name     string     // "A", "B", …, or given
	Parent   string     // "" for the first
	ForkAt   uint64     // last event shared with the parent; of the first, what came up to there is forgotten
	ForkTime clock.Time // when that was
	End      uint64     // last recorded event
	EndAt    clock.Time
	Commands int // of the user, on this branch and before
	Current  bool
}
