package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Explanation says why a moment is as it is.
type Explanation struct {
	Moment Moment        // what is explained
	Reason Reason        // a sentence of its own; Usual: the moment's
	Proofs []Proof       // what shows it, in a few short lines
	Cause  uint64        // the event that the next "why?" is about; 0: it began here
	Blamed *event.Change // what of it is to blame, where that is one of its changes; nil: all of it
}

// Reason is why something is so, where that depends on how the members stand.
type Reason uint8

// The reasons.
const (
	Usual        Reason = iota
	TimersRun           // no timer has run out yet
	TooFewTalk          // N members reach each other, a leader needs Need votes
	NobodyWins          // no member can get Need votes
	NoLeaderHas         // no leader has Value in its log
	TooFewCopies        // Value has not Need copies yet
	NotHeardYet         // Need members store Value, and Who has not heard of them all
	Killed              // a command killed Who
	PowerCut            // a command cut its power
	NotStarted          // it has never run
	Removed             // it does not belong to the cluster any more
	CannotStart         // it found something that it cannot trust
	OldAllowed          // Who alone answered a read that may bring an old value
	AskedNobody         // Who answered a read by itself
	TrustedLease        // the leader answered a read by its lease
	LockHeld            // all that a lock needs is there
	BothHold            // all that it needs is there for two clients at once
	FirstToAsk          // the timer of Who ran out first, and Need members voted for it
	HalfDecides         // the rule that more than half decide is off: Need of Of are enough
	MemoryCounts        // the rule that a disk stores first is off
	Unguarded           // another rule is off on which the usual reason rests
	PowerTook           // the power cut took what Who had in memory only, and others counted on
	LostValue           // Who did not find Value on its disk
	LostEntries         // Who did not find N entries on its disk
	FastClock           // the clock of Who, which counts the time of leases, runs too fast
	Reasons
)

// Proof is one line that shows why.
type Proof struct {
	Mark    ProofMark
	Fact    Fact
	Who     raft.ID
	Client  int
	Members Members
	Value   Value
	N, Need int
	Silence Silence // of NotHeard
	Text    string  // words of a client or of the engine
	Span    Span
}

// Span is the time that something took; the zero value is none.
type Span struct{ From, To clock.Time }

// ProofMark says whether what a line says helps or is missing.
type ProofMark uint8

// The marks.
const (
	Plain ProofMark = iota
	Holds
	Fails
)

// Fact is what a line says.
type Fact uint8

// The facts. Those with Members are about them.
const (
	NoFact        Fact = iota
	CanWin             // Who has or can get the votes of Members
	OldLog             // Who cannot win: its log is too old
	NewLog             // the log of Who is not behind
	VotedFor           // Who voted for Members
	Spent              // Who cannot win: the votes of its term are given
	LedByOther         // Who cannot win: others hear a leader
	NoTimer            // Who cannot win: its clock stands still
	NoDisk             // Who cannot win: its disk hangs
	IsLed              // Who hears a leader before its timer runs out
	OnlyVotes          // Who cannot get more votes than those of Members
	NextTimer          // the timer of Who has N ms left
	VotesOf            // there are N votes, Need are needed
	CopiesOf           // there are N copies, Need are needed
	KnownOf            // Who has heard of N copies
	MembersOf          // N members reach each other, Need have to
	HaveIt             // Members store it
	Sending            // it is on its way to Members
	CutOff             // Members cannot be reached
	AreDown            // Members are down
	AreFrozen          // Members stand still
	OlderTerm          // the entry is of an older term
	LeaderHas          // Who leads and has Value in its place
	OtherEntry         // Who leads and has an entry of its own in its place
	ToldClient         // Client was told that it is done
	NeverTold          // Client was never told so
	SaidYes            // Members voted for it
	SaidNo             // Members did not
	Reached            // Who reaches Members
	Running            // Members run
	AllReached         // all members reach each other
	LastHeard          // Who was heard last
	Silent             // nothing was heard for N ms
	NotHeard           // Who leads and is not heard, because of Silence
	Wanted             // the condition Text was asked for
	Found              // Value is what was found
	FoundNumber        // Text is what was found
	NoSuchKey          // there is no such key
	Newest             // Value is the newest
	HasValue           // Who has Value
	Alone              // Who asked no other member
	ReadTook           // Client read Value in the time of Span
	WriteTook          // Client wrote Value in the time of Span
	Believes           // Client believes that it has the lock
	LeaseLives         // its lease lives
	KeyThere           // its key is there
	FirstInLine        // no key is before it
	Locked             // Client has the lock Value
	WantsLock          // Client waits for the lock Value
	EngineSays         // Text is what the member said itself
	RuleOff            // the rule Text is off
	WereKilled         // Members were killed
	LostPower          // Members lost their power
	CameBack           // Members started again
	BecameLeader       // Who became leader
	InNoLog            // Value is in no log
	StillOn            // Members have Value all the same
	BeganHere          // nothing in the cluster came before it
	StillWaits         // Client has no answer yet
	Gives              // Text is the command that the user gave
	Asks               // Client asked Who
	Hears              // Who heard another member
	Writes             // Who wrote to its log, which is not on the disk yet
	Stores             // it is on the disk
	Applies            // Who changed its data
	Answers            // Client got the answer of Who
	ForgotValue        // Who did not find Value on its disk
	ForgotEntries      // Who did not find N entries on its disk
	InMemory           // Members have it in memory only
	CompactedTo        // old values are deleted up to revision N
	InCluster          // Members belong to the cluster whose ID is Text
	ClockRate          // the clock of Who runs Text times as fast as time
	Facts
)

