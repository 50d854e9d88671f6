package state

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/watch"
)

// Process is a member as a program finds it at its port.
type Process struct {
	Up, Paused  bool
	Incarnation uint32             // another one is another process: connections to the one before are gone
	Header      api.ResponseHeader // that an answer would have now
	Revision    int64              // in it
}

// MemberView is one member.
type MemberView struct {
	ID              raft.ID
	Up              bool
	Paused          bool
	DownReason      string // why it is down: "crashed", "power off", or why it refused to start
	Incarnation     uint32
	ClusterID       uint64    // the ID of the cluster to which it belongs
	Raft            raft.View // of a member that is down: the last before it went
	Inbox           []*transport.Message
	Disk            DiskView
	PendingApplies  int        // committed entries that wait to be applied
	Store           *mvcc.View // nil while down
	BackendBusy     bool       // a backend commit is running
	Watchers        []watch.Watcher
	PendingRequests int // client requests that wait for an answer
	MaintenanceView
	Internals

	Members         []mvcc.Member        // the members of the cluster, as far as this one has applied changes; in order of ID
	Removed         []uint64             // the IDs that may never join again
	Receiving       []*transport.Message // snapshots whose database is being written to a file
	InitialCheck    bool                 // it compares its keys with the others' before it takes part
	Serving         bool                 // it answers clients; one that has just started does not yet
	Installing      bool                 // a received database is about to replace the member's own
	PendingSnapshot raft.Index           // a snapshot file up to here is being written; 0 is none
	SnapshotIndex   raft.Index           // the newest snapshot that the WAL names
}

// IsLeader says whether the member is up and believes that it is the leader.
func (m *MemberView) IsLeader() bool { return m.Up && m.Raft.Role == raft.Leader }

// ElectionTimer is how many ticks the member's election timer has left. Leaders and learners start no election: theirs means
// nothing. At the very start no member has read the voters yet.
func (m *MemberView) ElectionTimer() (ticks int, runs bool) {
	conf := &m.Raft.Conf
	votes := len(conf.Voters) == 0 || slices.Contains(conf.Voters, m.ID) || slices.Contains(conf.VotersOutgoing, m.ID)
	return max(0, m.Raft.Timeout-m.Raft.Elapsed), votes && m.Up && !m.IsLeader()
}
