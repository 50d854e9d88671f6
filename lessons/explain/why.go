package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Explanation says why a moment is as it is.
type Explanation struct {
	Situation Situation     // what is explained
	Reason    Reason        // a sentence of its own; Usual: the moment's
	Evidence  []Evidence    // what shows it, in a few short lines
	Cause     uint64        // the event that the next "why?" is about; 0: it began here
	Blamed    *fault.Change // what of it is to blame, where that is one of its changes; nil: all of it
}

// Reason is why something is so, where that depends on how the members stand.
type Reason uint8

// The reasons.
const (
	DefaultReason    Reason = iota
	TimersRun               // no timer has run out yet
	TooFewConnected         // N members reach each other, a leader needs Need votes
	NobodyWins              // no member can get Need votes
	NoLeaderHas             // no leader has Value in its log
	TooFewReplicas          // Value has not Need copies yet
	AcksPending             // Need members store Value, and Who has not heard of them all
	Killed                  // a command killed Who
	PowerCut                // a command cut its power
	NotStarted              // it has never run
	Removed                 // it does not belong to the cluster any more
	CannotStart             // it found something that it cannot trust
	SerializableRead        // Who alone answered a read that may bring an old value
	UnconfirmedRead         // Who answered a read by itself
	TrustedLease            // the leader answered a read by its lease
	LockHeld                // all that a lock needs is there
	BothHold                // all that it needs is there for two clients at once
	FirstTimedOut           // the timer of Who ran out first, and Need members voted for it
	QuorumRuleOff           // the rule that more than half decide is off: Need of Of are enough
	FsyncRuleOff            // the rule that a disk stores first is off
	OtherRuleOff            // another rule is off on which the usual reason rests
	UnsyncedDataLost        // the power cut took what Who had in memory only, and others counted on
	LostValue               // Who did not find Value on its disk
	LostEntries             // Who did not find N entries on its disk
	FastClock               // the clock of Who, which counts the time of leases, runs too fast
	NumReasons
)

// Evidence is one line that shows why.
type Evidence struct {
	Mark      Mark
	Statement Statement
	Who       raft.ID
	Client    int
	Members   Members
	Value     Value
	N, Need   int
	Silence   Silence // of NotHeard
	Text      string  // words of a client or of the engine
	Span      Span
}

// Span is the time that something took; the zero value is none.
type Span struct{ From, To clock.Time }

// Mark says whether what a line says helps or is missing.
type Mark uint8

// The marks.
const (
	Plain Mark = iota
	Holds
	Fails
)

// Statement is what a line says.
type Statement uint8

// The facts. Those with Members are about them.
const (
	NoStatement           Statement = iota
	CanWin                          // Who has or can get the votes of Members
	LogBehind                       // Who cannot win: its log is too old
	LogUpToDate                     // the log of Who is not behind
	VotedFor                        // Who voted for Members
	VotesTaken                      // Who cannot win: the votes of its term are given
	VotersHaveLeader                // Who cannot win: others hear a leader
	TimerStopped                    // Who cannot win: its clock stands still
	DiskStalled                     // Who cannot win: its disk hangs
	HasLeader                       // Who hears a leader before its timer runs out
	TooFewVotes                     // Who cannot get more votes than those of Members
	NextTimer                       // the timer of Who has N ms left
	VoteCount                       // there are N votes, Need are needed
	ReplicaCount                    // there are N copies, Need are needed
	AckCount                        // Who has heard of N copies
	ConnectedCount                  // N members reach each other, Need have to
	ReplicatedOn                    // Members store it
	InFlightTo                      // it is on its way to Members
	Unreachable                     // Members cannot be reached
	AreDown                         // Members are down
	ArePaused                       // Members stand still
	OlderTerm                       // the entry is of an older term
	LeaderHas                       // Who leads and has Value in its place
	OtherEntry                      // Who leads and has an entry of its own in its place
	ClientAcknowledged              // Client was told that it is done
	ClientNotAcknowledged           // Client was never told so
	GrantedBy                       // Members voted for it
	RejectedBy                      // Members did not
	Reached                         // Who reaches Members
	Running                         // Members run
	AllConnected                    // all members reach each other
	LastHeard                       // Who was heard last
	Silent                          // nothing was heard for N ms
	NotHeard                        // Who leads and is not heard, because of Silence
	Compared                        // the condition Text was asked for
	Found                           // Value is what was found
	FoundNumber                     // Text is what was found
	NoSuchKey                       // there is no such key
	Newest                          // Value is the newest
	HasValue                        // Who has Value
	ServedLocally                   // Who asked no other member
	ReadInterval                    // Client read Value in the time of Span
	WriteInterval                   // Client wrote Value in the time of Span
	AssumesLock                     // Client believes that it has the lock
	LeaseAlive                      // its lease lives
	KeyExists                       // its key is there
	FirstInLine                     // no key is before it
	HoldsLock                       // Client has the lock Value
	WantsLock                       // Client waits for the lock Value
	ServerMessage                   // Text is what the member said itself
	RuleOff                         // the rule Text is off
	WereKilled                      // Members were killed
	LostPower                       // Members lost their power
	WereRestarted                   // Members started again
	BecameLeader                    // Who became leader
	InNoLog                         // Value is in no log
	StillStoredOn                   // Members have Value all the same
	RootCause                       // nothing in the cluster came before it
	ResponsePending                 // Client has no answer yet
	CommandIssued                   // Text is the command that the user gave
	RequestSent                     // Client asked Who
	MessageReceived                 // Who heard another member
	WALWritten                      // Who wrote to its log, which is not on the disk yet
	WALSynced                       // it is on the disk
	EntryApplied                    // Who changed its data
	ResponseReceived                // Client got the answer of Who
	ValueMissing                    // Who did not find Value on its disk
	EntriesMissing                  // Who did not find N entries on its disk
	InMemory                        // Members have it in memory only
	CompactedTo                     // old values are deleted up to revision N
	InCluster                       // Members belong to the cluster whose ID is Text
	ClockRate                       // the clock of Who runs Text times as fast as time
	NumStatements
)

