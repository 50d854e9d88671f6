package predicate

import (
	"strconv"
	"strings"

	"etcdscope/raft"
)

// IsDigits says whether s is a whole number.
func IsDigits(s string) bool {
	return s != "" && strings.Trim(s, "0123456789") == ""
}

// MemberNames lists n1 to the last member.
func MemberNames(nodes int) []string {
	out := make([]string, nodes)
	for i := range out {
		out[i] = MemberName(raft.ID(i + 1))
	}
	return out
}

// MemberName is what people call a member, such as n1.
func MemberName(id raft.ID) string { return "n" + strconv.FormatUint(uint64(id), 10) }

// MessageKinds are the words for message types, in order of name; etcd's own names (MsgApp, …) are understood too.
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

// KindNames lists the words for message types, sorted.
func KindNames() []string {
	out := make([]string, len(MessageKinds))
	for i, k := range MessageKinds {
		out[i] = k.Name
	}
	return out
}

// KindOf is the kind of message that a word means, ours or etcd's.
func KindOf(text string) (raft.MessageType, bool) {
	for _, k := range MessageKinds {
		if k.Name == text || strings.EqualFold(k.Etcd, text) {
			return k.kind, true
		}
	}
	return 0, false
}

// KindName is our word for a kind of message.
func KindName(t raft.MessageType) string {
	for _, k := range MessageKinds {
		if k.kind == t {
			return k.Name
		}
	}
	return "unknown"
}
