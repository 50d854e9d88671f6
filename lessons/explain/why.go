package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Explanation is the answer to "why?" for one Situation.
type Explanation struct {
	Situation Situation  // the situation being explained
	Reason    Reason     // more specific reason, or DefaultReason for the standard one
	Evidence  []Evidence // supporting observations, one per line
	Cause     uint64     // ID of the event to explain next, or 0 if the events show none
}

// Reason identifies an explanation that depends on the state of the cluster.
type Reason uint8

// The reasons. Their comments refer to fields of Explanation.Situation.
const (
	DefaultReason     Reason = iota
	TimersRunning            // no election timer has expired yet
	TooFewConnected          // N members are connected, but a leader needs Quorum votes
	NoElectableMember        // no member can get Quorum votes
	NotInLeaderLog           // no leader has Value in its log
	TooFewReplicas           // Value has fewer than Quorum replicas
	AcksPending              // N voters store Value, which is a quorum, but Member has not received all acknowledgments
	Killed                   // a command killed Member
	PoweredOff               // a command powered Member off
	NotStarted               // Member has never been started
	Removed                  // Member was removed from the cluster
	CannotStart              // Member exited with an error
	SerializableRead         // Member served a read locally, which may return a stale value
	UnconfirmedRead          // Member served a read without confirming it with a quorum
	LeaseBasedRead           // the leader served a lease-based read
	LockHeld                 // all conditions for holding the lock are met
	LockHeldTwice            // all conditions for holding the lock are met for two clients
	FirstTimedOut            // the timer of Member expired first, and a quorum voted for it
	QuorumRuleOff            // the majority rule is disabled, so Quorum of Voters suffice
	FsyncRuleOff             // the fsync rule is disabled
	OtherRuleOff             // another rule that the standard explanation assumes is disabled
	UnsyncedDataLost         // a power loss destroyed unsynced data that Member had acknowledged
	LostValue                // Member did not find Value on its disk
	LostEntries              // Member did not find N entries on its disk
	FastClock                // the clock of Member, which times leases, runs too fast
	NumReasons
)

// Evidence is one observation that supports an Explanation.
type Evidence struct {
	Mark           Mark
	Statement      Statement
	Member         raft.ID
	Client         int
	Members        Members
	Value          Value
	N, Quorum      int
	HeartbeatFault HeartbeatFault // set for HeartbeatsMissing
	Text           string         // client input or a server message
	Span           Span
}

// Span is an interval of simulated time. The zero value means no interval.
type Span struct{ From, To clock.Time }

// Mark indicates whether a line of Evidence is neutral, a condition that holds, or one that fails.
type Mark uint8

// The marks.
const (
	Neutral Mark = iota
	Holds
	Fails
)

// Statement identifies what a line of Evidence states.
type Statement uint8

