package raft

import "fmt"

var conditionNames = [NumConditions]string{
	IfCommitted:             "committed",
	IfInLog:                 "in_log",
	IfLeaderKnown:           "leader_known",
	IfLeaderCommit:          "leader_commit",
	IfReplicated:            "replicated",
	IfReplicatedOutgoing:    "replicated_outgoing",
	IfCurrentTerm:           "current_term",
	IfCommitPending:         "commit_pending",
	IfLeader:                "leader",
	IfVoter:                 "voter",
	IfTimeout:               "timeout",
	IfCandidate:             "candidate",
	IfPreCandidate:          "pre_candidate",
	IfVoteQuorum:            "vote_quorum",
	IfVoteQuorumOutgoing:    "vote_quorum_outgoing",
	IfPreVoteQuorum:         "pre_vote_quorum",
	IfPreVoteQuorumOutgoing: "pre_vote_quorum_outgoing",
	IfElectionWon:           "election_won",
	IfTermNotStale:          "term_not_stale",
	IfTransfer:              "transfer",
	IfNoLeader:              "no_leader",
	IfLeaseExpired:          "lease_expired",
	IfNotVoted:              "not_voted",
	IfNoLeaderInTerm:        "no_leader_in_term",
	IfLogTerm:               "log_term",
	IfLogLength:             "log_length",
}

// String formats the check compactly, such as "true replicated n=2 of=3 need=2".
func (c ConditionCheck) String() string {
	return fmt.Sprint(c.Holds, " ", conditionNames[c.Condition]) + numbers(
		number{"peer", uint64(c.Peer)}, number{"term", uint64(c.Term)}, number{"index", uint64(c.Index)},
		number{"old", c.Local}, number{"n", uint64(c.N)}, number{"of", uint64(c.Total)}, number{"need", uint64(c.Quorum)})
}
