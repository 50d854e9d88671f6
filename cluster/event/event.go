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

// Kind is what an event is: one atomic step of the world.
type Kind uint8

// The kinds of events. Numbers are part of event hashes: append, never renumber.
const (
	Tick             Kind = iota + 1 // a member's clock ticked
	Deliver                          // a message reached a member's inbox
	Handle                           // a member worked on the first message of its inbox
	Lost                             // a message reached a cut link or a member that is down
	WALWrite                         // entries or hard state went to the page cache
	FsyncStart                       // the disk began to make what is written durable
	FsyncDone                        // it is durable: answers leave
	Apply                            // one committed entry changed the store
	BatchStart                       // the backend began to commit its buffer
	BatchDone                        // one bbolt transaction made the buffer part of the file
	WatchSync                        // a round brought unsynced watchers forward
	ClientRequest                    // a client's request reached a member
	ClientResponse                   // an answer reached a client
	ClientTimeout                    // a client stopped waiting; the outcome is unknown
	WatchEvent                       // a batch of changes reached a watching client
	UserCommand                      // the user gave a command
	LeaseCheck                       // a leader found leases expired, or checkpoints due
	LeaseExpire                      // a leader proposed to revoke leases that have expired
	CompactBatch                     // a batch of a compaction left the file
	DefragStep                       // a defragmentation copied rows, or put the copy in the place of the file
	PeerRequest                      // a member's question reached another one, outside of Raft
	PeerResponse                     // its answer came back
	KeepAliveDue                     // a client asked again for its lease
	AutoCompact                      // the leader asked for the compaction that its flags want
	CorruptCheck                     // the leader began to compare the members' hashes
	SnapshotReceived                 // the database of a leader is in a file of its own
	SnapshotInstall                  // that file replaced the member's database
	PeerReport                       // a member learnt that a peer does not listen, or how a snapshot fared
	MemberStop                       // a member that was removed stopped for good
	SnapshotSave                     // a snapshot file was written, after a backend commit
	SnapshotDone                     // it is durable, and the WAL names it
	FilePurge                        // files that the member does not need any more were removed
	ProgressRequest                  // a watching client's question how far its watch is reached a member
	RestoreStep                      // a part of a data directory was made of a snapshot file, or the member on it started
	InitialCheck                     // a member compared its keys with the others' before it took part
	DeferredCommand                  // a member did what a command told several at once
	RequestTimeout                   // a member gave a request up that had taken too long
)

// RestoreSteps is how many steps a restore has before the member starts, which is one more.
const RestoreSteps = 7

// Event is one atomic step of the world: who did it, when and why, and what came of it. It is immutable once recorded.
// Salience and Stop are judgements about it, and no part of its hash.
type Event struct {
	ID             uint64 // position in the history of its branch, from 1
	At             clock.Time
	Member         raft.ID // the member that did it; 0: the world or a client
	Incarnation    uint32  // that member's incarnation: 1, then one more with every restart
	Kind           Kind
	Level          Level
	Milestone      bool               // a moment of the story at which the commands next and prev stop: judgement, as Salience is
	DiskFailed     bool               // the disk refused what this was to do, and Err says why
	Roles          Roles              // every member's role after the event; not part of the hash
	Causes         [2]uint64          // IDs of the events without which it would not have happened; 0 is none
	Op             api.OpID           // the client operation that it serves, if any
	Msg            *transport.Message // that arrived, was handled or lost, or whose fate the sender learnt
	Sent           []*transport.Message
	Trace          []raft.TraceEvent // what the member did in it, with the rules it followed
	DroppedEntries []raft.Entry      // what the member's log lost for good: a leader's entries, or its snapshot, took the place
	Leases         []lease.ID        // that were renewed, checkpointed or ended in it, or that the member wants to end
	Changes        []fault.Change    // what a command did to the world
	Err            string            // an error or a refusal in etcd's words; empty: it went well
	Note           Note              // what else came of it
	Lock           *LockTransition   // what it means for a lock or an election, or nil
	Payload        Payload           // what it tells beside that, such as the entry that was applied; nil for most events
}

// HasProposal says whether the member put an entry into its log.
func (e *Event) HasProposal() bool {
	return slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceProposed })
}

// EffectiveKind is the kind of what was done: 0 where the disk refused it. A command was carried out in any case.
func (e *Event) EffectiveKind() Kind {
	if e.DiskFailed && e.Kind != UserCommand {
		return 0
	}
	return e.Kind
}
