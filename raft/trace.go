package raft

import "fmt"

// TraceKind says what happened inside a member while it worked on one input.
type TraceKind uint8

// The facts. Peer, Term, Index, Old and N carry the numbers that belong to them. Package i18n says them in words.
const (
	TraceTimeout           TraceKind = iota + 1 // the election timer ran out
	TraceTimerReset                             // the election timer started again; Rule says why
	TracePreCandidate                           // became pre-candidate for Term
	TraceCandidate                              // became candidate of Term
	TraceElected                                // became leader of Term with N votes
	TraceStepDown                               // left candidacy or leadership; Rule says why
	TraceTerm                                   // adopted the higher Term of Peer; Old is the term before
	TraceLeaderKnown                            // learnt that Peer leads Term
	TraceVoteGranted                            // granted a vote (or pre-vote) to Peer in Term
	TraceVoteRejected                           // refused a vote (or pre-vote) to Peer; Rule says why
	TraceVoteCounted                            // a candidate counted Peer's answer (Old 1: no); N votes, Of voters
	TraceProposed                               // a leader appended a proposal at Index
	TraceForwarded                              // a follower passed a proposal on to the leader Peer
	TraceDropped                                // a proposal or read was refused; Rule says why
	TraceAppended                               // a follower stored entries up to Index
	TraceTruncated                              // a follower cut its log behind Index, it conflicted; it ended at Old
	TraceAppendRejected                         // a follower refused an append at Index; Rule says why
	TraceMatch                                  // the leader learnt that Peer stores up to Index
	TraceBacktrack                              // the leader moved Peer's next index back to Index
	TraceCommit                                 // commit index moved from Old to Index; leader: N of Of voters store it
	TraceIgnored                                // a message was ignored; Rule says why
	TraceReadIndex                              // a read round began or was confirmed at Index; Rule says which
	TraceDurable                                // own entries up to Index are durable, promises may leave
	TraceQuorumLost                             // a leader with CheckQuorum heard from too few voters
	TraceCommitHeld                             // N of Of voters store Index, but its entry is of the older term Old
	TraceViolation                              // something that no correct cluster does; Rule is what was broken
	TraceSnapshotSent                           // the leader sent Peer the snapshot at Index; its log begins at N
	TraceSnapshotInstalled                      // a follower replaced its log, which ended at N, by the snapshot at Index
	TraceSnapshotRejected                       // a follower did not need the snapshot at Index; Rule says why
	TraceCompacted                              // the log was discarded from Old to Index
	TraceProgress                               // the leader moved Peer's ProgressState from Old to N
	TraceConfig                                 // another configuration is in force: N voters, Of outgoing, Old learners
	TraceConfRejected                           // a configuration change was not allowed; Rule says why
	TraceTransfer                               // leadership is handed to Peer; Rule says how far that is
	TraceCandidateWaiting                       // a candidate can no longer win Term and waits for its timer
)

var factKindNames = [...]string{
	TraceTimeout: "timeout", TraceTimerReset: "timer_reset", TracePreCandidate: "pre_candidate",
	TraceCandidate: "candidate", TraceElected: "elected", TraceStepDown: "stepdown", TraceTerm: "term",
	TraceLeaderKnown: "leader_known", TraceVoteGranted: "vote_granted", TraceVoteRejected: "vote_rejected",
	TraceVoteCounted: "vote_counted", TraceProposed: "propose", TraceForwarded: "forward", TraceDropped: "dropped",
	TraceAppended: "append_ok", TraceTruncated: "truncate", TraceAppendRejected: "append_rejected",
	TraceMatch: "match_updated", TraceBacktrack: "backtrack", TraceCommit: "commit_advanced",
	TraceIgnored: "ignored", TraceReadIndex: "read_index", TraceDurable: "durable",
	TraceQuorumLost: "quorum_lost", TraceCommitHeld: "commit_held", TraceViolation: "violation",
	TraceSnapshotSent: "snapshot_sent", TraceSnapshotInstalled: "snapshot_installed",
	TraceSnapshotRejected: "snapshot_refused", TraceCompacted: "compacted", TraceProgress: "progress",
	TraceConfig: "conf_changed", TraceConfRejected: "conf_rejected", TraceTransfer: "transfer",
	TraceCandidateWaiting: "candidate_waits",
}

