package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/invariant"
	"etcdscope/raft"
)

// Kind is what a moment is about. Each has its words in package i18n.
type Kind uint8

// The moments. Their comments name fields of Moment, such as Who and Value; fields that a kind does not name are zero.
const (
	Nothing Kind = iota // there is no cluster

	// A leader is needed.
	NoLeader            // there is no leader, and the timers of Need members and more run
	PreVote             // Who asks whether it could win
	Campaign            // Who asks for votes in Term
	SplitVote           // no candidate can win Term any more: Who and Other share the votes
	AlreadyVoted        // Who does not vote for Other in Term, which has a leader already: it has voted
	Elected             // Who has a majority of the votes of Term
	Leading             // Who leads, and nothing else happens
	SteppedDown         // Who led until it heard of Term, which Other leads, or no member yet
	CheckQuorumFailed   // Who led until it heard too few members
	LeaderWithoutQuorum // Who leads, and too few members follow it to commit anything
	SilentLeader        // Who leads, and those who could elect another do not hear it, because of Silence
	TwoLeaders          // Who leads and reaches a majority; Other believes that it leads, in the same Term if there is one
	NoQuorum            // N members reach each other, Need have to

	// A client wants to write.
	WriteRequested    // Client asks for Value, and the leader has not got it yet
	Replicating       // members store Value, which the leader Who sends them
	CommitBlocked     // Who reaches too few members to commit Value
	SlowDisk          // Client waits for the slow disk of Who, though Value is committed
	PriorTermEntry    // Need members store Value, but it is of an older term
	Committed         // Need members store Value
	Applied           // Who is the first to apply Value
	WriteAcknowledged // Client was told that Value is done
	WriteTimedOut     // Client stopped waiting for Value
	ReadTimedOut      // Client stopped waiting for what the key of Value holds
	RequestRejected   // Client was told that Value is not done
	LogTruncated      // Who threw away N writes that were never committed, Value last
	LogMismatch       // Who refuses the entries of Other, because another one stands before them
	EntryReplaced     // Instead took its place, and is committed
	AwaitingLeader    // Client asks Who for Value, and Who knows no leader
	ProposalLost      // Who passed Value on to the leader Other, where it never arrived, and Client still waits

	// Something happens to members and their links.
	Partitioned         // the members are in N groups that do not reach each other; the largest has Need members or more
	Healed              // all members reach each other again; Who may still ask for votes, until it hears the leader Other
	Crashed             // Who was killed
	PowerLost           // Who lost its power
	Stopped             // Who stopped by itself: its disk or its membership is to blame
	Restarted           // Who started again
	RestartedEmpty      // Who started again with an empty disk
	AlreadyBootstrapped // Who may not start: it has lost its files, and the others know it
	PeersUnreachable    // Who may not start: its disk is empty, and no peer tells it the members of the cluster
	NotAMember          // Who may not start: it was never added, or was removed
	WALRepaired         // Who started again and removed the half-written end of its log
	ClusterIDMismatch   // Who belongs to another cluster: the others take nothing from it
	Paused              // Who stands still
	SnapshotSending     // the leader sends Who all its data
	SnapshotInstalled   // Who has them
	LearnerAdded        // Who joined and does not vote
	VoterAdded          // Who may vote now
	MemberRemoved       // Who does not belong to the cluster any more
	AddRejected         // Client was told that Who may not join
	RemoveRejected      // Client was told that Who may not leave
	LearnerNotReady     // Client was told that Who may not vote yet: it lacks too much of the log
	JointConsensus      // the voters change: two majorities must agree
	ReadIndexPending    // Client reads, and Who asks the others whether it still leads
	FreshRead           // Client got the newest value of Value
	LocalRead           // Client got Value from Who, which did not check that it is the newest
	StaleRead           // Client got a value that Who alone knows, and it is old
	ConcurrentRead      // Client got Value while a newer one was written: either is right
	HistoricalRead      // Client got Value, as it was at revision N
	ReadCompacted       // Client wanted to read revision N, which is deleted
	WatchEvent          // Client watches a key and got the change Value
	WatchCompacted      // Client wanted changes that are deleted: only those from revision N on are left
	Compacted           // old values up to revision N are deleted
	Restored            // all members begin again with the data of a snapshot, at revision N
	LeaseExpired        // the lease of Client, or of an unknown client, ended, and its keys are deleted
	LockExpired         // the lease of Client ended, and the lock Value with it, which Client does not know
	LockAcquired        // Client got the lock Value
	TwoLockHolders      // Client and client N both believe that they have the lock Value
	Deadlock            // Client has the lock Value and client N the lock Instead, and each waits for the other one
	LockLost            // Client lost the lock Value
	Fenced              // Client was told that Value is not done, because the lock is gone for which it writes
	ClientPaused        // Client stands still; without an event it does so while its lease runs out
	ClientResumed       // Client goes on
	NoSpace             // Who leads, and the alarm is on that a member reached its limit of space
	DiskError           // the disk of Who refused something
	LostWrite           // Client was told that Value is done, and no member has it, or Who leads without it
	InvariantViolated   // the promise that Broke names is broken
	CompareFailed       // a condition of Client's transaction, on the key of Value, does not hold

	// What only "why?" speaks of.
	ElectionTimeout   // Who heard no leader until its timer ran out
	Following         // Who follows Other
	AwaitingHeartbeat // Who does not hear its leader Other any more, or never heard one, and its timer runs
	VoteGranted       // Who votes for Other
	VoteRejected      // Who does not vote for Other
	UserCommand       // the user gave the command whose text is the key of Value
	kinds
)

// Situation is what a run is about. Two moments are equal when the same is said of them.
type Situation struct {
	Kind         Kind
	Who          raft.ID
	Other        raft.ID
	Client       int
	Value        Value
	Instead      Value // of Stays, which Term and Index are about, and of Deadlock
	Term         raft.Term
	Index        raft.Index // of the entry that carries Value
	N            int
	Quorum       int                 // how many members make a majority
	Voters       int                 // of how many
	All          IDSet               // all members that the command met, Who included; empty if only one
	Silence      Silence             // of SilentLeader
	Joint        bool                // the voters change: two majorities must agree, and Need is that of the new voters alone
	NoFsync      bool                // members count on what is in memory only: the rule fsync is off
	Uncertain    bool                // what is else said of such a moment need not be so here: a rule is off, say
	Violation    invariant.Violation // of BrokenRule
	Disconnected bool                // of NoAnswer: the connection broke, and no time was over
	Joins        bool                // of Votes: Who was no member before, and so no learner
	Partitioned  bool                // of NoMajority: the network is cut, and N is the largest side
	Err          string              // of NoAnswer and Unread: the error that a real program got; "": what etcdctl says
	Suspect      Suspect             // what most likely broke the promise
	Event        uint64              // what brought it about, where "why?" begins; 0 where it is a state that no event began
	At           clock.Time
}

// IDSet is a set of members. Moments are compared, so it is no slice.
type IDSet uint16

// crowd returns the members that a command met, if it met several.
func crowd(members []raft.ID) (c IDSet) {
	if len(members) < 2 {
		return 0
	}
	for _, id := range members {
		c |= 1 << id
	}
	return c
}

// Members are those of the set, in order.
func (c IDSet) Members() (ids []raft.ID) {
	for id := raft.ID(1); c>>id > 0; id++ {
		if c>>id&1 == 1 {
			ids = append(ids, id)
		}
	}
	return ids
}

// NumKinds is how many kinds there are, for tables.
const NumKinds = int(kinds)