// answerer collects the answer to one question.
type answerer struct {
	r *Reader
	s *Instant
	g *Connectivity
	a Explanation
}

// Why explains a moment of a scene.
func Why(s *Instant, m *Moment) Explanation {
	var r Reader
	r.follow(s)
	q := answerer{r: &r, s: s, g: &r.reach, a: Explanation{Moment: *m}}
	if q.g.Conf == nil {
		return q.a
	}
	q.a.Moment.Need, q.a.Moment.Of = q.g.Need, q.g.Of
	if prove := proofs[m.Kind]; prove != nil {
		prove(&q)
	}
	if q.a.Reason == Usual {
		q.a.Reason = q.without(m.Kind)
	}
	if q.a.Cause = q.cause(); q.a.Cause == 0 && m.Event != 0 {
		q.add(Plain, BeganHere, Proof{})
	}
	return q.a
}

// proofs find what shows a moment; one that has none here speaks for itself.
var proofs = [kinds]func(*answerer){
	Race: (*answerer).nobodyLeads, SilentLeader: (*answerer).nobodyLeads,
	PreVote: (*answerer).nobodyLeads, Campaign: (*answerer).nobodyLeads,
	SplitVote: (*answerer).nobodyLeads, NoMajority: (*answerer).nobodyLeads, Resigns: (*answerer).nobodyLeads,
	Unheard: (*answerer).nobodyLeads, TimedOut: (*answerer).silence, Waits: (*answerer).waits,
	Elected: (*answerer).votes, Leading: (*answerer).votes, Follows: (*answerer).votes,
	SaysYes: (*answerer).vote, SaysNo: (*answerer).vote, VoteUsed: (*answerer).vote,
	Asked: (*answerer).asked, Stored: (*answerer).copies, Stuck: (*answerer).copies, OldTerm: (*answerer).copies,
	Committed: (*answerer).copies, Applied: (*answerer).copies, Answered: (*answerer).copies,
	NoAnswer: (*answerer).copies, Stays: (*answerer).copies, Dropped: (*answerer).dropped,
	Astray: (*answerer).astray, TwoLeaders: (*answerer).sides, Powerless: (*answerer).sides,
	CutInTwo: (*answerer).sides, Healed: (*answerer).sides,
	Down: (*answerer).down, PowerLost: (*answerer).down, Stopped: (*answerer).down, LostFiles: (*answerer).down,
	NobodyTells: (*answerer).down, NotAdded: (*answerer).down,
	FreshRead: (*answerer).read, OldValue: (*answerer).read, LoneRead: (*answerer).read, Reading: (*answerer).read,
	Overlap: (*answerer).read, Unread: (*answerer).read, Unmet: (*answerer).unmet, HasLock: (*answerer).lock,
	LosesLock: (*answerer).lock, TwoHold: (*answerer).locks, Fenced: (*answerer).fenced,
	Deadlock: (*answerer).deadlock, Overdue: (*answerer).lease, LeaseEnds: (*answerer).lease,
	PastGone: (*answerer).compacted, Back: (*answerer).back, Blank: (*answerer).rulesOff,
	Refused: (*answerer).refused, HalfWrite: (*answerer).back, SlowDisk: (*answerer).copies,
	Stranger: (*answerer).clusters, LostWrite: (*answerer).broken, BrokenRule: (*answerer).broken,
}

// add puts a line into the answer.
func (q *answerer) add(mark ProofMark, fact Fact, p Proof) {
	p.Mark, p.Fact = mark, fact
	q.a.Proofs = append(q.a.Proofs, p)
}

// group adds a line about members, if there are any.
func (q *answerer) group(mark ProofMark, fact Fact, who *Members) {
	if who.Len() > 0 {
		q.add(mark, fact, Proof{Members: *who})
	}
}

// together adds a line about members that reach each other, with the one that leads them, if one does.
func (q *answerer) together(mark ProofMark, lead raft.ID, who *Members) {
	if who.Len() == len(q.g.Conf.Voters)+len(q.g.Conf.Learners) {
		q.add(mark, AllReached, Proof{})
		return
	}
	q.add(mark, Reached, Proof{Who: lead, Members: *who})
}

// enough adds a line that counts.
func (q *answerer) enough(fact Fact, n int) {
	mark := Holds
	if n < q.a.Moment.Need {
		mark = Fails
	}
	q.add(mark, fact, Proof{N: n, Need: q.a.Moment.Need})
}

// pick are the members of which something is true.
func (q *answerer) pick(is func(m *event.MemberView) bool) (out Members) {
	for _, m := range q.g.View.Members {
		if q.g.Belongs(m.ID) && is(m) {
			out.add(m.ID)
		}
	}
	return out
}