// String returns the kind's stable name, such as vote_granted.
func (k TraceKind) String() string {
	if k > 0 && int(k) < len(factKindNames) {
		return factKindNames[k]
	}
	return fmt.Sprintf("TraceKind(%d)", uint8(k))
}

// TraceEvent is one thing that a member did, with the rule it followed.
// Facts are plain values: recording them must not allocate beyond the slice that holds them.
//
// Beside what the kinds say above, the numbers mean: timeout, N ticks elapsed of Of; timer_reset, N
// ticks from here; stepdown, the role Old was left; vote_rejected, by Rule: Old is the member voted for
// or known as leader (heard N ticks ago, lease Of), or Old is this log's last term or index and N the
// candidate's, or Old is the current term; append_ok, N entries were missing here and Old stay behind Index;
// append_rejected, N is the leader's term at Index, Old this log's, Of this log's end; ignored, N is the MessageType
// and Old the current term; read_index, round N for Peer; dropped, N reads were lost; snapshot_sent and
// snapshot_refused, Old is what Peer stores or what is committed; conf_rejected, N is applied and Old must be first;
// transfer, Peer stores up to Index of Old.
type TraceEvent struct {
	Kind    TraceKind
	PreVote bool // vote facts: it is a pre-vote
	Rule    *Rule
	Peer    ID
	Term    Term
	Index   Index
	Old     uint64
	N, Of   int
}

// String is the fact in codes and numbers, such as "vote_granted vote-granted peer=3 term=2".
func (f TraceEvent) String() string {
	text := f.Kind.String()
	if f.Rule != nil {
		text += " " + f.Rule.ID
	}
	if f.PreVote {
		text += " pre"
	}
	return text + numbers(number{"peer", uint64(f.Peer)}, number{"term", uint64(f.Term)}, number{"index", uint64(f.Index)},
		number{"old", f.Old}, number{"n", uint64(f.N)}, number{"of", uint64(f.Of)})
}

type number struct {
	name string
	n    uint64
}

// numbers writes those that are not 0.
func numbers(list ...number) (text string) {
	for _, x := range list {
		if x.n != 0 {
			text += fmt.Sprintf(" %s=%d", x.name, x.n)
		}
	}
	return text
}

// TakeTrace returns what happened since the last call; the slice is valid until the next input.
// A driver that does not want them need not call it: when too many wait, the node drops them.
func (n *Node) TakeTrace() []TraceEvent {
	taken := n.facts
	n.facts = n.facts[:0]
	return taken
}

// TakeDropped returns, once, the entries that the log lost when it was last truncated or replaced by a snapshot.
// Entries that the node knew to be committed are not lost: the snapshot holds them.
func (n *Node) TakeDropped() []Entry {
	taken := n.dropped
	n.dropped = nil
	return taken
}

// factsKept bounds the facts that wait to be taken; one input brings far fewer.
const factsKept = 1 << 14

func (n *Node) record(f TraceEvent) {
	if len(n.facts) == factsKept {
		n.facts = n.facts[:0]
	}
	n.facts = append(n.facts, f)
}

func (n *Node) violate(f TraceEvent) {
	f.Kind = TraceViolation
	n.record(f)
}

func (n *Node) ignore(m *Message, why *Rule) {
	n.record(TraceEvent{
		Kind: TraceIgnored, Rule: why, Peer: m.From, Term: m.Term, Index: m.Index,
		N: int(m.Type), Old: uint64(n.term),
	})
}
