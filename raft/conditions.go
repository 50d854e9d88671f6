package raft

import (
	"slices"

	"etcdscope/raft/quorum"
)

// Condition identifies a precondition for committing an entry, becoming leader or granting a vote.
type Condition uint8

// The conditions. Each comment names the ConditionCheck fields that apply. Package i18n renders them as text.
const (
	IfCommitted      Condition = iota + 1 // the entry at Index is committed
	IfInLog                               // the entry at Index is in the log, whose last index is Old
	IfFollows                             // the leader of Term is known
	IfToldCommit                          // the leader's commit index has reached Index; the last one received is Old
	IfStored                              // a quorum has persisted the entry: N of Of voters, Need required
	IfStoredBefore                        // like IfReplicated, for the outgoing voters of a joint configuration
	IfOwnTerm                             // the entry's term, Old, is the leader's current Term
	IfCounted                             // all conditions hold; the leader commits at its next commit check
	IfLeads                               // the member is the leader of Term
	IfVoter                               // the member is one of the N voters
	IfTimeout                             // the election timer has expired: N of Of ticks have elapsed
	IfStands                              // the member is a candidate in Term
	IfAsksFirst                           // the member is a pre-candidate for Term
	IfVotes                               // a quorum has granted its vote: N of Of voters, Need required
	IfVotesBefore                         // like IfVoteQuorum, for the outgoing voters of a joint configuration
	IfPreVotes                            // a quorum has granted its pre-vote
	IfPreVotesBefore                      // like IfPreVoteQuorum, for the outgoing voters
	IfRealVote                            // the member has won the election in Term that follows the pre-vote
	IfTermNew                             // the candidate's Term is at least the voter's term, Old
	IfHandedOver                          // the election is part of a leadership transfer
	IfLeaderless                          // the voter knows no leader
	IfLeaderSilent                        // no message from leader Peer for Of ticks; the last was N ticks ago
	IfVoteFree                            // the voter has not voted in Term; otherwise it voted for Peer
	IfNobodyLeads                         // the voter knows no leader of Term; otherwise the leader is Peer
	IfLogTerm                             // the candidate's last log term, Term, is at least the voter's, Old
	IfLogLength                           // the candidate's last index, Index, is at least the voter's, Old
	Conditions                            // one more than the last condition
)

// ConditionCheck is the result of evaluating one Condition. The meaning of the numeric fields depends on the condition.
type Conjunct struct {
	If          Condition
	Holds       bool
	Peer        ID
	Term        Term
	Index       Index
	Old         uint64
	N, Of, Need int
}

// WhyNotCommitted evaluates the conditions for the member described by v to commit the entry at index i. The first one
// that does not hold is the reason why the entry is not committed yet.
func WhyNotCommitted(v *View, i Index) []Conjunct {
	if i <= v.Commit {
		return []Conjunct{{If: IfCommitted, Holds: true, Index: i}}
	}
	conditions := make([]Conjunct, 0, 5) // preallocated, because this is called for every frame
	conditions = append(conditions, Conjunct{If: IfInLog, Holds: i <= v.Last, Index: i, Old: uint64(v.Last)})
	if i > v.Last {
		return conditions
	}
	if v.Role != Leader {
		return append(conditions,
			Conjunct{If: IfFollows, Holds: v.Lead != None, Term: v.Term},
			Conjunct{If: IfToldCommit, Index: i, Old: uint64(v.Commit)})
	}
	conditions = append(conditions, storedBy(v, IfStored, v.Conf.Voters, i))
	if len(v.Conf.VotersOutgoing) > 0 {
		conditions = append(conditions, storedBy(v, IfStoredBefore, v.Conf.VotersOutgoing, i))
	}
	e, _ := v.Entry(i)
	conditions = append(conditions, Conjunct{If: IfOwnTerm, Holds: e.Term == v.Term, Term: v.Term, Old: uint64(e.Term)})
	if !slices.ContainsFunc(conditions, func(c Conjunct) bool { return !c.Holds }) {
		conditions = append(conditions, Conjunct{If: IfCounted, Holds: true})
	}
	return conditions
}

// checkReplicated checks whether a quorum of voters is known to have persisted the entry at i.
func storedBy(v *View, what Condition, voters []ID, i Index) Conjunct {
	stored := 0
	for _, p := range v.Progress {
		if slices.Contains(voters, p.ID) && p.Match >= i {
			stored++
		}
	}
	return majority(v, what, stored, voters)
}

