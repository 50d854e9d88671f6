package raft

import (
	"fmt"
	"math/bits"
	"strings"
)

// ID identifies a member of the cluster. IDs are never reused.
type ID uint64

// None is the ID that means no member, as in "no vote" or "no leader".
const None ID = 0

// Term is a Raft term number (Raft §5.1). A member's term never decreases.
type Term uint64

// Index is a position in the log; the first entry has index 1.
type Index uint64

// EntryType is the type of an entry's data. The values match raftpb.EntryType.
type EntryType uint8

// The entry types.
const (
	EntryNormal       EntryType = 0
	EntryConfChange   EntryType = 1
	EntryConfChangeV2 EntryType = 2
)

// Entry is an entry of the replicated log. Data must not be modified after the entry is created.
type Entry struct {
	Term  Term
	Index Index
	Type  EntryType
	Data  []byte
}

// HardState is the state that a member must persist (Raft §5, figure 2), plus the commit index, as in etcd.
type HardState struct {
	Term   Term
	Vote   ID
	Commit Index // may be stale on disk, because etcd does not sync when only Commit changes
}

// ConfState is a cluster configuration. It is joint if VotersOutgoing is not empty. All lists are sorted.
type ConfState struct {
	Voters, Learners, VotersOutgoing, LearnersNext []ID
	AutoLeave                                      bool
}

// SnapshotMeta holds the index and term of the last entry included in a snapshot, and the configuration at that entry.
type SnapshotMeta struct {
	Index Index
	Term  Term
	Conf  ConfState
}

// Snapshot is the state of the state machine at one index. Data is opaque to this package.
type Snapshot struct {
	Meta SnapshotMeta
	Data []byte
}

// MessageType is the type of a message. The names and values match raftpb.MessageType.
type MessageType uint8

// The types of the messages exchanged between members.
const (
	MsgProp           MessageType = 2
	MsgApp            MessageType = 3
	MsgAppResp        MessageType = 4
	MsgVote           MessageType = 5
	MsgVoteResp       MessageType = 6
	MsgSnap           MessageType = 7
	MsgHeartbeat      MessageType = 8
	MsgHeartbeatResp  MessageType = 9
	MsgTransferLeader MessageType = 13
	MsgTimeoutNow     MessageType = 14
	MsgReadIndex      MessageType = 15
	MsgReadIndexResp  MessageType = 16
	MsgPreVote        MessageType = 17
	MsgPreVoteResp    MessageType = 18
)

// Message is a message from one member to another, modeled on raftpb.Message. It must not be modified after it has been
// returned in a Ready.
type Message struct {
	Type       MessageType
	Reject     bool
	Transfer   bool // MsgVote: part of a leadership transfer, so voters ignore the leader lease
	From, To   ID
	Term       Term
	LogTerm    Term  // MsgApp, MsgVote: term of the entry at Index; rejected MsgAppResp: term at RejectHint
	Index      Index // MsgApp: index before Entries; MsgVote: last index; MsgAppResp: matched or rejected index
	Entries    []Entry
	Commit     Index
	RejectHint Index  // rejected MsgAppResp: highest index at which the logs may match
	Context    uint64 // heartbeats and ReadIndex messages: ID of the read round or request, or 0
	Snapshot   *Snapshot
	Origin     Origin // for the driver's use; ignored by this package and not part of the wire format
}

// Origin identifies the event and the client operation that caused a message. The driver sets it with Node.SetOrigin.
type Origin struct{ Event, Op uint64 }

var messageTypeNames = [...]string{
	MsgProp: "MsgProp", MsgApp: "MsgApp", MsgAppResp: "MsgAppResp", MsgVote: "MsgVote", MsgVoteResp: "MsgVoteResp",
	MsgSnap: "MsgSnap", MsgHeartbeat: "MsgHeartbeat", MsgHeartbeatResp: "MsgHeartbeatResp",
	MsgTransferLeader: "MsgTransferLeader", MsgTimeoutNow: "MsgTimeoutNow", MsgReadIndex: "MsgReadIndex",
	MsgReadIndexResp: "MsgReadIndexResp", MsgPreVote: "MsgPreVote", MsgPreVoteResp: "MsgPreVoteResp",
}

