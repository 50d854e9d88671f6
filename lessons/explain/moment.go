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
	Race         // there is no leader, and the timers of Need members and more run
	PreVote      // Who asks whether it could win
	Campaign     // Who asks for votes in Term
	SplitVote    // no candidate can win Term any more: Who and Other share the votes
	VoteUsed     // Who does not vote for Other in Term, which has a leader already: it has voted
	Elected      // Who has a majority of the votes of Term
	Leading      // Who leads, and nothing else happens
	GivesWay     // Who led until it heard of Term, which Other leads, or no member yet
	Resigns      // Who led until it heard too few members
	Powerless    // Who leads, and too few members follow it to commit anything
	SilentLeader // Who leads, and those who could elect another do not hear it, because of Silence
	TwoLeaders   // Who leads and reaches a majority; Other believes that it leads, in the same Term if there is one
	NoMajority   // N members reach each other, Need have to

	// A client wants to write.
	Asked     // Client asks for Value, and the leader has not got it yet
	Stored    // members store Value, which the leader Who sends them
	Stuck     // Who reaches too few members to commit Value
	SlowDisk  // Client waits for the slow disk of Who, though Value is committed
	OldTerm   // Need members store Value, but it is of an older term
	Committed // Need members store Value
	Applied   // Who is the first to apply Value
	Answered  // Client was told that Value is done
	NoAnswer  // Client stopped waiting for Value
	Unread    // Client stopped waiting for what the key of Value holds
	Refused   // Client was told that Value is not done
	Dropped   // Who threw away N writes that were never committed, Value last
	Mismatch  // Who refuses the entries of Other, because another one stands before them
	Stays     // Instead took its place, and is committed
	Unheard   // Client asks Who for Value, and Who knows no leader
	Astray    // Who passed Value on to the leader Other, where it never arrived, and Client still waits

	// Something happens to members and their links.
	CutInTwo    // the members are in N groups that do not reach each other; the largest has Need members or more
	Healed      // all members reach each other again; Who may still ask for votes, until it hears the leader Other
	Down        // Who was killed
	PowerLost   // Who lost its power
	Stopped     // Who stopped by itself: its disk or its membership is to blame
	Back        // Who started again
	Blank       // Who started again with an empty disk
	LostFiles   // Who may not start: it has lost its files, and the others know it
	NobodyTells // Who may not start: its disk is empty, and no peer tells it the members of the cluster
	NotAdded    // Who may not start: it was never added, or was removed
	HalfWrite   // Who started again and removed the half-written end of its log
	Stranger    // Who belongs to another cluster: the others take nothing from it
	Paused      // Who stands still
	Snapshot    // the leader sends Who all its data
	Installed   // Who has them
	Learns      // Who joined and does not vote
	Votes       // Who may vote now
	Leaves      // Who does not belong to the cluster any more
	NoJoin      // Client was told that Who may not join
	NoLeave     // Client was told that Who may not leave
	NotReady    // Client was told that Who may not vote yet: it lacks too much of the log
	Joint       // the voters change: two majorities must agree
	Reading     // Client reads, and Who asks the others whether it still leads
	FreshRead   // Client got the newest value of Value
	LoneRead    // Client got Value from Who, which did not check that it is the newest
	OldValue    // Client got a value that Who alone knows, and it is old
	Overlap     // Client got Value while a newer one was written: either is right
	PastRead    // Client got Value, as it was at revision N
	PastGone    // Client wanted to read revision N, which is deleted
	Seen        // Client watches a key and got the change Value
	TooLate     // Client wanted changes that are deleted: only those from revision N on are left
	Compacted   // old values up to revision N are deleted
	Restored    // all members begin again with the data of a snapshot, at revision N
	LeaseEnds   // the lease of Client, or of an unknown client, ended, and its keys are deleted
	Overdue     // the lease of Client ended, and the lock Value with it, which Client does not know
	HasLock     // Client got the lock Value
	TwoHold     // Client and client N both believe that they have the lock Value
	Deadlock    // Client has the lock Value and client N the lock Instead, and each waits for the other one
	LosesLock   // Client lost the lock Value
	Fenced      // Client was told that Value is not done, because the lock is gone for which it writes
	Sleeps      // Client stands still; without an event it does so while its lease runs out
	Wakes       // Client goes on
	NoSpace     // Who leads, and the alarm is on that a member reached its limit of space
	DiskFails   // the disk of Who refused something
	LostWrite   // Client was told that Value is done, and no member has it, or Who leads without it
	BrokenRule  // the promise that Broke names is broken
	Unmet       // a condition of Client's transaction, on the key of Value, does not hold

	// What only "why?" speaks of.
	TimedOut // Who heard no leader until its timer ran out
	Follows  // Who follows Other
	Waits    // Who does not hear its leader Other any more, or never heard one, and its timer runs
	SaysYes  // Who votes for Other
	SaysNo   // Who does not vote for Other
	Ordered  // the user gave the command whose text is the key of Value
	kinds
)

// Moment is what a run is about. Two moments are equal when the same is said of them.
type Moment struct {
	Kind    Kind
	Who     raft.ID
	Other   raft.ID
	Client  int
	Value   Value
	Instead Value // of Stays, which Term and Index are about, and of Deadlock
	Term    raft.Term
	Index   raft.Index // of the entry that carries Value
	N       int
	Need    int                 // how many members make a majority
	Of      int                 // of how many
	All     Crowd               // all members that the command met, Who included; empty if only one
	Silence Silence             // of SilentLeader
	Joint   bool                // the voters change: two majorities must agree, and Need is that of the new voters alone
	Memory  bool                // members count on what is in memory only: the rule fsync is off
	Bare    bool                // what is else said of such a moment need not be so here: a rule is off, say
	Broke   invariant.Violation // of BrokenRule
	Broken  bool                // of NoAnswer: the connection broke, and no time was over
	Joins   bool                // of Votes: Who was no member before, and so no learner
	Parted  bool                // of NoMajority: the network is cut, and N is the largest side
	Said    string              // of NoAnswer and Unread: the error that a real program got; "": what etcdctl says
	Suspect Suspect             // what most likely broke the promise
	Event   uint64              // what brought it about, where "why?" begins; 0 where it is a state that no event began
	At      clock.Time
}

// Crowd is a set of members. Moments are compared, so it is no slice.
type Crowd uint16

// crowd returns the members that a command met, if it met several.
func crowd(members []raft.ID) (c Crowd) {
	if len(members) < 2 {
		return 0
	}
	for _, id := range members {
		c |= 1 << id
	}
	return c
}

// Members are those of the set, in order.
func (c Crowd) Members() (ids []raft.ID) {
	for id := raft.ID(1); c>>id > 0; id++ {
		if c>>id&1 == 1 {
			ids = append(ids, id)
		}
	}
	return ids
}

// Kinds is how many kinds there are, for tables.
const Kinds = int(kinds)
