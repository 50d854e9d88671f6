package event

import (
	"fmt"

	"etcdscope/raft"
)

// Note is an additional outcome of an event, as a code with parameters that package i18n turns into text. Errors are
// reported in Event.Err instead.
type Note struct {
	Code   NoteCode
	Member raft.ID // member that the note refers to
	N      int64   // count or identifier, depending on Code
	Text   string  // file names or an underlying error, depending on Code
}

// NoteCode is the kind of a Note.
type NoteCode uint8

// The note codes. The values are part of event hashes: append new ones and never renumber.
const (
	NoNote               NoteCode = iota
	AlarmRaised                   // alarm N was raised for Member
	AlarmDisarmed                 // alarm N was deactivated for Member
	RequestRetried                // the client resent its request
	ConfirmingLeadership          // a leader that was inactive checks with a quorum before revoking leases
	AuthChanged                   // users or roles changed; N is the new auth revision
	KeepAliveExpired              // the client concluded from its own clock that its lease has expired
	CompactionDone
	DefragNoSpace         // the disk has no space for the defragmented copy, so the old file stays
	LessorPromoted        // a new leader started tracking the expiry of N leases
	DefragStarted         // the store is locked for defragmentation
	DefragDone            // the defragmented copy replaced the backend file
	FilesChanged          // Text lists the files that were written or deleted
	ForwardedToLeader     // the request was forwarded to the leader
	HashMismatch          // the hash of Member's store differs
	IndexAlreadyCommitted // the consistent index was committed before the changes that it covers
	IndexAheadOfData      // the backend has the latest consistent index but not yet its changes
	LinkCut               // the message was dropped by a cut link
	LinkLossy             // the message was dropped by a lossy link
	LeadershipUnconfirmed // the member is not sure that it is the leader; the requester will retry
	AttributesPublished   // a newly added member published its name and client URLs
	ReceiverDown          // the message was dropped because its receiver is down
	WrongAddress          // the message was sent to the wrong peer URL
	RevokeSkipped         // the member is no longer the leader, so it does not revoke the leases
	PartialCommit         // the backend commit did not yet include the keys and consistent index
	SnapshotArrived
	SnapshotStreamFailed // the transfer of a snapshot failed
	StartedEmpty         // Member has run before, but started with an empty data directory
	Unreachable          // the peer refused the connection
	EntryUndecodable     // an entry cannot be decoded; Text is the error
	WaitingForDefrag     // the request waits for a defragmentation to finish
	WaitingForDisk       // the tick is delayed because the member is blocked on its WAL
	WaitingForLeader     // the request waits until there is a leader
	WaitingForToken      // the request waits until the member has applied its auth token
	WallClockSet         // the time of day was changed, which has no effect
	WatcherUnsynced      // no progress notification is sent because the watcher is not caught up
	WatchCreated
	ReachabilityUnknown           // the initial state was not proved to be reachable
	NewClusterBootstrapped        // Member had no data and a different token, so it started a new cluster
	TokenIgnored                  // Member ignored its token because its data directory is initialized
	WALTailRepaired               // Member truncated a torn record at the end of its WAL
	WaitingForReady               // the request waits until the member is ready to serve clients
	ReadinessPending              // a starting member asked how far it must apply before serving clients
	ExitedCleanly                 // Member committed its backend and exited after SIGTERM
	NumNoteCodes           = iota // number of note codes
)

// noteNames holds the names of the codes. They appear in predicates and JSON output, so they must not change.
var noteNames = [NumNoteCodes]string{
	AlarmRaised: "alarm_raised", AlarmDisarmed: "alarm_taken_back", RequestRetried: "asks_again",
	ConfirmingLeadership: "asks_majority", AuthChanged: "auth_changed", KeepAliveExpired: "client_gives_up",
	CompactionDone: "compaction_done", DefragNoSpace: "copy_refused", LessorPromoted: "counts_leases",
	DefragStarted: "defrag_begins", DefragDone: "defrag_done", FilesChanged: "files", ForwardedToLeader: "handed_on",
	HashMismatch: "hashes_differ", IndexAlreadyCommitted: "index_before", IndexAheadOfData: "index_early",
	LinkCut:   "link_cut",
	LinkLossy: "link_lossy", LeadershipUnconfirmed: "not_sure", AttributesPublished: "publishes_name",
	ReceiverDown: "receiver_down",
	WrongAddress: "receiver_moved", RevokeSkipped: "revokes_nothing", PartialCommit: "rows_first",
	SnapshotArrived: "snapshot_arrived", SnapshotStreamFailed: "snapshot_broken", StartedEmpty: "starts_empty",
	WALTailRepaired: "tail_cut", Unreachable: "unreachable", EntryUndecodable: "unreadable",
	WaitingForDefrag: "waits_for_defrag", WaitingForDisk: "waits_for_disk",
	WaitingForLeader: "waits_for_leader", WaitingForToken: "waits_for_token", WallClockSet: "wall_clock",
	WatcherUnsynced: "watch_behind", WatchCreated: "watch_created",
	ReachabilityUnknown: "without_proof", NewClusterBootstrapped: "founds_another", TokenIgnored: "token_ignored",
	WaitingForReady: "waits_for_start", ReadinessPending: "serves_soon", ExitedCleanly: "exited",
}

// String returns the name of the code, such as "link_cut".
func (c NoteCode) String() string {
	if int(c) < len(noteNames) {
		return noteNames[c]
	}
	return "?"
}

// String returns the code's name followed by its text or member, as predicates see it. It returns "" for NoNote.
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

// ChangesAlarm reports whether e raised or disarmed an alarm.
func (e *Event) ChangesAlarm() bool {
	return e.Note.Code == AlarmRaised || e.Note.Code == AlarmDisarmed
}
