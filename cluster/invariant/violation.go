package invariant

import (
	"slices"

	"etcdscope/raft"
)

// Violation describes a violated invariant. Which fields are set depends on Kind; package i18n formats them as text.
type Violation struct {
	Name  string // name of the invariant
	Kind  ViolationKind
	Event uint64

	Member   raft.ID
	Peer     raft.ID
	Client   int
	Term     raft.Term
	Index    raft.Index
	Rev      int64
	Conflict uint64 // the conflicting ID, term, index or revision; see ViolationKind
	N, Total int
	Text     string          // a key, lock name, lease ID or error message
	Trace    raft.TraceEvent // for RaftAssertionFailed, the TraceViolation event
}

// IsDivergence reports whether members that applied the same entries now have different keys.
func (v *Violation) IsDivergence() bool { return v.Kind == KeysDiverged && v.Name != "" }

// ViolationKind identifies one way in which an invariant can be violated.
type ViolationKind uint8

// The kinds of violation, grouped by invariant. The comments refer to the fields of Violation.
const (
	TwoLeaders           ViolationKind = iota // Member and Peer both won Term
	DoubleVote                                // Member voted for Conflict and then for Peer in Term
	ElectedWithoutQuorum                      // the winner had only N votes among Total voters

	LeaderTruncated         // a leader removed the entries after Index
	LeaderLogGap            // a leader appended Index to a log that ends at Conflict
	LeaderAcceptedEntries   // a leader accepted entries from Peer
	LeaderInstalledSnapshot // a leader installed a snapshot

	LogTooShort             // Index is missing from a log that ends at Conflict
	LogMismatch             // two logs have the same term at Index but differ up to there
	LeaderMissingEntry      // a new leader lacks the committed entry Index
	LaterLeaderMissingEntry // Index was committed, but Peer won the later Term without it

	ConflictingCommit  // a different entry was already committed at Index
	AppliedOutOfOrder  // Index was applied right after Conflict
	AppliedUncommitted // no leader has committed the applied entry Index
	ConflictingApply   // the applied entry Index is not the committed one

	CommitRegressed     // the commit index fell from Conflict to Index
	CommitBeyondLog     // commit index Index exceeds last index Conflict
	TruncatedCommitted  // the log was truncated to Index, below commit index Conflict
	AppliedBeyondCommit // Index was applied while the commit index was Conflict

	CommitNotDurable    // Index was committed while durable on only N of Total voters
	VoteNotPersisted    // a vote was sent to Peer before it was persisted
	EntriesNotPersisted // Index was acknowledged before it was persisted
	EntriesLost         // the log was recovered up to Index but durable up to Conflict
	RecoveredUnwritten  // the recovered entry Index was never written
	TermLost            // Term was recovered, but term Conflict was durable
	VoteLost            // the durable vote for Peer was not recovered
	RestartFailed       // a member with an intact disk failed to start with error Text
	DiskErrorIgnored    // a member kept running after disk error Text

	WrongRevision   // the revision is Rev instead of Conflict
	AckWithoutEntry // no entry created the revision acknowledged to Client
	AckedWriteLost  // leader Member lacks the acknowledged entry Index
	StaleRead       // Client got Rev after a response with revision Conflict
	RevisionReused  // Client's write got Rev, which existed before the request
	StaleMemberList // a member list sent to Client has the removed member Peer

	WrongReadValue    // Client read a version of key Text that was not current at Rev
	DuplicateWrite    // entries Conflict and Index both executed one request
	UnauthorizedWrite // Client wrote key Text without permission

	WatchOutOfOrder      // a watch delivered Rev after Conflict
	WatchDuplicate       // a watch delivered key Text twice at Rev
	WatchMissedEvent     // a watch skipped the change of key Text at Rev
	WatchPartialRevision // a watch delivered only part of revision Rev

	KeysDiverged        // the keys differ from Peer's after applying Index
	AuthDiverged        // the users or roles differ from Peer's after applying Index
	BackendKeysDiverged // the keys in the backend differ from other members' at Index
	BackendAuthDiverged // the users or roles in the backend differ from other members' at Index
	ConfDiverged        // the configuration differs from other members' at Index

	LeaseExpiredEarly // lease Text expired before its TTL had elapsed
	KeyOutlivesLease  // key Text exists although its lease is gone
	LeaseExtended     // lease Text has N seconds left, although Total were checkpointed

	RaftAssertionFailed // package raft detected a contradiction; see Trace

	SnapshotTooOld           // snapshot Index is not above commit index Conflict
	SnapshotTermMismatch     // the snapshot's term is not that of the committed entry Index
	SnapshotRevisionMismatch // the snapshot has revision Rev instead of Conflict

	BadEnterJoint           // the outgoing voters are not the previous voters
	BadLeaveJoint           // the voters after leaving joint consensus are not its incoming voters
	MultiVoterChange        // N voters changed without joint consensus
	CampaignWithPendingConf // a member campaigned before applying conf change Index
	OverlappingConfChange   // a leader proposed a conf change before applying the one at Index

	StaleLockWrite // lock Text: a write with token N followed one with token Total

	Panicked // a panic with message Text; reported by package session

	// The following kinds are reported by the fuzzer, not by a Checker.

	NoLeader           // no leader long after the last fault
	WritesStalled      // no write succeeds long after the last fault; Text is the error
	MemberStuckDown    // Member stays down with error Text
	MemberStuckLagging // Member stays at Index instead of reaching Conflict
	NoConvergence      // the keys of Member and Peer never converge
	EventLimitExceeded // command Text takes more than N events
	IdleLoadGrew       // an idle cluster goes from N to Total events per interval
	RunTimedOut        // a run takes more than N seconds
	TimeRegressed      // event Conflict is earlier than its predecessor
	SeekMismatch       // seeking to event Conflict gives a different state
	SaveFailed         // saving fails with error Text
	LoadFailed         // loading fails with error Text
	LoadMismatch       // the loaded session ends in a different state
	RecoveryRejected   // command Text, which should clear a fault, is rejected

	NumViolationKinds // number of kinds
)

