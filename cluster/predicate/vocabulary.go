package predicate

import (
	"strconv"
	"strings"

	"etcdscope/raft"
)

// IsDigits reports whether s is a non-empty string of ASCII digits.
func IsDigits(s string) bool {
	return s != "" && strings.Trim(s, "0123456789") == ""
}

// MemberNames returns the names n1, n2, ... of a cluster of the given size.
func MemberNames(nodes int) []string {
	out := make([]string, nodes)
	for i := range out {
		out[i] = MemberName(raft.ID(i + 1))
	}
	return out
}

// MemberName returns the display name of a member, such as n1.
func MemberName(id raft.ID) string { return "n" + strconv.FormatUint(uint64(id), 10) }

// MessageKinds lists the short name and etcd's name of each Raft message type, sorted by short name. Both are accepted.
var MessageKinds = []struct {
	Name, Etcd string
	kind       raft.MessageType
}{
	{"ack", "MsgAppResp", raft.MsgAppResp},
	{"append", "MsgApp", raft.MsgApp},
	{"heartbeat", "MsgHeartbeat", raft.MsgHeartbeat},
	{"heartbeatresp", "MsgHeartbeatResp", raft.MsgHeartbeatResp},
	{"prevote", "MsgPreVote", raft.MsgPreVote},
	{"prevoteresp", "MsgPreVoteResp", raft.MsgPreVoteResp},
	{"propose", "MsgProp", raft.MsgProp},
	{"readindex", "MsgReadIndex", raft.MsgReadIndex},
	{"readindexresp", "MsgReadIndexResp", raft.MsgReadIndexResp},
	{"snapshot", "MsgSnap", raft.MsgSnap},
	{"timeoutnow", "MsgTimeoutNow", raft.MsgTimeoutNow},
	{"transfer", "MsgTransferLeader", raft.MsgTransferLeader},
	{"vote", "MsgVote", raft.MsgVote},
	{"voteresp", "MsgVoteResp", raft.MsgVoteResp},
}

// KindNames returns the sorted short names of the message types.
func KindNames() []string {
	out := make([]string, len(MessageKinds))
	for i, k := range MessageKinds {
		out[i] = k.Name
	}
	return out
}

// KindOf returns the message type with the given short name or etcd name. The latter is case-insensitive.
func KindOf(text string) (raft.MessageType, bool) {
	for _, k := range MessageKinds {
		if k.Name == text || strings.EqualFold(k.Etcd, text) {
			return k.kind, true
		}
	}
	return 0, false
}

// KindName returns the short name of a message type, or "unknown".
func KindName(t raft.MessageType) string {
	for _, k := range MessageKinds {
		if k.kind == t {
			return k.Name
		}
	}
	return "unknown"
}