// String returns etcd's name for the type.
func (t MessageType) String() string {
	if int(t) < len(messageTypeNames) && messageTypeNames[t] != "" {
		return messageTypeNames[t]
	}
	return fmt.Sprintf("MessageType(%d)", uint8(t))
}

// isResponse reports whether t is a response type. Responses are accepted only from known peers.
func (t MessageType) isResponse() bool {
	switch t {
	case MsgAppResp, MsgVoteResp, MsgHeartbeatResp, MsgReadIndexResp, MsgPreVoteResp:
		return true
	}
	return false
}

// fromLeader reports whether t is MsgApp, MsgHeartbeat or MsgSnap, which identify their sender as the leader.
func (t MessageType) fromLeader() bool { return t == MsgApp || t == MsgHeartbeat || t == MsgSnap }

// String formats the message on one line, such as "1>2 MsgApp t3 prev 4/t2 entries 5-6 commit 4". An index and its term
// are written as INDEX/tTERM.
func (m Message) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%d>%d %v", m.From, m.To, m.Type)
	if m.Term > 0 {
		fmt.Fprintf(&b, " t%d", m.Term)
	}
	m.writePosition(&b)
	switch n := len(m.Entries); {
	case n == 1:
		fmt.Fprintf(&b, " entry %d", m.Entries[0].Index)
	case n > 1:
		fmt.Fprintf(&b, " entries %d-%d", m.Entries[0].Index, m.Entries[n-1].Index)
	}
	if m.Commit > 0 {
		fmt.Fprintf(&b, " commit %d", m.Commit)
	}
	if m.Context > 0 {
		fmt.Fprintf(&b, " context %d", m.Context)
	}
	if m.Transfer {
		b.WriteString(" transfer")
	}
	return b.String()
}

func (m Message) writePosition(b *strings.Builder) {
	switch m.Type {
	case MsgApp:
		fmt.Fprintf(b, " prev %d/t%d", m.Index, m.LogTerm)
	case MsgVote, MsgPreVote:
		fmt.Fprintf(b, " last %d/t%d", m.Index, m.LogTerm)
	case MsgAppResp:
		if m.Reject {
			fmt.Fprintf(b, " reject %d hint %d/t%d", m.Index, m.RejectHint, m.LogTerm)
		} else {
			fmt.Fprintf(b, " stored %d", m.Index)
		}
	case MsgVoteResp, MsgPreVoteResp:
		if m.Reject {
			b.WriteString(" refuse")
		} else {
			b.WriteString(" grant")
		}
	case MsgReadIndexResp:
		fmt.Fprintf(b, " index %d", m.Index)
	case MsgSnap:
		if m.Snapshot != nil {
			fmt.Fprintf(b, " snapshot %d/t%d", m.Snapshot.Meta.Index, m.Snapshot.Meta.Term)
		}
	}
}

// size returns the encoded size of the entry as a raftpb.Entry, which is the size that etcd's limits apply to.
func (e *Entry) size() uint64 {
	n := 2 + varint(uint64(e.Term)) + varint(uint64(e.Index))
	if e.Type != EntryNormal {
		n += 2
	}
	if e.Data != nil {
		n += 1 + varint(uint64(len(e.Data))) + len(e.Data)
	}
	return uint64(n)
}

// size returns the sum of the encoded sizes of entries.
func size(entries []Entry) (bytes uint64) {
	for i := range entries {
		bytes += entries[i].size()
	}
	return bytes
}

// varint returns the size of v in bytes when encoded as a protobuf varint.
func varint(v uint64) int { return (bits.Len64(v|1) + 6) / 7 }

// payload returns the total size of the entries' data in bytes.
func payload(entries []Entry) (bytes uint64) {
	for i := range entries {
		bytes += uint64(len(entries[i].Data))
	}
	return bytes
}