// The statements. Their comments refer to fields of Evidence.
const (
	NoStatement           Statement = iota
	CanWin                          // Member has or can get the votes of Members
	LogBehind                       // Member cannot win: its log is too old
	LogUpToDate                     // the log of Member is up to date
	VotedFor                        // Member voted for Members
	VotesAlreadyCast                // Member cannot win: the voters have already voted in its term
	VotersHaveLeader                // Member cannot win: the voters hear from a leader
	TimerStopped                    // Member cannot win: its clock is stopped
	DiskStalled                     // Member cannot win: its disk is stalled
	HasLeader                       // Member will hear from a leader before its timer expires
	TooFewVotes                     // Member can get only the votes of Members
	NextTimer                       // the election timer of Member expires in N ms
	VoteCount                       // there are N votes, and Quorum are needed
	ReplicaCount                    // there are N replicas, and Quorum are needed
	AckCount                        // Member knows of N replicas
	ConnectedCount                  // N members are connected, and Quorum are needed
	ReplicatedOn                    // Members store the entry
	InFlightTo                      // the entry is in flight to Members
	Unreachable                     // Members cannot be reached
	MembersDown                     // Members are down
	MembersPaused                   // Members are paused
	OlderTerm                       // the entry is from an earlier term
	LeaderEntry                     // the leader Member has Value at the index being explained
	LeaderInternalEntry             // the leader Member has an internal entry at the index being explained
	ClientAcknowledged              // Client received a successful response
	ClientNotAcknowledged           // Client never received a successful response
	GrantedBy                       // Members granted their votes
	RejectedBy                      // Members rejected the vote request
	Reachable                       // Member reaches Members
	Running                         // Members are running
	AllConnected                    // all members are connected
	LastKnownLeader                 // Members holds the leader that was last heard from
	NoLeaderContact                 // no leader was heard from for N ms
	HeartbeatsMissing               // the leader Member is not heard, because of HeartbeatFault
	TxnCompare                      // the transaction has the comparison Text
	CompareValue                    // the comparison found Value
	CompareNumber                   // the comparison found the number Text
	NoSuchKey                       // there is no such key
	LatestValue                     // Value is the latest value
	HasValue                        // Member has Value
	ServedLocally                   // Member contacted no other member
	ReadInterval                    // Client read Value during Span
	WriteInterval                   // Client wrote Value during Span
	LockPresumedHeld                // Client believes that it holds the lock
	LeaseAlive                      // the lock's lease is alive
	KeyExists                       // the lock's key exists
	FirstInQueue                    // the lock's key has the lowest create revision
	HoldsLock                       // Client holds the lock Value
	WaitingForLock                  // Client waits for the lock Value
	ServerMessage                   // Text is the member's error message
	RuleOff                         // the rule Text is disabled
	MembersKilled                   // Members were killed
	LostPower                       // Members lost power
	MembersRestarted                // Members restarted
	BecameLeader                    // Member became leader
	NotInAnyLog                     // Value is in no log
	RemainingReplicas               // Members still store Value
	RootCause                       // no earlier event caused this one
	ResponsePending                 // Client has not received a response yet
	CommandIssued                   // the user issued the command Text
	RequestSent                     // Client sent a request to Member
	MessageReceived                 // Member received a message from Members
	WALWritten                      // Member wrote to its WAL without syncing yet
	WALSynced                       // Member synced its WAL
	EntryApplied                    // Member applied an entry
	ResponseReceived                // Client received a response from Member
	ValueMissing                    // Member did not find Value on its disk
	EntriesMissing                  // Member did not find N entries on its disk
	InMemory                        // Members have the entry in memory only
	CompactedTo                     // history is compacted at revision N
	InCluster                       // Members belong to the cluster whose ID is Text
	ClockRate                       // the clock of Member runs at Text times the nominal rate
	NumStatements
)

// explainer builds one Explanation.
type explainer struct {
	r *Reader
	s *Instant
	g *Connectivity
	a Explanation
}

// Explain explains the situation m at the instant s.
func Explain(s *Instant, m *Situation) Explanation {
	var r Reader
	r.follow(s)
	q := explainer{r: &r, s: s, g: &r.conn, a: Explanation{Situation: *m}}
	if q.g.Conf == nil {
		return q.a
	}
	q.a.Situation.Quorum, q.a.Situation.Voters = q.g.Quorum, q.g.Voters
	if prove := evidenceFor[m.Kind]; prove != nil {
		prove(&q)
	}
	if q.a.Reason == DefaultReason {
		q.a.Reason = q.without(m.Kind)
	}
	q.a.Cause = q.cause()
	if e := q.event(m.Event); q.a.Cause == 0 && e != nil && e.Kind == event.UserCommand && e.Err == "" {
		q.add(Neutral, RootCause, Evidence{})
	}
	return q.a
}

