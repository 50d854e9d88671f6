package raft

import "fmt"

// TraceKind is the type of a TraceEvent.
type TraceKind uint8

// The kinds of trace events. Each comment names the TraceEvent fields that apply. Package i18n renders them as text.
const (
	TraceTimeout           TraceKind = iota + 1 // the election timer expired
	TraceTimerReset                             // the election timer was reset; Rule is the reason
	TracePreCandidate                           // became pre-candidate for Term
	TraceCandidate                              // became candidate in Term
	TraceElected                                // became leader of Term with N votes
	TraceStepDown                               // stepped down to follower; Rule is the reason
	TraceTerm                                   // adopted the higher Term from Peer; Aux is the previous term
	TraceLeaderKnown                            // learned that Peer is the leader of Term
	TraceVoteGranted                            // granted a vote (or pre-vote) to Peer in Term
	TraceVoteRejected                           // rejected Peer's vote (or pre-vote) request; Rule is the reason
	TraceVoteCounted                            // counted Peer's vote (Aux is 1 if rejected); N of Total granted
	TraceProposed                               // a leader appended a proposal at Index
	TraceForwarded                              // a follower forwarded a request to the leader, Peer
	TraceDropped                                // a proposal or read was dropped; Rule is the reason
	TraceAppended                               // a follower accepted entries up to Index
	TraceTruncated                              // a follower truncated its log after Index; the last index was Aux
	TraceAppendRejected                         // a follower rejected a MsgApp at Index; Rule is the reason
	TraceMatch                                  // the leader advanced Peer's match index to Index
	TraceBacktrack                              // the leader lowered Peer's next index to Index
	TraceCommit                                 // commit index advanced from Aux to Index; leader: N of Total replicas
	TraceIgnored                                // a message was ignored; Rule is the reason
	TraceReadIndex                              // a read at Index started or was confirmed; Rule is the stage
	TraceDurable                                // the local log is durable up to Index
	TraceQuorumLost                             // CheckQuorum found too few active voters
	TraceCommitHeld                             // N of Total voters have Index, but it is from the earlier term Aux
	TraceViolation                              // an invariant was violated; Rule identifies it
	TraceSnapshotSent                           // the leader sent Peer the snapshot at Index; its first index is N
	TraceSnapshotInstalled                      // a follower restored the snapshot at Index; its last index was N
	TraceSnapshotRejected                       // a follower ignored the snapshot at Index; Rule is the reason
	TraceCompacted                              // the entries from Aux to Index were compacted
	TraceProgress                               // the leader changed Peer's ProgressState from Aux to N
	TraceConfig                                 // new configuration: N voters, Total outgoing voters, Aux learners
	TraceConfRejected                           // a configuration change was rejected; Rule is the reason
	TraceTransfer                               // leadership transfer to Peer; Rule is the stage
	TraceCandidateWaiting                       // a candidate has lost Term and waits for its election timeout
)

var traceKindNames = [...]string{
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
	if k > 0 && int(k) < len(traceKindNames) {
		return traceKindNames[k]
	}
	return fmt.Sprintf("TraceKind(%d)", uint8(k))
}

// TraceEvent records one action of a node and the rule behind it. It is a plain value, so recording it allocates
// nothing beyond the slice that holds it.
//
// In addition to the fields documented with each TraceKind:
//
//	timeout            N of Total ticks have elapsed
//	timer_reset        N is the new timeout in ticks
//	stepdown           Aux is the previous Role
//	vote_rejected      depending on Rule: Aux is the member voted for; or the known leader, last heard
//	                   N ticks ago with a lease of Total; or the local last term or index, and N is the
//	                   candidate's; or the current term
//	append_ok          N entries were new, and Aux entries remain after Index
//	append_rejected    N is the leader's term at Index, Aux the local one, Total the local last index
//	ignored            N is the MessageType and Aux the current term
//	read_index         N is the round and Peer the requesting member
//	dropped            N reads were lost
//	snapshot_sent      Aux is Peer's match index
//	snapshot_refused   Aux is the commit index
//	conf_rejected      N is the applied index and Aux the index that must be applied first
//	transfer           Index is Peer's match index and Aux the leader's last index
type TraceEvent struct {
	Kind     TraceKind
	PreVote  bool // whether a vote event concerns a pre-vote
	Rule     *Rule
	Peer     ID
	Term     Term
	Index    Index
	Aux      uint64 // a second term, index or ID, depending on Kind
	N, Total int    // a count and the total that it is out of
}

// String formats the event compactly, such as "vote_granted vote-granted peer=3 term=2".
func (f TraceEvent) String() string {
	text := f.Kind.String()
	if f.Rule != nil {
		text += " " + f.Rule.ID
	}
	if f.PreVote {
		text += " pre"
	}
	return text + numbers(number{"peer", uint64(f.Peer)}, number{"term", uint64(f.Term)}, number{"index", uint64(f.Index)},
		number{"old", f.Aux}, number{"n", uint64(f.N)}, number{"of", uint64(f.Total)})
}

type number struct {
	name string
	n    uint64
}

// numbers formats the nonzero values as " name=value" pairs.
func numbers(list ...number) (text string) {
	for _, x := range list {
		if x.n != 0 {
			text += fmt.Sprintf(" %s=%d", x.name, x.n)
		}
	}
	return text
}

// TakeTrace returns the events recorded since the last call. The slice is valid until the next input. Calling it is
// optional, because the node discards the events when too many accumulate.
func (n *Node) TakeTrace() []TraceEvent {
	taken := n.trace
	n.trace = n.trace[:0]
	return taken
}

// TakeDropped returns and clears the entries removed by the most recent truncation or snapshot restore. It excludes
// entries known to be committed, which the snapshot contains.
func (n *Node) TakeDropped() []Entry {
	taken := n.dropped
	n.dropped = nil
	return taken
}

// maxTraceEvents limits the number of buffered trace events. A single input produces far fewer.
const maxTraceEvents = 1 << 14

func (n *Node) record(f TraceEvent) {
	if len(n.trace) == maxTraceEvents {
		n.trace = n.trace[:0]
	}
	n.trace = append(n.trace, f)
}

func (n *Node) violate(f TraceEvent) {
	f.Kind = TraceViolation
	n.record(f)
}

func (n *Node) ignore(m *Message, why *Rule) {
	n.record(TraceEvent{
		Kind: TraceIgnored, Rule: why, Peer: m.From, Term: m.Term, Index: m.Index,
		N: int(m.Type), Aux: uint64(n.term),
	})
}
