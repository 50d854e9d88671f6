package event

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Kind is the kind of an Event.
type Kind uint8

// The kinds of events. The values are part of event hashes: append new ones and never renumber.
const (
	Tick             Kind = iota + 1 // a member's clock ticked
	Deliver                          // a message reached a member's inbox
	Handle                           // a member processed the first message in its inbox
	Lost                             // a message was dropped by its link or its receiver
	WALWrite                         // entries or the HardState were written to the page cache
	FsyncStart                       // an fsync of the WAL started
	FsyncDone                        // the fsync finished, and messages waiting for it were sent
	Apply                            // a committed entry was applied
	BatchStart                       // a backend commit started
	BatchDone                        // a backend commit finished
	WatchSync                        // unsynced watchers were sent a batch of events
	ClientRequest                    // a client's request reached a member
	ClientResponse                   // a response reached a client
	ClientTimeout                    // a client timed out; the outcome is unknown
	WatchEvent                       // a watch response reached a client
	UserCommand                      // a command was executed; see IsInput
	LeaseCheck                       // the leader found expired leases or checkpoints that are due
	LeaseExpire                      // the leader proposed revoking expired leases
	CompactBatch                     // a compaction deleted a batch of rows
	DefragStep                       // a defragmentation copied rows, or replaced the file with the copy
	PeerRequest                      // a non-Raft request from a peer reached a member
	PeerResponse                     // the response to a PeerRequest arrived
	KeepAliveDue                     // a client sent its next keep-alive
	AutoCompact                      // the leader proposed an automatic compaction
	CorruptCheck                     // the leader started a corruption check
	SnapshotReceived                 // a snapshot from the leader was saved to a file
	SnapshotInstall                  // a received snapshot file replaced the member's backend
	PeerReport                       // a member learned that a peer is unreachable, or the status of a snapshot
	MemberStop                       // a removed member shut down
	SnapshotSave                     // a snapshot file was written, after a backend commit
	SnapshotDone                     // the snapshot file is durable and recorded in the WAL
	FilePurge                        // obsolete WAL segments or snapshot files were deleted
	ProgressRequest                  // a watch progress request reached a member
	RestoreStep                      // a restore completed one step, or started the member
	InitialCheck                     // a member ran its corruption check at startup
	DeferredCommand                  // a member executed its part of a command for several members
	RequestTimeout                   // a request timed out on the server
	Shutdown                         // a member that received SIGTERM began to transfer its leadership, or exited
)

// RestoreSteps is the number of RestoreStep events that precede the one in which the member starts.
const RestoreSteps = 7

// Event is one atomic step of the simulation. It is immutable once recorded. Level and Milestone are for presentation
// only and are not part of its hash.
type Event struct {
	ID             uint64 // position in the branch's history, starting at 1
	At             clock.Time
	Member         raft.ID // member that acted, or 0 for a client or the simulator
	Incarnation    uint32  // incarnation of Member, incremented on each start
	Kind           Kind
	Level          Level
	Milestone      bool               // whether the commands "next" and "prev" stop here
	DiskFailed     bool               // whether a disk error, given in Err, prevented the step
	Roles          Roles              // every member's role after the event; not part of the hash
	Causes         [2]uint64          // IDs of the events that directly caused this one, or 0
	Op             api.OpID           // client operation to which the event belongs, or 0
	Msg            *transport.Message // message that was delivered, handled, lost or reported on
	Sent           []*transport.Message
	Trace          []raft.TraceEvent // actions of the member's Raft node, with the rule behind each
	DroppedEntries []raft.Entry      // log entries lost to truncation or to a snapshot
	Leases         []lease.ID        // leases renewed, checkpointed, revoked or found expired
	Changes        []fault.Change    // effects of a command
	Err            string            // error message in etcd's wording, or "" on success
	Note           Note              // additional outcome, if any
	Lock           *LockTransition   // effect on a lock or election, or nil
	Payload        Payload           // data specific to Kind, or nil
}

// HasProposal reports whether a leader appended a proposal to its log in e.
func (e *Event) HasProposal() bool {
	return slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceProposed })
}

// EffectiveKind returns e.Kind, or 0 if a disk error prevented the step. Commands always count as executed.
func (e *Event) EffectiveKind() Kind {
	if e.DiskFailed && e.Kind != UserCommand {
		return 0
	}
	return e.Kind
}
