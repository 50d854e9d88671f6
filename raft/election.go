package raft

import "etcdscope/raft/quorum"

// ownVote is a candidate's vote for itself, which counts once it is durable. A pre-vote persists nothing, but as in
// etcd it still waits for its Ready.
type ownVote struct {
	kind MessageType // MsgVote or MsgPreVote; 0 if there is no vote
	term Term        // term of the campaign
}

// startElection starts a campaign, with a pre-vote phase if PreVote is enabled.
func (n *Node) startElection() {
	if n.cfg.preVote() {
		n.resetTimer(ruleTimerCampaign, None)
		n.becomePreCandidate()
		n.requestVotes(MsgPreVote, n.term+1, false)
		return
	}
	n.becomeCandidate()
	n.requestVotes(MsgVote, n.term, false)
}

// becomePreCandidate starts the pre-vote phase, which changes neither the term nor the vote.
func (n *Node) becomePreCandidate() {
	n.role, n.lead, n.votes = PreCandidate, None, nil
	n.record(TraceEvent{Kind: TracePreCandidate, Rule: rulePreVoteFirst, Term: n.term + 1})
}

func (n *Node) becomeCandidate() {
	n.reset(n.term + 1)
	n.role, n.vote = Candidate, n.cfg.ID
	n.record(TraceEvent{Kind: TraceCandidate, Rule: ruleCandidateTerm, Term: n.term})
	n.resetTimer(ruleTimerCampaign, None)
}

// requestVotes sends a vote request to every other voter. The node's own vote is counted in Durable. transfer marks the
// campaign as part of a leadership transfer.
func (n *Node) requestVotes(kind MessageType, term Term, transfer bool) {
	for _, id := range n.peers {
		switch {
		case !n.voters.Contains(id):
		case id == n.cfg.ID:
			n.ownVote = ownVote{kind: kind, term: term}
		default:
			n.send(&Message{
				Type: kind, To: id, Term: term, Index: n.log.lastIndex(), LogTerm: n.log.lastTerm(), Transfer: transfer,
			})
		}
	}
}

// becomeFollower makes the node a follower in term. peer is the sender of the message that caused this, or None. The
// caller must record the reset of the election timer.
func (n *Node) becomeFollower(term Term, why *Rule, peer ID) {
	if n.role != Follower {
		n.record(TraceEvent{Kind: TraceStepDown, Rule: why, Peer: peer, Term: n.term, Aux: uint64(n.role)})
	}
	n.traceLostReads()
	if term > n.term {
		n.record(TraceEvent{Kind: TraceTerm, Rule: ruleHigherTerm, Peer: peer, Term: term, Aux: uint64(n.term)})
	}
	n.reset(term)
	n.role = Follower
}

// reset clears the role-specific state. If the term changes, it also clears the vote and picks a new election timeout.
func (n *Node) reset(term Term) {
	if term != n.term {
		n.term, n.vote = term, None
		n.termTimeout = n.cfg.timeout(term)
	}
	n.lead, n.votes, n.progress = None, nil, nil
	n.commitHeld, n.reads = 0, readRounds{}
	n.transferee, n.pendingConf, n.uncommitted = None, 0, 0
	n.elapsed, n.timeout, n.heartbeatElapsed = 0, n.termTimeout, 0
}

// learnLeader records id as the leader of the current term.
func (n *Node) learnLeader(id ID) {
	if n.lead == id {
		return
	}
	if n.lead != None {
		n.violate(TraceEvent{Rule: ruleTwoLeaders, Peer: id, Term: n.term, Aux: uint64(n.lead)})
	}
	n.lead = id
	n.record(TraceEvent{Kind: TraceLeaderKnown, Rule: ruleLeaderKnown, Peer: id, Term: n.term})
}

// stepHigherTerm handles a message from a higher term, adopting that term where required. It reports whether m needs
// further processing.
func (n *Node) stepHigherTerm(m *Message) bool {
	switch {
	case (m.Type == MsgVote || m.Type == MsgPreVote) && n.inLease() && !m.Transfer:
		n.rejectVote(m, ruleVoteLease, n.elapsed, uint64(n.lead))
		return false
	case m.Type == MsgPreVote:
		return true
	case m.Type == MsgPreVoteResp && !m.Reject:
		// A granted pre-vote carries the term that the campaign will use, so the node does not adopt that term yet.
		return true
	case n.role == Leader && n.cfg.Rules.IgnoreHigherTerm:
		n.ignore(m, ruleSwitchedOff)
		return false
	}
	hadTimer, elapsed, timeout := n.role != Leader, n.elapsed, n.timeout
	n.becomeFollower(m.Term, ruleHigherTerm, m.From)
	switch {
	case m.Type.fromLeader(): // handleFromLeader resets the election timer
	case hadTimer && n.cfg.Rules.KeepTimerOnNewTerm:
		n.elapsed, n.timeout = elapsed, timeout
	default:
		n.resetTimer(ruleTimerTerm, m.From)
	}
	return true
}

