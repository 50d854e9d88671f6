package raft

import (
	"slices"

	"etcdscope/raft/quorum"
)

// Condition identifies a precondition for committing an entry, becoming leader or granting a vote.
type Condition uint8

// The conditions. Each comment names the ConditionCheck fields that apply. Package i18n renders them as text.
const (
	IfCommitted             Condition = iota + 1 // the entry at Index is committed
	IfInLog                                      // the entry at Index is in the log, whose last index is Local
	IfLeaderKnown                                // the leader of Term is known
	IfLeaderCommit                               // the leader's commit index has reached Index; the last seen is Local
	IfReplicated                                 // a quorum has persisted the entry: N of Total voters, Quorum required
	IfReplicatedOutgoing                         // like IfReplicated, for the outgoing voters of a joint configuration
	IfCurrentTerm                                // the entry's term, Local, is the leader's current Term
	IfCommitPending                              // all conditions hold; the leader commits at its next commit check
	IfLeader                                     // the member is the leader of Term
	IfVoter                                      // the member is one of the N voters
	IfTimeout                                    // the election timer has expired: N of Total ticks have elapsed
	IfCandidate                                  // the member is a candidate in Term
	IfPreCandidate                               // the member is a pre-candidate for Term
	IfVoteQuorum                                 // a quorum has granted its vote: N of Total voters, Quorum required
	IfVoteQuorumOutgoing                         // like IfVoteQuorum, for the outgoing voters of a joint configuration
	IfPreVoteQuorum                              // a quorum has granted its pre-vote
	IfPreVoteQuorumOutgoing                      // like IfPreVoteQuorum, for the outgoing voters
	IfElectionWon                                // the member has won the election in Term that follows the pre-vote
	IfTermNotStale                               // the candidate's Term is at least the voter's term, Local
	IfTransfer                                   // the election is part of a leadership transfer
	IfNoLeader                                   // the voter knows no leader
	IfLeaseExpired                               // no message from leader Peer for Total ticks; the last was N ticks ago
	IfNotVoted                                   // the voter has not voted in Term; otherwise it voted for Peer
	IfNoLeaderInTerm                             // the voter knows no leader of Term; otherwise the leader is Peer
	IfLogTerm                                    // the candidate's last log term, Term, is at least the voter's, Local
	IfLogLength                                  // the candidate's last index, Index, is at least the voter's, Local
	NumConditions                                // one more than the last condition
)

// ConditionCheck is the result of evaluating one Condition. The meaning of the numeric fields depends on the condition.
type ConditionCheck struct {
	Condition        Condition
	Holds            bool
	Peer             ID
	Term             Term
	Index            Index
	Local            uint64 // the member's own term or index, which is compared with Term or Index
	N, Total, Quorum int
}

// WhyNotCommitted evaluates the conditions for the member described by v to commit the entry at index i. The first one
// that does not hold is the reason why the entry is not committed yet.
func WhyNotCommitted(v *View, i Index) []ConditionCheck {
	if i <= v.Commit {
		return []ConditionCheck{{Condition: IfCommitted, Holds: true, Index: i}}
	}
	conditions := make([]ConditionCheck, 0, 5) // preallocated, because this is called for every frame
	conditions = append(conditions, ConditionCheck{
		Condition: IfInLog, Holds: i <= v.Last, Index: i, Local: uint64(v.Last),
	})
	if i > v.Last {
		return conditions
	}
	if v.Role != Leader {
		return append(conditions,
			ConditionCheck{Condition: IfLeaderKnown, Holds: v.Lead != None, Term: v.Term},
			ConditionCheck{Condition: IfLeaderCommit, Index: i, Local: uint64(v.Commit)})
	}
	conditions = append(conditions, checkReplicated(v, IfReplicated, v.Conf.Voters, i))
	if len(v.Conf.VotersOutgoing) > 0 {
		conditions = append(conditions, checkReplicated(v, IfReplicatedOutgoing, v.Conf.VotersOutgoing, i))
	}
	e, _ := v.Entry(i)
	conditions = append(conditions,
		ConditionCheck{Condition: IfCurrentTerm, Holds: e.Term == v.Term, Term: v.Term, Local: uint64(e.Term)})
	if !slices.ContainsFunc(conditions, func(c ConditionCheck) bool { return !c.Holds }) {
		conditions = append(conditions, ConditionCheck{Condition: IfCommitPending, Holds: true})
	}
	return conditions
}

