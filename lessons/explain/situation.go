package explain

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/invariant"
	"etcdscope/raft"
)

// Kind identifies a type of Situation. Package i18n has the text for each kind.
type Kind uint8

// The kinds of situations. Their comments refer to fields of Situation, such as Member and Value.
const (
	Nothing Kind = iota // there is no cluster

	// Elections.
	NoLeader            // there is no leader, and a quorum's election timers are running
	PreVote             // Member is a pre-candidate
	Campaign            // Member is a candidate in Term
	SplitVote           // no candidate can win Term; Member and Peer split the votes
	AlreadyVoted        // Member rejected Peer because it has already voted in Term, which has a leader
	Elected             // Member won the election of Term
	Leading             // Member is leader and the cluster is idle
	SteppedDown         // Member stepped down on learning of Term, whose leader, if any, is Peer
	CheckQuorumFailed   // Member stepped down because it did not hear from a quorum
	LeaderWithoutQuorum // Member is leader but reaches too few members to commit
	SilentLeader        // a quorum does not hear the leader Member, because of HeartbeatFault
	TwoLeaders          // Member leads with a quorum, but Peer also believes it leads; Term is set if they share it
	NoQuorum            // only N members are connected, fewer than Quorum

	// Writes.
	WriteRequested    // Client requested Value, which has not reached the leader yet
	Replicating       // the leader Member is replicating Value
	CommitBlocked     // Member reaches too few members to commit Value
	SlowDisk          // Value is committed, but Client waits for the slow disk of Member
	PriorTermEntry    // a quorum stores Value, but its entry is from an earlier term
	Committed         // a quorum stores Value
	Applied           // the leader Member applied Value
	WriteAcknowledged // Client received a successful response for Value
	WriteTimedOut     // Client timed out waiting for Value
	ReadTimedOut      // Client timed out reading the key of Value
	RequestRejected   // Client received an error for Value
	LogTruncated      // Member truncated N uncommitted writes, of which Value is the last
	LogMismatch       // Member rejected entries from Peer because the preceding entry conflicts
	EntryReplaced     // Value was truncated and replaced by the committed write Replacement
	AwaitingLeader    // Client sent Value to Member, which cannot reach the leader
	ProposalLost      // Member forwarded Value to the leader Peer, but it was lost; Client still waits

	// Faults, membership, reads, watches, leases and locks.
	Partitioned         // the network is split into N partitions, one of which has a quorum
	Healed              // the partition has healed; Member may campaign until it hears the leader Peer
	Crashed             // Member was killed
	PowerLost           // Member lost power
	Stopped             // Member exited with an error caused by its disk or its membership
	Restarted           // Member restarted
	RestartedEmpty      // Member restarted with an empty disk
	AlreadyBootstrapped // Member cannot start: its data is gone, but its peers know that it has run before
	PeersUnreachable    // Member cannot start: its disk is empty and no peer returns the member list
	NotAMember          // Member cannot start: it was never added, or was removed
	WALRepaired         // Member restarted and truncated the torn tail of its WAL
	ClusterIDMismatch   // Member has a different cluster ID, so its peers reject its messages
	Paused              // the process of Member is paused
	SnapshotSending     // the leader is sending a snapshot to Member
	SnapshotInstalled   // Member installed a snapshot
	LearnerAdded        // Member was added as a learner
	VoterAdded          // Member became a voter
	MemberRemoved       // Member was removed from the cluster
	AddRejected         // the request of Client to add Member was rejected
	RemoveRejected      // the request of Client to remove Member was rejected
	LearnerNotReady     // Client cannot promote Member, whose log is too far behind
	JointConsensus      // the configuration is joint, so decisions need two quorums
	ReadIndexPending    // Member is confirming its leadership for a read by Client
	FreshRead           // Client read Value, which is the latest
	LocalRead           // Client read Value from Member without a ReadIndex round
	StaleRead           // Client read a stale Value from Member
	ConcurrentRead      // Client read Value during a concurrent write; either value is linearizable
	HistoricalRead      // Client read Value at revision N
	ReadCompacted       // Client tried to read revision N, which is compacted
	WatchEvent          // the watch of Client received Value
	WatchCompacted      // the watch of Client was canceled because history before revision N is compacted
	Compacted           // history was compacted at revision N
	Restored            // the cluster was restored from a snapshot at revision N
	LeaseExpired        // the lease of Client (0 if unknown) expired and its keys were deleted
	LockExpired         // the lease of Client expired, releasing the lock Value without its knowledge
	LockAcquired        // Client acquired the lock Value
	TwoLockHolders      // Client and client N both believe that they hold the lock Value
	Deadlock            // Client holds the lock Value, client N holds Replacement, and each waits for the other
	LockLost            // Client lost the lock Value
	Fenced              // the write Value was rejected because Client no longer holds its lock
	ClientPaused        // Client was paused, or is still paused while its lease runs out
	ClientResumed       // Client was resumed
	NoSpace             // Member is leader and the NOSPACE alarm is active
	DiskError           // a disk operation of Member failed
	LostWrite           // Value was acknowledged to Client, but no member has it or the leader Member lacks it
	InvariantViolated   // the invariant in Violation was violated
	CompareFailed       // a comparison on the key of Value failed in a transaction of Client
	ShutDown            // Member exited cleanly after SIGTERM
	RemovalUnknown      // Member does not know that the removal of Peer, the only other voter, was committed

	// Kinds used mainly by Explain.
	ElectionTimeout   // the election timer of Member expired
	Following         // Member is a follower of Peer
	AwaitingHeartbeat // Member hears no leader (the last was Peer, if any) and its election timer is running
	VoteGranted       // Member voted for Peer
	VoteRejected      // Member rejected the vote request of Peer
	RequestWaiting    // Member has not responded yet to the request of Client for the key of Value
	UserCommand       // the user issued the command whose text is in Value.Key
	kinds
)

