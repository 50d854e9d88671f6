package state

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/watch"
)

// Process is the part of a member's state that the gRPC server needs to accept connections and fill in response
// headers.
type Process struct {
	Up, Paused  bool
	Serving     bool               // whether the member has joined the cluster and accepts connections
	Incarnation uint32             // changes on restart, which closes all connections
	Header      api.ResponseHeader // header that a response would have now
	Revision    int64              // revision for that header
}

// MemberView is a read-only copy of one member's state.
type MemberView struct {
	ID              raft.ID
	Up              bool
	Paused          bool
	Stopping        bool   // whether the member is still up after SIGTERM
	DownReason      string // one of the Down constants or an error message; empty while up
	Incarnation     uint32
	ClusterID       uint64    // cluster to which the member belongs
	Raft            raft.View // last known state if the member is down
	Inbox           []*transport.Message
	Disk            DiskView
	PendingApplies  int        // number of entries committed but not yet applied
	Store           *mvcc.View // nil while the member is down
	BackendBusy     bool       // whether a backend commit is in progress
	Watchers        []watch.Watcher
	PendingRequests int // number of client requests awaiting a response
	MaintenanceView
	Internals

	Members         []mvcc.Member        // membership as this member has applied it, sorted by ID
	Removed         []uint64             // IDs of removed members, which may not rejoin
	Receiving       []*transport.Message // snapshot messages whose database is being saved
	InitialCheck    bool                 // whether the startup corruption check is in progress
	Serving         bool                 // whether the member is ready to serve clients
	Installing      bool                 // whether a received snapshot is about to be installed
	PendingSnapshot raft.Index           // index of the snapshot being written, or 0
	SnapshotIndex   raft.Index           // index of the latest snapshot recorded in the WAL
}

// IsLeader reports whether the member is up and believes that it is the leader.
func (m *MemberView) IsLeader() bool { return m.Up && m.Raft.Role == raft.Leader }

// ElectionTimer returns the number of ticks left on the member's election timer. The timer does not run on a leader, a
// learner or a member that is down. A member that has no configuration yet counts as a voter.
func (m *MemberView) ElectionTimer() (ticks int, runs bool) {
	conf := &m.Raft.Conf
	votes := len(conf.Voters) == 0 || slices.Contains(conf.Voters, m.ID) || slices.Contains(conf.VotersOutgoing, m.ID)
	return max(0, m.Raft.Timeout-m.Raft.Elapsed), votes && m.Up && !m.IsLeader()
}
