// Package reply defines the result of a successful command. A [Result] carries a [Code] and its parameters, so that
// package i18n can render it in the user's language.
package reply

import (
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Result is the result of a command. Event, At and Branch are always set; the other fields depend on Code.
type Result struct {
	Code   Code
	Event  uint64     // ID of the last event
	At     clock.Time // current time
	Branch string     // name of the current branch

	Text     string // a name or a command line
	N        int64
	Member   raft.ID
	Request  Request
	Snapshot Snapshot
	Branches []Branch

	Breakpoints []Breakpoint
}

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Code -output names_string.go

// Code is the kind of a Result.
type Code uint8

// The result codes. Their names are catalog keys in package i18n.
const (
	None              Code = iota // the session has nothing to report
	Sent                          // a client sent Request
	Moved                         // the session moved to another position in history
	Interrupted                   // stopped after N events; repeating the command continues
	ConditionNotMet               // the awaited predicate did not become true
	Marked                        // the mark Text was set
	Undone                        // the command Text was undone
	UndoneAll                     // N commands issued by one key press were undone
	SwitchedBranch                // the session switched to a branch or created one
	BranchDeleted                 // the branch Text was deleted
	BranchesListed                // Branches lists the branches
	Reset                         // the command Text started a new run
	Saved                         // the session was saved to the file Text
	Loaded                        // the session was loaded from the file Text
	Shared                        // Text is the share code
	Followed                      // tracing started for the write labeled Text
	Shown                         // the view Text is shown
	Exported                      // the data directory of Member was exported to Text
	ExportedAll                   // N data directories were exported to Text
	Inspected                     // Snapshot describes a snapshot file
	Restored                      // N members were restored from Snapshot, in the file Text
	BreakpointSet                 // breakpoint N, with the condition Text, was set
	BreakpointHolds               // like BreakpointSet, but the condition is already true
	BreakpointHit                 // the run stopped at breakpoint N, with the condition Text
	BreakpointRemoved             // breakpoint N, with the condition Text, was removed
	BreakpointsListed             // Breakpoints lists the breakpoints
	NoBreakpoints                 // there are no breakpoints
	NumCodes                      // number of codes
)

// Request describes the client operations that a command started.
type Request struct {
	First, Last     uint64 // IDs of the first and last operation
	Command         string
	Key             string // with unprintable characters escaped
	Via             []raft.ID
	RemovesOneOfTwo bool // whether the request removes one of only two voters
}

// Snapshot describes a snapshot file, like "etcdutl snapshot status".
type Snapshot struct {
	Hash     uint32
	Revision int64
	Keys     int
	Size     int64 // in bytes
	Version  string
}

// Branch describes one branch of a session's history.
type Branch struct {
	Name     string     // "A", "B" and so on, unless chosen by the user
	Parent   string     // empty for the root branch
	ForkAt   uint64     // last event shared with the parent; for the root, the last discarded event
	ForkTime clock.Time // time of the event ForkAt
	End      uint64     // last recorded event
	EndAt    clock.Time
	Commands int // number of user commands, including those inherited from the parent
	Current  bool
}

// Breakpoint describes a condition at which a running session stops.
type Breakpoint struct {
	ID        int    // number by which the user removes it, starting at 1
	Condition string // name of a preset, or the source of a predicate.Sequence
	Hits      int    // number of times that the condition has become true
}

// Hit returns the result that reports that the run has stopped at b.
func (b *Breakpoint) Hit() *Result {
	return &Result{Code: BreakpointHit, N: int64(b.ID), Text: b.Condition}
}