// answerer collects the answer to one question.
type answerer struct {
	r *Reader
	s *Instant
	g *Connectivity
	a Explanation
}

// Why explains a moment of a scene.
func Why(s *Instant, m *Situation) Explanation {
	var r Reader
	r.follow(s)
	q := answerer{r: &r, s: s, g: &r.reach, a: Explanation{Situation: *m}}
	if q.g.Conf == nil {
		return q.a
	}
	q.a.Situation.Quorum, q.a.Situation.Voters = q.g.Need, q.g.Of
	if prove := proofs[m.Kind]; prove != nil {
		prove(&q)
	}
	if q.a.Reason == DefaultReason {
		q.a.Reason = q.without(m.Kind)
	}
	if q.a.Cause = q.cause(); q.a.Cause == 0 && m.Event != 0 {
		q.add(Plain, RootCause, Evidence{})
	}
	return q.a
}

// proofs find what shows a moment; one that has none here speaks for itself.
var proofs = [kinds]func(*answerer){
	NoLeader: (*answerer).nobodyLeads, SilentLeader: (*answerer).nobodyLeads,
	PreVote: (*answerer).nobodyLeads, Campaign: (*answerer).nobodyLeads,
	SplitVote: (*answerer).nobodyLeads, NoQuorum: (*answerer).nobodyLeads, CheckQuorumFailed: (*answerer).nobodyLeads,
	AwaitingLeader: (*answerer).nobodyLeads, ElectionTimeout: (*answerer).silence, AwaitingHeartbeat: (*answerer).waits,
	Elected: (*answerer).votes, Leading: (*answerer).votes, Following: (*answerer).votes,
	VoteGranted: (*answerer).vote, VoteRejected: (*answerer).vote, AlreadyVoted: (*answerer).vote,
	WriteRequested: (*answerer).asked, Replicating: (*answerer).copies, CommitBlocked: (*answerer).copies, PriorTermEntry: (*answerer).copies,
	Committed: (*answerer).copies, Applied: (*answerer).copies, WriteAcknowledged: (*answerer).copies,
	WriteTimedOut: (*answerer).copies, EntryReplaced: (*answerer).copies, LogTruncated: (*answerer).dropped,
	ProposalLost: (*answerer).astray, TwoLeaders: (*answerer).sides, LeaderWithoutQuorum: (*answerer).sides,
	Partitioned: (*answerer).sides, Healed: (*answerer).sides,
	Crashed: (*answerer).down, PowerLost: (*answerer).down, Stopped: (*answerer).down, AlreadyBootstrapped: (*answerer).down,
	PeersUnreachable: (*answerer).down, NotAMember: (*answerer).down,
	FreshRead: (*answerer).read, StaleRead: (*answerer).read, LocalRead: (*answerer).read, ReadIndexPending: (*answerer).read,
	ConcurrentRead: (*answerer).read, ReadTimedOut: (*answerer).read, CompareFailed: (*answerer).unmet, LockAcquired: (*answerer).lock,
	LockLost: (*answerer).lock, TwoLockHolders: (*answerer).locks, Fenced: (*answerer).fenced,
	Deadlock: (*answerer).deadlock, LockExpired: (*answerer).lease, LeaseExpired: (*answerer).lease,
	ReadCompacted: (*answerer).compacted, Restarted: (*answerer).back, RestartedEmpty: (*answerer).rulesOff,
	RequestRejected: (*answerer).refused, WALRepaired: (*answerer).back, SlowDisk: (*answerer).copies,
	ClusterIDMismatch: (*answerer).clusters, LostWrite: (*answerer).broken, InvariantViolated: (*answerer).broken,
}

// add puts a line into the answer.
func (q *answerer) add(mark Mark, fact Statement, p Evidence) {
	p.Mark, p.Statement = mark, fact
	q.a.Evidence = append(q.a.Evidence, p)
}

// group adds a line about members, if there are any.
func (q *answerer) group(mark Mark, fact Statement, who *Members) {
	if who.Len() > 0 {
		q.add(mark, fact, Evidence{Members: *who})
	}
}

// together adds a line about members that reach each other, with the one that leads them, if one does.
func (q *answerer) together(mark Mark, lead raft.ID, who *Members) {
	if who.Len() == len(q.g.Conf.Voters)+len(q.g.Conf.Learners) {
		q.add(mark, AllConnected, Evidence{})
		return
	}
	q.add(mark, Reached, Evidence{Who: lead, Members: *who})
}

// enough adds a line that counts.
func (q *answerer) enough(fact Statement, n int) {
	mark := Holds
	if n < q.a.Situation.Quorum {
		mark = Fails
	}
	q.add(mark, fact, Evidence{N: n, Need: q.a.Situation.Quorum})
}

// pick are the members of which something is true.
func (q *answerer) pick(is func(m *state.MemberView) bool) (out Members) {
	for _, m := range q.g.View.Members {
		if q.g.Belongs(m.ID) && is(m) {
			out.add(m.ID)
		}
	}
	return out
}
