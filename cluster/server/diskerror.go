package server

import (
	"fmt"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// fail stops a member that cannot trust its disk.
func (m *Server) fail(what string, err error, e *event.Event) {
	e.Err, e.DiskFailed = err.Error(), true
	m.kill(what+err.Error(), e.ID)
}

// commitBeyondLog is the rule that Raft reports when a leader tells the member to commit an entry that it does not
// have.
const commitBeyondLog = "commit-within-log"

// losesLog ends a member that has lost entries which it had acknowledged, in the words of etcd's panic. In the paper,
// and in that profile, it goes on.
func (m *Server) losesLog(f *raft.TraceEvent) {
	if f.Rule.ID == commitBeyondLog && m.config.Profile == config.ProfileEtcd {
		m.lastWords = fmt.Sprintf(
			"tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?",
			f.Index,
			f.Old,
		)
	}
}
