package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Explanation is the answer to "why?" for one Situation.
type Explanation struct {
	Situation Situation     // the situation being explained
	Reason    Reason        // overrides the situation's usual reason unless DefaultReason
	Evidence  []Evidence    // supporting observations, one per line
	Cause     uint64        // ID of the event to explain next, or 0 at the root cause
	Blamed    *fault.Change // the responsible change within that event, or nil for the whole event
}

// Reason identifies an explanation that depends on the state of the cluster.
type Reason uint8

// The reasons. Their comments refer to fields of Explanation.Situation.
const (
	DefaultReason    Reason = iota
	TimersRun               // no election timer has expired yet
	TooFewConnected         // N members are connected, but a leader needs Quorum votes
	NobodyWins              // no member can get Quorum votes
	NoLeaderHas             // no leader has Value in its log
	TooFewReplicas          // Value has fewer than Quorum replicas
	AcksPending             // a quorum stores Value, but Who has not received all acknowledgments
	Killed                  // a command killed Who
	PowerCut                // a command powered Who off
	NotStarted              // Who has never been started
	Removed                 // Who was removed from the cluster
	CannotStart             // Who exited with an error
	SerializableRead        // Who served a read locally, which may return a stale value
	UnconfirmedRead         // Who served a read without confirming it with a quorum
	TrustedLease            // the leader served a lease-based read
	LockHeld                // all conditions for holding the lock are met
	BothHold                // all conditions for holding the lock are met for two clients
	FirstTimedOut           // the timer of Who expired first, and a quorum voted for it
	QuorumRuleOff           // the majority rule is disabled, so Quorum of Voters suffice
	FsyncRuleOff            // the fsync rule is disabled
	OtherRuleOff            // another rule that the usual reason depends on is disabled
	UnsyncedDataLost        // a power loss destroyed unsynced data that Who had acknowledged
	LostValue               // Who did not find Value on its disk
	LostEntries             // Who did not find N entries on its disk
	FastClock               // the clock of Who, which times leases, runs too fast
	NumReasons
)

// Evidence is one observation that supports an Explanation.
type Evidence struct {
	Mark      Mark
	Statement Statement
	Who       raft.ID
	Client    int
	Members   Members
	Value     Value
	N, Quorum int
	Silence   Silence // set for NotHeard
	Text      string  // client input or a server message
	Span      Span
}

// Span is an interval of simulated time. The zero value means no interval.
type Span struct{ From, To clock.Time }

// Mark indicates whether a line of Evidence is neutral, a condition that holds, or one that fails.
type Mark uint8

// The marks.
const (
	Plain Mark = iota
	Holds
	Fails
)

// Statement identifies what a line of Evidence states.
type Statement uint8

// The statements. Their comments refer to fields of Evidence.
const (
	NoStatement           Statement = iota
	CanWin                          // Who has or can get the votes of Members
	LogBehind                       // Who cannot win: its log is too old
	LogUpToDate                     // the log of Who is up to date
	VotedFor                        // Who voted for Members
	VotesTaken                      // Who cannot win: the votes of its term are taken
	VotersHaveLeader                // Who cannot win: the voters hear from a leader
	TimerStopped                    // Who cannot win: its clock is stopped
	DiskStalled                     // Who cannot win: its disk is stalled
	HasLeader                       // Who will hear from a leader before its timer expires
	TooFewVotes                     // Who can get only the votes of Members
	NextTimer                       // the election timer of Who expires in N ms
	VoteCount                       // there are N votes, and Quorum are needed
	ReplicaCount                    // there are N replicas, and Quorum are needed
	AckCount                        // Who knows of N replicas
	ConnectedCount                  // N members are connected, and Quorum are needed
	ReplicatedOn                    // Members store the entry
	InFlightTo                      // the entry is in flight to Members
	Unreachable                     // Members cannot be reached
	AreDown                         // Members are down
	ArePaused                       // Members are paused
	OlderTerm                       // the entry is from an earlier term
	LeaderHas                       // the leader Who has Value at that index
	OtherEntry                      // the leader Who has an internal entry at that index
	ClientAcknowledged              // Client received a successful response
	ClientNotAcknowledged           // Client never received a successful response
	GrantedBy                       // Members granted their votes
	RejectedBy                      // Members rejected the vote request
	Reached                         // Who reaches Members
	Running                         // Members are running
	AllConnected                    // all members are connected
	LastHeard                       // Members holds the leader that was last heard from
	Silent                          // no leader was heard from for N ms
	NotHeard                        // the leader Who is not heard, because of Silence
	Compared                        // the transaction has the comparison Text
	Found                           // the comparison found Value
	FoundNumber                     // the comparison found the number Text
	NoSuchKey                       // there is no such key
	Newest                          // Value is the latest value
	HasValue                        // Who has Value
	ServedLocally                   // Who contacted no other member
	ReadInterval                    // Client read Value during Span
	WriteInterval                   // Client wrote Value during Span
	AssumesLock                     // Client believes that it holds the lock
	LeaseAlive                      // the lock's lease is alive
	KeyExists                       // the lock's key exists
	FirstInLine                     // the lock's key has the lowest create revision
	HoldsLock                       // Client holds the lock Value
	WantsLock                       // Client waits for the lock Value
	ServerMessage                   // Text is the member's error message
	RuleOff                         // the rule Text is disabled
	WereKilled                      // Members were killed
	LostPower                       // Members lost power
	WereRestarted                   // Members restarted
	BecameLeader                    // Who became leader
	InNoLog                         // Value is in no log
	StillStoredOn                   // Members still store Value
	RootCause                       // no earlier event caused this one
	ResponsePending                 // Client has not received a response yet
	CommandIssued                   // the user issued the command Text
	RequestSent                     // Client sent a request to Who
	MessageReceived                 // Who received a message from Members
	WALWritten                      // Who wrote to its WAL without syncing yet
	WALSynced                       // Who synced its WAL
	EntryApplied                    // Who applied an entry
	ResponseReceived                // Client received a response from Who
	ValueMissing                    // Who did not find Value on its disk
	EntriesMissing                  // Who did not find N entries on its disk
	InMemory                        // Members have the entry in memory only
	CompactedTo                     // history is compacted at revision N
	InCluster                       // Members belong to the cluster whose ID is Text
	ClockRate                       // the clock of Who runs at Text times the nominal rate
	NumStatements
)

// explainer builds one Explanation.
type explainer struct {
	r *Reader
	s *Instant
	g *Connectivity
	a Explanation
}

// Why explains the situation m at the instant s.
func Why(s *Instant, m *Situation) Explanation {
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
	if q.a.Cause = q.cause(); q.a.Cause == 0 && m.Event != 0 {
		q.add(Plain, RootCause, Evidence{})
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
	ElectionTimeout:     (*explainer).silence,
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
	ProposalLost:        (*explainer).proposalLost,
	TwoLeaders:          (*explainer).sides,
	LeaderWithoutQuorum: (*explainer).sides,
	Partitioned:         (*explainer).sides,
	Healed:              (*explainer).sides,
	Crashed:             (*explainer).down,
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
	q.add(mark, Reached, Evidence{Who: lead, Members: *who})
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
			out.add(m.ID)
		}
	}
	return out
}
