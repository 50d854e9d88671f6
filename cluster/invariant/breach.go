package invariant

import (
	"slices"

	"etcdscope/raft"
)

// Violation describes a violated invariant. Which fields are set depends on Kind; package i18n formats them as text.
type Violation struct {
	Name   string // name of the invariant
	Breach Breach
	Event  uint64

	Member raft.ID
	Peer   raft.ID
	Client int
	Term   raft.Term
	Index  raft.Index
	Rev    int64
	Other  uint64 // the conflicting ID, term, index or revision; see ViolationKind
	N, Of  int
	Text   string          // a key, lock name, lease ID or error message
	Fact   raft.TraceEvent // for RaftAssertionFailed, the TraceViolation event
}

// IsDivergence reports whether members that applied the same entries now have different keys.
func (v *Violation) Splits() bool { return v.Breach == KeysDiffer && v.Name != "" }

// ViolationKind identifies one way in which an invariant can be violated.
type Breach uint8

// The kinds of violation, grouped by invariant. The comments refer to the fields of Violation.
const (
	TwoLeaders Breach = iota // Member and Peer both won Term
	VotesTwice               // Member voted for Other and then for Peer in Term
	FewVotes                 // the winner had only N votes among Of voters

	LeaderDeletes       // a leader removed the entries after Index
	LeaderSkips         // a leader appended Index to a log that ends at Other
	LeaderCopies        // a leader accepted entries from Peer
	LeaderTakesSnapshot // a leader installed a snapshot

	LogTooShort    // Index is missing from a log that ends at Other
	LogsDiffer     // two logs have the same term at Index but differ up to there
	LeaderLacks    // a new leader lacks the committed entry Index
	CommitsUnknown // Index was committed, but Peer won the later Term without it

	CommitsAnother     // a different entry was already committed at Index
	AppliesOutOfOrder  // Index was applied right after Other
	AppliesUncommitted // no leader has committed the applied entry Index
	AppliesAnother     // the applied entry Index is not the committed one

	CommitGoesBack   // the commit index fell from Other to Index
	CommitBeyondLog  // commit index Index exceeds last index Other
	DeletesCommitted // the log was truncated to Index, below commit index Other
	AppliesTooEarly  // Index was applied while the commit index was Other

	FewDisks        // Index was committed while durable on only N of Of voters
	VoteUnstored    // a vote was sent to Peer before it was persisted
	EntriesUnstored // Index was acknowledged before it was persisted
	LosesEntries    // the log was recovered up to Index but durable up to Other
	FindsTooMuch    // the recovered entry Index was never written
	LosesTerm       // Term was recovered, but term Other was durable
	LosesVote       // the durable vote for Peer was not recovered
	CannotStart     // a member with an intact disk failed to start with error Text
	GoesOn          // a member kept running after disk error Text

	WrongRevision // the revision is Rev instead of Other
	DoneByNothing // no entry created the revision acknowledged to Client
	LosesDone     // leader Member lacks the acknowledged entry Index
	Stale         // Client got Rev after a response with revision Other
	RevisionTaken // Client's write got Rev, which existed before the request
	ListsGone     // a member list sent to Client has the removed member Peer

	ReadsWrong // Client read a version of key Text that was not current at Rev
	DoneTwice  // entries Other and Index both executed one request
	NoRight    // Client wrote key Text without permission

	WatchGoesBack // a watch delivered Rev after Other
	WatchRepeats  // a watch delivered key Text twice at Rev
	WatchMisses   // a watch skipped the change of key Text at Rev
	WatchGetsPart // a watch delivered only part of revision Rev

	KeysDiffer      // the keys differ from Peer's after applying Index
	UsersDiffer     // the users or roles differ from Peer's after applying Index
	FileKeysDiffer  // the keys in the backend differ from other members' at Index
	FileUsersDiffer // the users or roles in the backend differ likewise
	VotersDiffer    // the configuration differs from other members' at Index

	LeaseEndsEarly   // lease Text expired before its TTL had elapsed
	KeyOutlivesLease // key Text exists although its lease is gone
	LeaseGrows       // lease Text has N seconds left after a checkpoint of Of

	Impossible // package raft detected a contradiction; see Trace

	SnapshotTooOld          // snapshot Index is not above commit index Other
	SnapshotAnotherEntry    // the snapshot's term is not that of the committed entry Index
	SnapshotAnotherRevision // the snapshot has revision Rev instead of Other

	JointFromOthers   // the outgoing voters are not the previous voters
	JointToOthers     // the final voters are not the joint incoming voters
	VotersJump        // N voters changed without joint consensus
	CampaignsTooEarly // a member campaigned before applying conf change Index
	ChangesTooEarly   // a leader proposed a conf change before applying the one at Index

	OldLockWrites // lock Text: a write with token N followed one with token Of

	Panicked // a panic with message Text; reported by package session

	// The following kinds are reported by the fuzzer, not by a Checker.

	NobodyLeads      // no leader long after the last fault
	NoWriteDone      // no write succeeds long after the last fault; Text is the error
	StaysDown        // Member stays down with error Text
	StaysBehind      // Member stays at Index instead of reaching Other
	StaysDifferent   // the keys of Member and Peer never converge
	NeverEnds        // command Text takes more than N events
	GetsBusier       // an idle cluster goes from N to Of events per interval
	Hangs            // a run takes more than N seconds
	GoesBackInTime   // event Other is earlier than its predecessor
	PastDiffers      // seeking to event Other gives a different state
	CannotSave       // saving fails with error Text
	CannotLoad       // loading fails with error Text
	LoadsDifferently // the loaded session ends in a different state
	RefusesCure      // command Text, which should clear a fault, is rejected

	Breaches // number of kinds
)

