package event

import (
	"fmt"

	"etcdscope/raft"
)

// Note is what came of an event beside its kind and its numbers, and what the decision saw. It is a code: package i18n
// has the words. An error or a refusal is no note but Event.Err.
type Note struct {
	Code   NoteCode
	Member raft.ID // the member that it is about
	N      int64   // how many, or which
	Text   string  // names of files, or an error of the Go code below
}

// NoteCode says what a note is about.
type NoteCode uint8

// The notes, in the order of the alphabet behind the first; newer ones stand at the end. Numbers are part of event
// hashes: append, never renumber.
const (
	NoNote                 NoteCode = iota
	AlarmRaised                     // N: the alarm, Member: the member that it is about
	AlarmDisarmed                   // likewise
	RequestRetried                  // a client repeats its request
	ConfirmingLeadership            // a leader that was away asks whether it still leads
	AuthChanged                     // N: the revision of users and roles
	KeepAliveExpired                // it knows by its own clock that its lease is over
	CompactionDone                  //
	DefragNoSpace                   // Err: the disk has no room for the copy of a defragmentation; the file stays
	LessorPromoted                  // N: how many leases the new leader counts the time of
	DefragStarted                   // the store is locked
	DefragDone                      // the copy is in the place of the file
	FilesChanged                    // Text: the files that were written or removed
	ForwardedToLeader               // to the leader, which decides
	HashMismatch                    // Member: the one with the other hash
	IndexAlreadyCommitted           // the file had the consistent index of these changes before them
	IndexAheadOfData                // the file has the newest consistent index, and not yet what its entry did
	LinkCut                         // the message was lost so
	LinkLossy                       // likewise
	LeadershipUnconfirmed           // whether it leads: the member that asked will ask again
	AttributesPublished             // a member that was added tells its name
	ReceiverDown                    // the message was lost so
	WrongAddress                    // the message went to another address
	RevokeSkipped                   // it leads no more
	PartialCommit                   // keys and consistent index are still missing in the file
	SnapshotArrived                 //
	SnapshotStreamFailed            // its stream broke
	StartedEmpty                    // Member has run before, but its disk has nothing
	Unreachable                     // the peer does not take the connection
	EntryUndecodable                // Text: why an entry cannot be read
	WaitingForDefrag                // the request does
	WaitingForDisk                  // the tick waits: a member that saves does nothing else
	WaitingForLeader                // likewise
	WaitingForToken                 // likewise: the token is not known here yet
	WallClockSet                    // the time of a machine was set, which nothing looks at
	WatcherUnsynced                 // no progress is told to a watcher that has not been given everything
	WatchCreated                    //
	ReachabilityUnknown             // it is not known whether any run leads to the logs of a scene
	NewClusterBootstrapped          // Member begins another cluster: its disk is empty, and it was given another token
	TokenIgnored                    // Member goes on in the cluster that its disk names, whatever token it was given
	WALTailRepaired                 // Member removed the half-written end of its log
	WaitingForReady                 // the request does, until the member serves clients
	ReadinessPending                // a member that has started asks how far it must apply before it serves clients
	NumNoteCodes           = iota   // how many there are
)

// noteNames are the names of the codes: predicates look for them, and events as JSON have them.
var noteNames = [NumNoteCodes]string{
	AlarmRaised: "alarm_raised", AlarmDisarmed: "alarm_taken_back", RequestRetried: "asks_again",
	ConfirmingLeadership: "asks_majority", AuthChanged: "auth_changed", KeepAliveExpired: "client_gives_up",
	CompactionDone: "compaction_done", DefragNoSpace: "copy_refused", LessorPromoted: "counts_leases",
	DefragStarted: "defrag_begins", DefragDone: "defrag_done", FilesChanged: "files", ForwardedToLeader: "handed_on",
	HashMismatch: "hashes_differ", IndexAlreadyCommitted: "index_before", IndexAheadOfData: "index_early", LinkCut: "link_cut",
	LinkLossy: "link_lossy", LeadershipUnconfirmed: "not_sure", AttributesPublished: "publishes_name", ReceiverDown: "receiver_down",
	WrongAddress: "receiver_moved", RevokeSkipped: "revokes_nothing", PartialCommit: "rows_first",
	SnapshotArrived: "snapshot_arrived", SnapshotStreamFailed: "snapshot_broken", StartedEmpty: "starts_empty",
	WALTailRepaired: "tail_cut", Unreachable: "unreachable", EntryUndecodable: "unreadable",
	WaitingForDefrag: "waits_for_defrag", WaitingForDisk: "waits_for_disk",
	WaitingForLeader: "waits_for_leader", WaitingForToken: "waits_for_token", WallClockSet: "wall_clock",
	WatcherUnsynced: "watch_behind", WatchCreated: "watch_created",
	ReachabilityUnknown: "without_proof", NewClusterBootstrapped: "founds_another", TokenIgnored: "token_ignored",
	WaitingForReady: "waits_for_start", ReadinessPending: "serves_soon",
}

// String is the name of the code, such as "link_cut".
func (c NoteCode) String() string {
	if int(c) < len(noteNames) {
		return noteNames[c]
	}
	return "?"
}

// String is the note for Go programmers and predicates; empty when there is none.
func (n Note) String() string {
	switch {
	case n.Code == NoNote:
		return ""
	case n.Text != "":
		return n.Code.String() + " " + n.Text
	case n.Member != raft.None:
		return fmt.Sprintf("%v n%d", n.Code, n.Member)
	}
	return n.Code.String()
}

// ChangesAlarm says whether an alarm was raised or taken back in e.
func (e *Event) ChangesAlarm() bool {
	return e.Note.Code == AlarmRaised || e.Note.Code == AlarmDisarmed
}
