package raft

import "fmt"

var conditionNames = [NumConditions]string{
	IfCommitted: "committed", IfInLog: "in_log", IfLeaderKnown: "follows", IfLeaderCommit: "told_commit", IfReplicated: "stored",
	IfReplicatedOutgoing: "stored_before", IfCurrentTerm: "own_term", IfCommitPending: "counted", IfLeader: "leads", IfVoter: "voter",
	IfTimeout: "timeout", IfCandidate: "stands", IfPreCandidate: "asks_first", IfVoteQuorum: "votes", IfVoteQuorumOutgoing: "votes_before",
	IfPreVoteQuorum: "pre_votes", IfPreVoteQuorumOutgoing: "pre_votes_before", IfElectionWon: "real_vote", IfTermNotStale: "term_new",
	IfTransfer: "handed_over", IfNoLeader: "leaderless", IfLeaseExpired: "leader_silent", IfNotVoted: "vote_free",
	IfNoLeaderInTerm: "nobody_leads", IfLogTerm: "log_term", IfLogLength: "log_length",
}

// String formats the check compactly, such as "true replicated n=2 of=3 need=2".
func (c ConditionCheck) String() string {
	return fmt.Sprint(c.Holds, " ", conditionNames[c.Condition]) + numbers(
		number{"peer", uint64(c.Peer)}, number{"term", uint64(c.Term)}, number{"index", uint64(c.Index)},
		number{"old", c.Old}, number{"n", uint64(c.N)}, number{"of", uint64(c.Of)}, number{"need", uint64(c.Need)})
}
