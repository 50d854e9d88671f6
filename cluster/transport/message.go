package transport

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Message is a Raft message with the simulator's metadata. It is immutable once sent.
type Message struct {
	raft.Message
	ID                uint64 // sequence number within the run
	SenderIncarnation uint32
	ClusterID         uint64 // sender's cluster ID
	SentAt            clock.Time
	SendEvent         uint64   // ID of the event that caused the message, or of the fsync that it waited for
	Op                api.OpID // client operation to which the message belongs, or 0
	Duplicate         bool     // whether the "dup" command created it
	Size              int64    // size in bytes of the database in a MsgSnap
	// Routine marks heartbeats and their responses after a leader's first two. They are shown only at event.LevelBytes.
	Routine bool

	Database *mvcc.Backend // database in a MsgSnap; shared, so clone it before opening it
}

// InFlight is a message that has been sent but not yet delivered.
type InFlight struct {
	*Message
	DeliverAt clock.Time // arrival time; for a held message, the time it would have arrived
	Held      bool
	Lost      bool // whether the message will be dropped unless conditions change
}

// MessageSelector selects messages in flight: the one with MsgID if that is not 0, and otherwise those on the selected
// links. If Types is not empty, only messages of those types match.
type MessageSelector struct {
	MsgID uint64
	LinkSelector
	Types []raft.MessageType
}

// Matches reports whether m is selected.
func (w *MessageSelector) Matches(m *Message) bool {
	if w.MsgID != 0 {
		return m.ID == w.MsgID
	}
	return w.Covers(m.From, m.To) && (len(w.Types) == 0 || slices.Contains(w.Types, m.Type))
}
