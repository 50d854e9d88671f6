package event

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Payload is what an event tells beyond the fields that all events share: one of the types of this file or the Command
// that was given, and nil for most. It belongs to one event, and is as immutable.
type Payload interface{ IsPayload() }

// WALSave is what a write put into the WAL. It is in the page cache, and not yet durable.
type WALSave struct {
	Term      raft.Term  // of the newest entry; without entries, that of the member
	PrevIndex raft.Index // the entries begin behind this one
	Last      raft.Index // and end with this one; 0: there are none
	Snapshot  raft.Index // the WAL says from now on that the log begins behind it; 0: as before
}

// SyncedIndex is the newest entry among what an fsync makes durable; 0: there is none.
type SyncedIndex raft.Index

// Applied is the entry that a member applied, and its store behind that.
type Applied struct {
	Term           raft.Term
	Index          raft.Index // 0: a member ended leases without the log
	N              int        // keys that changed, and leases that ended without the log
	Rev            int64
	Hash           uint64 // mvcc.Store.Digest
	Auth           uint64 // auth.Store.Digest; 0 before the first change of users or roles
	LeasesExpired  bool   // Event.Leases have ended
	LessorPromoted bool   // the leader began to count the time of leases
}

// Snapshot is where in the log a snapshot stands that was received, written or installed.
type Snapshot struct {
	Term  raft.Term
	Index raft.Index
	Rev   int64 // of its database, once that is the member's
}

// ClientResult is what a client was answered, or what a watch delivered.
type ClientResult struct {
	Rev          int64
	N            int    // changes that the watch delivered
	Text         string // Op.Text, or these changes
	ReadOnly     bool   // the client only reads
	Serializable bool   // and asked one member and no other
}

// PeerStatus is what a member heard of a peer to which it had sent something.
type PeerStatus struct {
	Peer     raft.ID
	Snapshot raft.Index // that it had sent; 0: another message
}

// Revision is the revision that members speak of: one where they compare their keys, up to which they compact, or which
// a client shall hear.
type Revision struct {
	Rev  int64
	Hash uint64 // of the member's own keys, if it compares them
	N    int    // with how many others it could compare them
}

// Count is how much was done at once: changes of a backend batch, rows of a copy, files that went, leases that were
// found or proposed, or the parts of a restore that were done before.
type Count int

// Command is the command that was given with e, or nil.
func (e *Event) Command() *control.Command {
	c, _ := e.Payload.(*control.Command)
	return c
}

// WALSave is what e wrote into the WAL; zero: nothing.
func (e *Event) WALSave() WALSave { return payload[WALSave](e) }

// Applied is what e applied; zero: nothing.
func (e *Event) Applied() Applied { return payload[Applied](e) }

// Snapshot is the snapshot that e is about; zero: none.
func (e *Event) Snapshot() Snapshot { return payload[Snapshot](e) }

// ClientResult is what a client heard in e; zero: nothing.
func (e *Event) ClientResult() ClientResult { return payload[ClientResult](e) }

// payload is what e tells if that is a T, and else the zero value.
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
