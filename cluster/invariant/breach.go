package invariant

import (
	"slices"

	"etcdscope/raft"
)

// Violation is a broken invariant with what the check saw. Each breach sets only what its sentence in package i18n
// needs.
type Violation struct {
	Name   string // of the invariant
	Breach Breach
	Event  uint64

	Member raft.ID
	Peer   raft.ID
	Client int
	Term   raft.Term
	Index  raft.Index
	Rev    int64
	Other  uint64 // what Peer, Term, Index or Rev does not fit: another number of that kind
	N, Of  int
	Text   string          // the name of a key, a lock or a lease; what a disk said
	Fact   raft.TraceEvent // what Raft itself found impossible
}

// Splits says whether members that have applied the same entries have different keys now.
func (v *Violation) Splits() bool { return v.Breach == KeysDiffer && v.Name != "" }

// Breach is one way to break an invariant.
type Breach uint8

// The breaches, in the order of their invariants. Comments name what Other is.
const (
	TwoLeaders Breach = iota // Member leads Term, which Peer has led
	VotesTwice               // Other: the candidate that got Member's vote before
	FewVotes                 // N of Of

	LeaderDeletes       // entries behind Index
	LeaderSkips         // Other: the end of its log, to which Index does not fit
	LeaderCopies        // entries of Peer
	LeaderTakesSnapshot // a snapshot

	LogTooShort    // Other: its end
	LogsDiffer     // up to Index
	LeaderLacks    // the committed entry Index
	CommitsUnknown // Peer was elected in the later Term without entry Index

	CommitsAnother     // entry Index than the committed one
	AppliesOutOfOrder  // Other: the entry applied before
	AppliesUncommitted // no leader has committed entry Index
	AppliesAnother     // entry Index than the committed one

	CommitGoesBack   // Other: the commit index before
	CommitBeyondLog  // Other: the end of the log
	DeletesCommitted // Other: the commit index
	AppliesTooEarly  // Other: the commit index

	FewDisks        // N of Of
	VoteUnstored    // for Peer
	EntriesUnstored // up to Index
	LosesEntries    // Other: the end of what was on disk
	FindsTooMuch    // Index was never written
	LosesTerm       // Other: the term on disk
	LosesVote       // for Peer
	CannotStart     // because of Text
	GoesOn          // after the disk said Text

	WrongRevision // Other: the right one
	DoneByNothing // Client's write has a revision that no entry made
	LosesDone     // the leader Member has no entry Index
	Stale         // Other: a revision that a client knew before
	RevisionTaken // before Client's write got it
	ListsGone     // the member Peer, to Client

	ReadsWrong // what Client gets of key Text is not of Rev
	DoneTwice  // by entry Other, too
	NoRight    // of Client to key Text

	WatchGoesBack // Other: the revision before
	WatchRepeats  // key Text
	WatchMisses   // key Text
	WatchGetsPart // of the revision

	KeysDiffer      // from those of the others
	UsersDiffer     // from those of the others
	FileKeysDiffer  // from those that others had at Index
	FileUsersDiffer // from those that others had at Index
	VotersDiffer    // from those that others had behind entry Index

	LeaseEndsEarly   // Text
	KeyOutlivesLease // key Text
	LeaseGrows       // Text has N seconds, Of were left

	Impossible // Fact

	SnapshotTooOld          // Other: the commit index
	SnapshotAnotherEntry    // Index is not the committed entry
	SnapshotAnotherRevision // Other: the right one

	JointFromOthers   // the old voters are not those that were
	JointToOthers     // the new voters are not those that were agreed
	VotersJump        // N differ
	CampaignsTooEarly // entry Index changes the members and is not applied
	ChangesTooEarly   // entry Index changes the members and is not applied

	OldLockWrites // token N of lock Text after token Of

	Panicked // the program itself, saying Text: no Checker sees this, package session does

	// What no Checker sees either, but package fuzz.

	NobodyLeads      // long after the last fault
	NoWriteDone      // long after the last fault; an answer says Text
	StaysDown        // Member, saying Text
	StaysBehind      // Member is at Index instead of Other
	StaysDifferent   // the keys of Member are not those of Peer
	NeverEnds        // the line Text takes more than N events
	GetsBusier       // N events and then Of, though no client asks for anything
	Hangs            // for more than N seconds
	GoesBackInTime   // with the event Other
	PastDiffers      // at the event Other
	CannotSave       // because of Text
	CannotLoad       // because of Text
	LoadsDifferently // at its end
	RefusesCure      // Text

	Breaches // how many there are
)

// breaks says which invariant a breach breaks.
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

// begins says whether a member begins to break a promise in a way that goes on by itself: until it does right again,
// each further time tells nothing new.
func (m *member) begins(b Breach, broken bool) bool {
	at := slices.Index(m.lasting, b)
	switch {
	case broken && at < 0:
		m.lasting = append(slices.Clip(m.lasting), b) // clones share the list
		return true
	case !broken && at >= 0:
		m.lasting = slices.Concat(m.lasting[:at], m.lasting[at+1:])
	}
	return false
}

// violate reports what the present event broke. Unless v names a member, it is about the one that acted.
func (c *Checker) violate(b Breach, v Violation) {
	v.Name, v.Breach, v.Event = infos[breaks[b]].Name, b, c.e.ID
	if v.Member == raft.None {
		v.Member = c.e.Member
	}
	c.found = append(c.found, v)
}
