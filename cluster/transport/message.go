package transport

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Message is a raft message on its way. It is immutable once sent.
type Message struct {
	raft.Message
	ID                uint64 // counts up over the whole run
	SenderIncarnation uint32 // incarnation of the sender
	ClusterID         uint64 // the cluster ID of the sender
	SentAt            clock.Time
	SentBy            uint64   // ID of the event to which it is due: a promise to that which made it durable
	Op                api.OpID // the client operation that it serves, if any
	Duplicate         bool     // made by the command dup
	Size              int64    // of MsgSnap: bytes of the database that it brings
	Routine           bool     // a heartbeat, or its answer, after the first two of a leader: shown only at level Bytes

	Database *mvcc.Backend // of MsgSnap: that database; it is never opened, only cloned
}

// InFlight is a message that has been sent and not yet delivered.
type InFlight struct {
	*Message
	DeliverAt clock.Time // when it will arrive; of a held message: when it would have
	Held      bool
	Lost      bool // as things are it will not arrive: link cut or lossy, wrong address or wrong cluster
}

// MessageSelector names messages on their way: the one with an ID, or without it those of some links, and of some types if
// there are any.
type MessageSelector struct {
	MsgID uint64
	LinkSelector
	Types []raft.MessageType
}

// Matches says whether a message is among them.
func (w *MessageSelector) Matches(m *Message) bool {
	if w.MsgID != 0 {
		return m.ID == w.MsgID
	}
	return w.Covers(m.From, m.To) && (len(w.Types) == 0 || slices.Contains(w.Types, m.Type))
}
