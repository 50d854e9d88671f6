package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// messageNames and messageDetails are indexed by the name of a raft.MessageType.
var messageNames, messageDetails = Texts("message.*"), Texts("message-detail.*")

// Message describes a message by its sender and contents: "n2's AppendEntries (entry 7, term 3)".
func Message(l Lang, m *transport.Message) string {
	key := m.Type.String()
	var first, last, snapshot raft.Index
	switch n := len(m.Entries); {
	case m.Type == raft.MsgApp && n == 0:
		key += ".empty"
	case m.Reject:
		key += ".no"
	case n > 0:
		first, last = m.Entries[0].Index, m.Entries[n-1].Index
	}
	if m.Snapshot != nil {
		snapshot = m.Snapshot.Meta.Index
	}
	return locale.Format(messageDetails[key][l],
		"who", Member(m.From), "term", strconv.FormatUint(uint64(m.Term), 10), "entries", entryRange(l, first, last),
		"index", strconv.FormatUint(uint64(m.Index), 10), "commit", strconv.FormatUint(uint64(m.Commit), 10),
		"snapshot", strconv.FormatUint(uint64(snapshot), 10),
	)
}
