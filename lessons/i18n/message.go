package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// letters are what messages between members are called, and brings is what they bring.
var letters, brings = Texts("message.*"), Texts("message-detail.*")

// Message names a message by its sender and what it brings: "n2's entry 7 (term 3)".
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
	return locale.Format(brings[key][l],
		"who", Member(m.From), "term", strconv.FormatUint(uint64(m.Term), 10), "entries", span(l, first, last),
		"index", strconv.FormatUint(uint64(m.Index), 10), "commit", strconv.FormatUint(uint64(m.Commit), 10),
		"snapshot", strconv.FormatUint(uint64(snapshot), 10),
	)
}