// Situation describes what is happening in the cluster at one point in time. It is comparable, and equal situations
// produce the same text.
type Situation struct {
	Kind           Kind
	Member         raft.ID
	Peer           raft.ID
	Client         int
	Op             api.OpID // request that the situation is about, or 0 if it is known only by Index or not at all
	Value          Value
	Replacement    Value // for EntryReplaced, the write at Term and Index; for Deadlock, the second lock
	Term           raft.Term
	Index          raft.Index // index of the entry that contains Value
	N              int
	Quorum         int                 // number of voters that form a quorum
	Voters         int                 // total number of voters
	Affected       IDSet               // all affected members, including Member; empty if there is only one
	HeartbeatFault HeartbeatFault      // cause of a SilentLeader
	Joint          bool                // whether the configuration is joint; Quorum then refers to the incoming voters
	NoFsync        bool                // whether the fsync rule is disabled
	Uncertain      bool                // whether the standard explanation of Kind may be wrong, e.g. if a rule is disabled
	Violation      invariant.Violation // set for InvariantViolated and LostWrite
	Disconnected   bool                // for WriteTimedOut, whether the connection was reset before the timeout
	NewMember      bool                // for VoterAdded, whether Member is new rather than a promoted learner
	Partitioned    bool                // for NoQuorum, whether a partition is the cause; N is its largest side
	ClocksStopped  bool                // for NoLeader, whether no running voter has a running clock
	OneWay         bool                // for CommitBlocked and Partitioned, whether the cuts are one-way
	Err            string              // for timeouts, the error that an external client received, or ""
	Diagnosis      Diagnosis           // most likely cause of Violation
	Event          uint64              // ID of the event that produced the situation, or 0 for a lasting state
	At             clock.Time
}

// IDSet is a bit set of member IDs. Unlike a slice, it keeps Situation comparable.
type IDSet uint16

// setOfSeveral returns members as a set, or the empty set if there are fewer than two.
func setOfSeveral(members []raft.ID) (c IDSet) {
	if len(members) < 2 {
		return 0
	}
	for _, id := range members {
		c |= 1 << id
	}
	return c
}

// Members returns the IDs in the set in ascending order.
func (c IDSet) Members() (ids []raft.ID) {
	for id := raft.ID(1); c>>id > 0; id++ {
		if c>>id&1 == 1 {
			ids = append(ids, id)
		}
	}
	return ids
}

// NumKinds is the number of Kind values.
const NumKinds = int(kinds)
