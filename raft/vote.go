package raft

import (
	"cmp"
	"slices"

	"etcdscope/raft/quorum"
)

// inLease reports whether the node has heard from a leader within the election timeout, in which case it ignores vote
// requests. This leader lease is part of CheckQuorum.
func (n *Node) inLease() bool {
	return n.cfg.checkQuorum() && !n.cfg.Rules.NoVoteLease && n.lead != None && n.elapsed < n.cfg.ElectionTick
}

// handleVote responds to a MsgVote or MsgPreVote. As in etcd, learners vote too, because the candidate may know of a
// promotion that this node has not seen yet.
func (n *Node) handleVote(m *Message) {
	response := MsgVoteResp
	if m.Type == MsgPreVote {
		response = MsgPreVoteResp
	}
	if why, num, old := n.checkVote(m); why != nil {
		n.rejectVote(m, why, num, old)
		n.sendAfterSync(&Message{Type: response, To: m.From, Reject: true})
		return
	}
	granted := TraceEvent{Kind: TraceVoteGranted, Rule: ruleVoteGranted, Peer: m.From, Term: m.Term, Index: m.Index}
	if m.Type == MsgPreVote {
		granted.Rule, granted.PreVote = rulePreVoteGranted, true
	} else {
		n.vote = m.From
		n.resetTimer(ruleTimerVote, m.From)
	}
	n.record(granted)
	n.sendAfterSync(&Message{Type: response, To: m.From, Term: m.Term})
}

// checkVote returns the rule that forbids the vote, or nil, and the values for TraceEvent.N and TraceEvent.Aux.
func (n *Node) checkVote(m *Message) (why *Rule, num int, old uint64) {
	rules := &n.cfg.Rules
	future := m.Type == MsgPreVote && m.Term > n.term
	if n.vote != m.From && !future {
		if n.vote != None && !rules.VoteTwice {
			return ruleVoteOnce, 0, uint64(n.vote)
		}
		if n.lead != None && !rules.VoteDespiteLeader {
			return ruleVoteLeaderKnown, 0, uint64(n.lead)
		}
	}
	switch term, last := n.log.lastTerm(), n.log.lastIndex(); {
	case rules.LearnersRejectVotes && !n.isVoter(n.cfg.ID):
		return ruleSwitchedOff, 0, 0
	case rules.VoteForAnyLog:
	case m.LogTerm < term && !rules.VoteForLongestLog:
		return ruleVoteLogTerm, int(m.LogTerm), uint64(term)
	case (m.LogTerm == term || rules.VoteForLongestLog) && m.Index < last:
		return ruleVoteLogLength, int(m.Index), uint64(last)
	}
	return nil, 0, 0
}

func (n *Node) rejectVote(m *Message, why *Rule, num int, old uint64) {
	n.record(TraceEvent{
		Kind: TraceVoteRejected, Rule: why, Peer: m.From, Term: m.Term, Index: m.Index,
		PreVote: m.Type == MsgPreVote, N: num, Aux: old, Total: n.cfg.ElectionTick,
	})
}

// handleVoteResponse counts a vote response if the node is still in the corresponding phase of its campaign.
func (n *Node) handleVoteResponse(m *Message) {
	asked := n.role == Candidate && m.Type == MsgVoteResp || n.role == PreCandidate && m.Type == MsgPreVoteResp
	if !asked || !n.voters.Contains(m.From) {
		n.ignore(m, ruleWrongRole)
		return
	}
	n.countVote(m.From, !m.Reject, ruleVoteCounted)
}

// countOwnVote counts the candidate's vote for itself, which is now durable, unless the campaign has ended. As in etcd,
// a pre-vote from an earlier campaign also counts, because pre-votes are not binding.
func (n *Node) countOwnVote(v ownVote) {
	switch {
	case v.kind == MsgVote && n.role == Candidate && v.term == n.term,
		v.kind == MsgPreVote && n.role == PreCandidate && v.term >= n.term:
		n.countVote(n.cfg.ID, true, ruleVoteOwn)
	}
}

// countVote records a vote and acts on the result once the election is decided. Only a voter's first response counts.
func (n *Node) countVote(from ID, granted bool, why *Rule) {
	before := n.voters.Vote(n.ballot)
	at, known := slices.BinarySearchFunc(n.votes, from, func(v Vote, id ID) int { return cmp.Compare(v.ID, id) })
	if !known {
		n.votes = slices.Insert(slices.Clip(n.votes), at, Vote{ID: from, Granted: granted, Order: len(n.votes) + 1})
	}
	event := TraceEvent{
		Kind: TraceVoteCounted, Rule: why, Peer: from, Term: n.campaignTerm(), N: n.grants(), Total: n.numVoters,
		PreVote: n.role == PreCandidate,
	}
	if !granted {
		event.Aux = 1
	}
	n.record(event)
	switch now := n.voters.Vote(n.ballot); {
	case now == quorum.Won:
		n.winCampaign()
	case now == quorum.Lost && before != quorum.Lost:
		n.loseCampaign()
	}
}