// invariantOf maps each kind of violation to its invariant.
var invariantOf = [Panicked]property{
	TwoLeaders:               electionSafety,
	DoubleVote:               voteOnce,
	ElectedWithoutQuorum:     voteQuorum,
	LeaderTruncated:          leaderAppendOnly,
	LeaderLogGap:             leaderAppendOnly,
	LeaderAcceptedEntries:    leaderAppendOnly,
	LeaderInstalledSnapshot:  leaderAppendOnly,
	LogTooShort:              logMatching,
	LogMismatch:              logMatching,
	LeaderMissingEntry:       leaderCompleteness,
	LaterLeaderMissingEntry:  leaderCompleteness,
	ConflictingCommit:        stateMachineSafety,
	AppliedOutOfOrder:        stateMachineSafety,
	AppliedUncommitted:       stateMachineSafety,
	ConflictingApply:         stateMachineSafety,
	CommitRegressed:          commitMonotonic,
	CommitBeyondLog:          commitMonotonic,
	TruncatedCommitted:       commitMonotonic,
	AppliedBeyondCommit:      commitMonotonic,
	CommitNotDurable:         durableQuorum,
	VoteNotPersisted:         persistBeforeSend,
	EntriesNotPersisted:      persistBeforeSend,
	EntriesLost:              walRecovery,
	RecoveredUnwritten:       walRecovery,
	TermLost:                 walRecovery,
	VoteLost:                 walRecovery,
	RestartFailed:            walRecovery,
	DiskErrorIgnored:         stopOnDiskError,
	WrongRevision:            revisionDense,
	AckWithoutEntry:          durability,
	AckedWriteLost:           durability,
	StaleRead:                linearizable,
	RevisionReused:           linearizable,
	StaleMemberList:          linearizable,
	WrongReadValue:           readValues,
	DuplicateWrite:           writeOnce,
	UnauthorizedWrite:        writeRights,
	WatchOutOfOrder:          watchOrdered,
	WatchDuplicate:           watchOrdered,
	WatchMissedEvent:         watchComplete,
	WatchPartialRevision:     watchComplete,
	KeysDiverged:             sameState,
	AuthDiverged:             sameState,
	BackendKeysDiverged:      sameState,
	BackendAuthDiverged:      sameState,
	ConfDiverged:             sameConf,
	LeaseExpiredEarly:        leaseLifetime,
	KeyOutlivesLease:         leaseKeys,
	LeaseExtended:            leaseRemaining,
	RaftAssertionFailed:      raftContract,
	SnapshotTooOld:           snapshotSafety,
	SnapshotTermMismatch:     snapshotSafety,
	SnapshotRevisionMismatch: snapshotSafety,
	BadEnterJoint:            confSafety,
	BadLeaveJoint:            confSafety,
	MultiVoterChange:         confSafety,
	CampaignWithPendingConf:  confSafety,
	OverlappingConfChange:    confSafety,
	StaleLockWrite:           lockFencing,
}

// firstViolation reports whether a condition that can last for many events has just become violated. Callers use it to
// report such a violation once, and not again until the condition has held in between.
func (m *member) firstViolation(b ViolationKind, violated bool) bool {
	at := slices.Index(m.ongoing, b)
	switch {
	case violated && at < 0:
		m.ongoing = append(slices.Clip(m.ongoing), b) // clones share the slice
		return true
	case !violated && at >= 0:
		m.ongoing = slices.Concat(m.ongoing[:at], m.ongoing[at+1:])
	}
	return false
}

// violate records a violation in the current event. v.Member defaults to the event's member.
func (c *Checker) violate(b ViolationKind, v Violation) {
	v.Name, v.Kind, v.Event = infos[invariantOf[b]].Name, b, c.e.ID
	if v.Member == raft.None {
		v.Member = c.e.Member
	}
	c.found = append(c.found, v)
}