// checkReplicated checks whether a quorum of voters is known to have persisted the entry at i.
func checkReplicated(v *View, what Condition, voters []ID, i Index) ConditionCheck {
	stored := 0
	for _, p := range v.Progress {
		if slices.Contains(voters, p.ID) && p.Match >= i {
			stored++
		}
	}
	return majority(v, what, stored, voters)
}

// majority checks whether n is a quorum of voters under the rules in effect in v.
func majority(v *View, what Condition, n int, voters []ID) ConditionCheck {
	need := quorum.Threshold(len(voters), v.voters.Half)
	return ConditionCheck{Condition: what, Holds: n >= need, N: n, Total: len(voters), Quorum: need}
}

// WhyNotLeader evaluates the conditions for the member described by v to become leader of the next term, or of the
// current term if it is a candidate. The first one that does not hold is the reason why it is not the leader yet.
func WhyNotLeader(v *View) []ConditionCheck {
	if v.Role == Leader {
		return []ConditionCheck{{Condition: IfLeader, Holds: true, Term: v.Term}}
	}
	voter := slices.Contains(v.Conf.Voters, v.ID) || slices.Contains(v.Conf.VotersOutgoing, v.ID)
	conditions := []ConditionCheck{{Condition: IfVoter, Holds: voter, N: len(v.Conf.Voters)}}
	if v.Role == Follower {
		return append(conditions,
			ConditionCheck{Condition: IfTimeout, Holds: v.Elapsed >= v.Timeout, N: v.Elapsed, Total: v.Timeout},
			ConditionCheck{Condition: IfCandidate, Term: v.Term})
	}
	if v.Role == Candidate {
		return append(append(conditions, ConditionCheck{Condition: IfCandidate, Holds: true, Term: v.Term}),
			checkVotes(v, IfVoteQuorum, IfVoteQuorumOutgoing)...)
	}
	conditions = append(conditions, ConditionCheck{Condition: IfPreCandidate, Holds: true, Term: v.Term + 1})
	conditions = append(conditions, checkVotes(v, IfPreVoteQuorum, IfPreVoteQuorumOutgoing)...)
	return append(conditions, ConditionCheck{Condition: IfElectionWon, Term: v.Term + 1})
}

// checkVotes checks whether the member has a quorum of votes among the incoming voters and, in a joint configuration,
// among the outgoing voters.
func checkVotes(v *View, now, before Condition) []ConditionCheck {
	granted := func(voters []ID) (n int) {
		for _, vote := range v.Votes {
			if vote.Granted && slices.Contains(voters, vote.ID) {
				n++
			}
		}
		return n
	}
	list := []ConditionCheck{majority(v, now, granted(v.Conf.Voters), v.Conf.Voters)}
	if old := v.Conf.VotersOutgoing; len(old) > 0 {
		list = append(list, majority(v, before, granted(old), old))
	}
	return list
}

// WhyVoteRejected evaluates the conditions for the member described by v to grant the vote or pre-vote requested by m.
// The first one that does not hold is the reason for the rejection. If all hold, the vote is granted.
func WhyVoteRejected(v *View, m Message) []ConditionCheck {
	conditions := []ConditionCheck{
		{Condition: IfTermNotStale, Holds: m.Term >= v.Term, Term: m.Term, Local: uint64(v.Term)},
	}
	if v.Lease > 0 && m.Term > v.Term {
		conditions = append(conditions, checkLease(v, m.Transfer))
	}
	if m.Term == v.Term && v.Vote != m.From {
		conditions = append(conditions,
			ConditionCheck{Condition: IfNotVoted, Holds: v.Vote == None, Term: v.Term, Peer: v.Vote},
			ConditionCheck{Condition: IfNoLeaderInTerm, Holds: v.Lead == None, Term: v.Term, Peer: v.Lead})
	}
	own := v.LastTerm()
	conditions = append(conditions,
		ConditionCheck{Condition: IfLogTerm, Holds: m.LogTerm >= own, Term: m.LogTerm, Local: uint64(own)})
	if m.LogTerm == own {
		conditions = append(conditions,
			ConditionCheck{Condition: IfLogLength, Holds: m.Index >= v.Last, Index: m.Index, Local: uint64(v.Last)})
	}
	return conditions
}

// checkLease checks whether the leader lease allows the member to consider a vote request.
func checkLease(v *View, transfer bool) ConditionCheck {
	switch {
	case transfer:
		return ConditionCheck{Condition: IfTransfer, Holds: true}
	case v.Lead == None:
		return ConditionCheck{Condition: IfNoLeader, Holds: true}
	}
	return ConditionCheck{
		Condition: IfLeaseExpired, Holds: v.Elapsed >= v.Lease, Peer: v.Lead, N: v.Elapsed, Total: v.Lease,
	}
}