// majority checks whether n is a quorum of voters under the rules in effect in v.
func majority(v *View, what Condition, n int, voters []ID) Conjunct {
	need := quorum.Enough(len(voters), v.voters.Half)
	return Conjunct{If: what, Holds: n >= need, N: n, Of: len(voters), Need: need}
}

// WhyNotLeader evaluates the conditions for the member described by v to become leader of the next term, or of the
// current term if it is a candidate. The first one that does not hold is the reason why it is not the leader yet.
func WhyNotLeader(v *View) []Conjunct {
	if v.Role == Leader {
		return []Conjunct{{If: IfLeads, Holds: true, Term: v.Term}}
	}
	voter := slices.Contains(v.Conf.Voters, v.ID) || slices.Contains(v.Conf.VotersOutgoing, v.ID)
	conditions := []Conjunct{{If: IfVoter, Holds: voter, N: len(v.Conf.Voters)}}
	if v.Role == Follower {
		return append(conditions,
			Conjunct{If: IfTimeout, Holds: v.Elapsed >= v.Timeout, N: v.Elapsed, Of: v.Timeout},
			Conjunct{If: IfStands, Term: v.Term})
	}
	if v.Role == Candidate {
		return append(append(conditions, Conjunct{If: IfStands, Holds: true, Term: v.Term}),
			grantedBy(v, IfVotes, IfVotesBefore)...)
	}
	conditions = append(conditions, Conjunct{If: IfAsksFirst, Holds: true, Term: v.Term + 1})
	conditions = append(conditions, grantedBy(v, IfPreVotes, IfPreVotesBefore)...)
	return append(conditions, Conjunct{If: IfRealVote, Term: v.Term + 1})
}

// checkVotes checks whether the member has a quorum of votes among the incoming voters and, in a joint configuration,
// among the outgoing voters.
func grantedBy(v *View, now, before Condition) []Conjunct {
	granted := func(voters []ID) (n int) {
		for _, vote := range v.Votes {
			if vote.Granted && slices.Contains(voters, vote.ID) {
				n++
			}
		}
		return n
	}
	list := []Conjunct{majority(v, now, granted(v.Conf.Voters), v.Conf.Voters)}
	if old := v.Conf.VotersOutgoing; len(old) > 0 {
		list = append(list, majority(v, before, granted(old), old))
	}
	return list
}

// WhyVoteRejected evaluates the conditions for the member described by v to grant the vote or pre-vote requested by m.
// The first one that does not hold is the reason for the rejection. If all hold, the vote is granted.
func WhyVoteRefused(v *View, m Message) []Conjunct {
	conditions := []Conjunct{{If: IfTermNew, Holds: m.Term >= v.Term, Term: m.Term, Old: uint64(v.Term)}}
	if v.Lease > 0 && m.Term > v.Term {
		conditions = append(conditions, leaseOver(v, m.Transfer))
	}
	if m.Term == v.Term && v.Vote != m.From {
		conditions = append(conditions,
			Conjunct{If: IfVoteFree, Holds: v.Vote == None, Term: v.Term, Peer: v.Vote},
			Conjunct{If: IfNobodyLeads, Holds: v.Lead == None, Term: v.Term, Peer: v.Lead})
	}
	own := v.LastTerm()
	conditions = append(conditions, Conjunct{If: IfLogTerm, Holds: m.LogTerm >= own, Term: m.LogTerm, Old: uint64(own)})
	if m.LogTerm == own {
		conditions = append(conditions,
			Conjunct{If: IfLogLength, Holds: m.Index >= v.Last, Index: m.Index, Old: uint64(v.Last)})
	}
	return conditions
}

// checkLease checks whether the leader lease allows the member to consider a vote request.
func leaseOver(v *View, transfer bool) Conjunct {
	switch {
	case transfer:
		return Conjunct{If: IfHandedOver, Holds: true}
	case v.Lead == None:
		return Conjunct{If: IfLeaderless, Holds: true}
	}
	return Conjunct{If: IfLeaderSilent, Holds: v.Elapsed >= v.Lease, Peer: v.Lead, N: v.Elapsed, Of: v.Lease}
}