// stepLowerTerm handles a message from an earlier term.
func (n *Node) stepLowerTerm(m *Message) {
	rules := &n.cfg.Rules
	switch {
	case m.Type == MsgPreVote:
		n.rejectVote(m, ruleVoteLowerTerm, 0, uint64(n.term))
		n.sendAfterSync(&Message{Type: MsgPreVoteResp, To: m.From, Reject: true})
	case m.Type == MsgVote:
		n.rejectVote(m, ruleVoteLowerTerm, 0, uint64(n.term))
	case rules.AcceptLowerTerm && m.Type.fromLeader(), rules.CountOldAcks && m.Type == MsgAppResp && !m.Reject,
		rules.CountOldVotes && (m.Type == MsgVoteResp || m.Type == MsgPreVoteResp):
		n.stepTerm(m)
	case (n.cfg.checkQuorum() || n.cfg.preVote()) && (m.Type == MsgApp || m.Type == MsgHeartbeat):
		n.ignore(m, ruleLowerTermResponse)
		n.sendAfterSync(&Message{Type: MsgAppResp, To: m.From})
	default:
		n.ignore(m, ruleLowerTerm)
	}
}

// loseCampaign makes the node a follower once it can no longer win, as etcd does. In the paper, it remains a candidate
// until its election timer expires.
func (n *Node) loseCampaign() {
	if n.cfg.Rules.StayCandidate {
		n.record(TraceEvent{Kind: TraceCandidateWaiting, Rule: ruleLostWaits, Term: n.campaignTerm()})
		return
	}
	n.becomeFollower(n.term, ruleLostElection, None)
	n.resetTimer(ruleTimerTerm, None)
}

// winCampaign promotes a pre-candidate to candidate, or a candidate to leader.
func (n *Node) winCampaign() {
	if n.role == Candidate {
		n.becomeLeader()
		return
	}
	n.becomeCandidate()
	n.requestVotes(MsgVote, n.term, false)
}

// campaignTerm returns the term for which the node is campaigning.
func (n *Node) campaignTerm() Term {
	if n.role == PreCandidate {
		return n.term + 1
	}
	return n.term
}

func (n *Node) ballot(id ID) quorum.Ballot { return ballotOf(id, n.votes) }

func ballotOf(id ID, votes []Vote) quorum.Ballot {
	for _, v := range votes {
		switch {
		case v.ID == id && v.Granted:
			return quorum.Yes
		case v.ID == id:
			return quorum.No
		}
	}
	return quorum.Missing
}

func (n *Node) grants() (count int) {
	for _, v := range n.votes {
		if v.Granted {
			count++
		}
	}
	return count
}

// becomeLeader appends a no-op entry and starts replicating to all peers. Configuration changes are blocked until the
// whole log is applied, because it may contain an unapplied one.
func (n *Node) becomeLeader() {
	votes := n.votes
	n.reset(n.term)
	n.role, n.lead, n.votes = Leader, n.cfg.ID, votes
	n.record(TraceEvent{Kind: TraceElected, Rule: ruleMajorityElects, Term: n.term, N: n.grants(), Total: n.numVoters})
	if n.cfg.Rules.DropTail && n.log.committed < n.log.lastIndex() {
		n.violate(TraceEvent{
			Rule: ruleLeaderAppendOnly, Term: n.term, Index: n.log.committed, Aux: uint64(n.log.lastIndex()),
		})
		n.truncate(n.log.committed)
	}
	if !n.cfg.Rules.ChangeBeforeOwnCommit {
		n.pendingConf = n.log.lastIndex()
	}
	n.progress = make([]progress, 0, len(n.peers))
	for _, id := range n.peers {
		p := n.newProgress(id, n.log.lastIndex()+1)
		if id == n.cfg.ID {
			p.state, p.active, p.match = StateReplicate, true, n.log.durable
		}
		n.progress = append(n.progress, p)
	}
	if !n.cfg.Rules.NoNoop {
		n.appendEntry(EntryNormal, nil, ruleNoop)
	}
	n.broadcastAppend()
	n.countBeforeSync()
}

func (n *Node) newProgress(id ID, next Index) progress {
	p := progress{id: id, learner: !n.isVoter(id), next: next}
	n.limitInflight(&p)
	return p
}

func (n *Node) limitInflight(p *progress) {
	p.inflight.limit, p.inflight.maxBytes = n.cfg.maxInflight(), n.cfg.MaxInflightBytes
	if n.cfg.Rules.NoInflightLimit {
		p.inflight.maxBytes = 0
	}
}

// checkQuorum steps down unless a quorum has been active since the last check. It reports whether the node is still the
// leader.
func (n *Node) checkQuorum() bool {
	active := func(id ID) quorum.Ballot {
		if p := n.peer(id); id == n.cfg.ID || p != nil && p.active {
			return quorum.Yes
		}
		return quorum.No
	}
	heard := 0
	for _, id := range n.voters.IDs() {
		if active(id) == quorum.Yes {
			heard++
		}
	}
	if n.voters.Vote(active) != quorum.Won {
		n.record(TraceEvent{Kind: TraceQuorumLost, Rule: ruleCheckQuorum, Term: n.term, N: heard, Total: n.numVoters})
		n.becomeFollower(n.term, ruleCheckQuorum, None)
		n.resetTimer(ruleTimerTerm, None)
		return false
	}
	for i := range n.progress {
		n.progress[i].active = n.progress[i].id == n.cfg.ID
	}
	return true
}