// invariantOf maps each kind of violation to its invariant.
var breaks = [Panicked]property{
	TwoLeaders:              electionSafety,
	VotesTwice:              voteOnce,
	FewVotes:                voteQuorum,
	LeaderDeletes:           leaderAppendOnly,
	LeaderSkips:             leaderAppendOnly,
	LeaderCopies:            leaderAppendOnly,
	LeaderTakesSnapshot:     leaderAppendOnly,
	LogTooShort:             logMatching,
	LogsDiffer:              logMatching,
	LeaderLacks:             leaderCompleteness,
	CommitsUnknown:          leaderCompleteness,
	CommitsAnother:          stateMachineSafety,
	AppliesOutOfOrder:       stateMachineSafety,
	AppliesUncommitted:      stateMachineSafety,
	AppliesAnother:          stateMachineSafety,
	CommitGoesBack:          commitMonotonic,
	CommitBeyondLog:         commitMonotonic,
	DeletesCommitted:        commitMonotonic,
	AppliesTooEarly:         commitMonotonic,
	FewDisks:                durableQuorum,
	VoteUnstored:            persistBeforeSend,
	EntriesUnstored:         persistBeforeSend,
	LosesEntries:            walRecovery,
	FindsTooMuch:            walRecovery,
	LosesTerm:               walRecovery,
	LosesVote:               walRecovery,
	CannotStart:             walRecovery,
	GoesOn:                  stopOnDiskError,
	WrongRevision:           revisionDense,
	DoneByNothing:           durability,
	LosesDone:               durability,
	Stale:                   linearizable,
	RevisionTaken:           linearizable,
	ListsGone:               linearizable,
	ReadsWrong:              readValues,
	DoneTwice:               writeOnce,
	NoRight:                 writeRights,
	WatchGoesBack:           watchOrdered,
	WatchRepeats:            watchOrdered,
	WatchMisses:             watchComplete,
	WatchGetsPart:           watchComplete,
	KeysDiffer:              sameState,
	UsersDiffer:             sameState,
	FileKeysDiffer:          sameState,
	FileUsersDiffer:         sameState,
	VotersDiffer:            sameConf,
	LeaseEndsEarly:          leaseLifetime,
	KeyOutlivesLease:        leaseKeys,
	LeaseGrows:              leaseRemaining,
	Impossible:              raftContract,
	SnapshotTooOld:          snapshotSafety,
	SnapshotAnotherEntry:    snapshotSafety,
	SnapshotAnotherRevision: snapshotSafety,
	JointFromOthers:         confSafety,
	JointToOthers:           confSafety,
	VotersJump:              confSafety,
	CampaignsTooEarly:       confSafety,
	ChangesTooEarly:         confSafety,
	OldLockWrites:           lockFencing,
}

// firstViolation tracks a condition that can persist over many events. It reports whether the condition has just become
// violated, so that it is reported only once until it holds again.
func (m *member) begins(b Breach, broken bool) bool {
	at := slices.Index(m.lasting, b)
	switch {
	case broken && at < 0:
		m.lasting = append(slices.Clip(m.lasting), b) // clones share the slice
		return true
	case !broken && at >= 0:
		m.lasting = slices.Concat(m.lasting[:at], m.lasting[at+1:])
	}
	return false
}

// violate records a violation in the current event. v.Member defaults to the event's member.
func (c *Checker) violate(b Breach, v Violation) {
	v.Name, v.Breach, v.Event = infos[breaks[b]].Name, b, c.e.ID
	if v.Member == raft.None {
		v.Member = c.e.Member
	}
	c.found = append(c.found, v)
}
