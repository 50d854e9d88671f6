package event

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Payload is the data specific to a kind of event: one of the types in this file, or a *control.Command. It is
// immutable.
type Payload interface{ IsPayload() }

// WALSave describes a write to the WAL. The data is in the page cache and not yet durable.
type WALSave struct {
	Term      raft.Term  // term of the last entry, or the member's term if there are no entries
	PrevIndex raft.Index // index of the entry that precedes those written
	Last      raft.Index // index of the last entry written, or 0 if there are none
	Snapshot  raft.Index // index of the snapshot recorded by this write, or 0
}

// SyncedIndex is the index of the last entry that an fsync makes durable, or 0 if it covers no entries.
type SyncedIndex raft.Index

// Applied describes an applied entry and the state of the store after it.
type Applied struct {
	Term           raft.Term
	Index          raft.Index // 0 if leases were revoked without going through the log
	N              int        // number of keys changed, plus leases revoked without the log
	Rev            int64
	Hash           uint64 // mvcc.Store.Digest
	AuthHash       uint64 // auth.Store.Digest, or 0 if users and roles have never changed
	LeasesExpired  bool   // whether the leases in Event.Leases expired
	LessorPromoted bool   // whether the member, as new leader, started tracking lease expiry
}

// Snapshot identifies a snapshot that was received, saved or installed.
type Snapshot struct {
	Term  raft.Term
	Index raft.Index
	Rev   int64 // revision of its backend, once installed
}

// ClientResult describes a response or a batch of watch events that a client received.
type ClientResult struct {
	Rev          int64
	N            int    // number of watch events
	Text         string // summary of the result or the watch events, from package apitext
	ReadOnly     bool   // whether the request was a read
	Serializable bool   // whether the read was served from one member's local state
}

// PeerStatus is a report to a member about a message that it sent to Peer.
type PeerStatus struct {
	Peer     raft.ID
	Snapshot raft.Index // index of the snapshot in the message, or 0 for other messages
}

// Revision is the revision of a corruption check, a compaction or a progress notification.
type Revision struct {
	Rev  int64
	Hash uint64 // hash of the member's own keys, for a corruption check
	N    int    // number of peers whose hashes could be compared
}

// Count is the amount of work in an event. Depending on the event's kind, it counts the changes in a backend commit,
// rows copied, files purged, leases found expired or proposed for revocation, or restore steps already completed.
type Count int

// Command returns the command that e executed, or nil.
func (e *Event) Command() *control.Command {
	c, _ := e.Payload.(*control.Command)
	return c
}

// WALSave returns e's payload if it is a WALSave, and otherwise the zero value.
func (e *Event) WALSave() WALSave { return payload[WALSave](e) }

// Applied returns e's payload if it is an Applied, and otherwise the zero value.
func (e *Event) Applied() Applied { return payload[Applied](e) }

// Snapshot returns e's payload if it is a Snapshot, and otherwise the zero value.
func (e *Event) Snapshot() Snapshot { return payload[Snapshot](e) }

// ClientResult returns e's payload if it is a ClientResult, and otherwise the zero value.
func (e *Event) ClientResult() ClientResult { return payload[ClientResult](e) }

// payload returns e's payload if it is a *T, and otherwise the zero value.
func payload[T any](e *Event) (t T) {
	if what, is := any(e.Payload).(*T); is {
		t = *what
	}
	return t
}

// IsPayload implements Payload.
func (*WALSave) IsPayload() {}

// IsPayload implements Payload.
func (SyncedIndex) IsPayload() {}

// IsPayload implements Payload.
func (*Applied) IsPayload() {}

// IsPayload implements Payload.
func (*Snapshot) IsPayload() {}

// IsPayload implements Payload.
func (*ClientResult) IsPayload() {}

// IsPayload implements Payload.
func (*PeerStatus) IsPayload() {}

// IsPayload implements Payload.
func (*Revision) IsPayload() {}

// IsPayload implements Payload.
func (Count) IsPayload() {}