// evidenceFor holds the function that collects the evidence for each Kind, or nil if the kind needs none.
var evidenceFor = [kinds]func(*explainer){
	NoLeader:            (*explainer).noLeader,
	SilentLeader:        (*explainer).noLeader,
	PreVote:             (*explainer).noLeader,
	Campaign:            (*explainer).noLeader,
	SplitVote:           (*explainer).noLeader,
	NoQuorum:            (*explainer).noLeader,
	CheckQuorumFailed:   (*explainer).noLeader,
	AwaitingLeader:      (*explainer).noLeader,
	ElectionTimeout:     (*explainer).electionTimeout,
	AwaitingHeartbeat:   (*explainer).waits,
	Elected:             (*explainer).votes,
	Leading:             (*explainer).votes,
	Following:           (*explainer).votes,
	VoteGranted:         (*explainer).vote,
	VoteRejected:        (*explainer).vote,
	AlreadyVoted:        (*explainer).vote,
	WriteRequested:      (*explainer).requested,
	Replicating:         (*explainer).replicas,
	CommitBlocked:       (*explainer).replicas,
	PriorTermEntry:      (*explainer).replicas,
	Committed:           (*explainer).replicas,
	Applied:             (*explainer).replicas,
	WriteAcknowledged:   (*explainer).replicas,
	WriteTimedOut:       (*explainer).replicas,
	EntryReplaced:       (*explainer).replicas,
	LogTruncated:        (*explainer).dropped,
	RequestWaiting:      (*explainer).waiting,
	ProposalLost:        (*explainer).proposalLost,
	TwoLeaders:          (*explainer).sides,
	LeaderWithoutQuorum: (*explainer).sides,
	Partitioned:         (*explainer).sides,
	Healed:              (*explainer).sides,
	Crashed:             (*explainer).down,
	ShutDown:            (*explainer).down,
	PowerLost:           (*explainer).down,
	Stopped:             (*explainer).down,
	AlreadyBootstrapped: (*explainer).down,
	PeersUnreachable:    (*explainer).down,
	NotAMember:          (*explainer).down,
	FreshRead:           (*explainer).read,
	StaleRead:           (*explainer).read,
	LocalRead:           (*explainer).read,
	ReadIndexPending:    (*explainer).read,
	ConcurrentRead:      (*explainer).read,
	ReadTimedOut:        (*explainer).read,
	CompareFailed:       (*explainer).unmet,
	LockAcquired:        (*explainer).lock,
	LockLost:            (*explainer).lock,
	TwoLockHolders:      (*explainer).locks,
	Fenced:              (*explainer).fenced,
	Deadlock:            (*explainer).deadlock,
	LockExpired:         (*explainer).lease,
	LeaseExpired:        (*explainer).lease,
	ReadCompacted:       (*explainer).compacted,
	Restarted:           (*explainer).restarted,
	RestartedEmpty:      (*explainer).rulesOff,
	RequestRejected:     (*explainer).rejected,
	WALRepaired:         (*explainer).restarted,
	SlowDisk:            (*explainer).replicas,
	ClusterIDMismatch:   (*explainer).clusters,
	LostWrite:           (*explainer).violation,
	InvariantViolated:   (*explainer).violation,
}

// add appends a line of evidence.
func (q *explainer) add(mark Mark, stmt Statement, p Evidence) {
	p.Mark, p.Statement = mark, stmt
	q.a.Evidence = append(q.a.Evidence, p)
}

// group appends a line about the given members, unless there are none.
func (q *explainer) group(mark Mark, stmt Statement, who *Members) {
	if who.Len() > 0 {
		q.add(mark, stmt, Evidence{Members: *who})
	}
}

// together appends a line about a set of connected members and their leader, if any.
func (q *explainer) together(mark Mark, lead raft.ID, who *Members) {
	if who.Len() == len(q.g.Conf.Voters)+len(q.g.Conf.Learners) {
		q.add(mark, AllConnected, Evidence{})
		return
	}
	q.add(mark, Reachable, Evidence{Member: lead, Members: *who})
}

// compareToQuorum appends a line that compares n with the quorum size.
func (q *explainer) compareToQuorum(stmt Statement, n int) {
	mark := Holds
	if n < q.a.Situation.Quorum {
		mark = Fails
	}
	q.add(mark, stmt, Evidence{N: n, Quorum: q.a.Situation.Quorum})
}

// pick returns the cluster members that satisfy is.
func (q *explainer) pick(is func(m *state.MemberView) bool) (out Members) {
	for _, m := range q.g.View.Members {
		if q.g.IsMember(m.ID) && is(m) {
			out.Add(m.ID)
		}
	}
	return out
}
