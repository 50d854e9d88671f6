package raft

// TransferLeader starts a leadership transfer to the given voter (Raft thesis §3.10). A follower forwards the request
// to the leader, or returns ErrProposalDropped if it knows none. The outcome is not reported, and the leader aborts the
// transfer after an election timeout.
func (n *Node) TransferLeader(to ID) error {
	m := &Message{Type: MsgTransferLeader, From: to, To: n.cfg.ID}
	if n.role != Leader {
		return n.forward(m)
	}
	n.handleTransfer(m)
	return nil
}

// handleTransfer starts a leadership transfer. As in etcd, m.From is the transferee.
func (n *Node) handleTransfer(m *Message) {
	if n.role != Leader {
		_ = n.forward(m)
		return
	}
	p := n.peer(m.From)
	switch {
	case p == nil || p.learner:
		n.ignore(m, ruleTransferVoter)
		return
	case n.transferee == m.From:
		n.ignore(m, ruleTransferInProgress)
		return
	}
	if n.transferee != None {
		n.abortTransfer(ruleTransferOther)
	}
	if m.From == n.cfg.ID {
		n.ignore(m, ruleTransferVoter)
		return
	}
	n.elapsed, n.transferee = 0, m.From // the transfer must finish within one election timeout
	n.record(TraceEvent{
		Kind: TraceTransfer, Rule: ruleTransfer, Peer: m.From, Term: n.term, Index: p.match, Aux: uint64(n.log.lastIndex()),
	})
	if !n.maybeTimeoutNow(p) {
		n.maybeSendAppend(p, true)
	}
}

// maybeTimeoutNow sends MsgTimeoutNow to the transferee once it has the whole log, and reports whether it did.
func (n *Node) maybeTimeoutNow(p *progress) bool {
	if p.id != n.transferee || p.match != n.log.lastIndex() && !n.cfg.Rules.TransferToLagging {
		return false
	}
	n.record(TraceEvent{Kind: TraceTransfer, Rule: ruleTimeoutNow, Peer: p.id, Term: n.term, Index: p.match})
	n.send(&Message{Type: MsgTimeoutNow, To: p.id})
	return true
}

func (n *Node) abortTransfer(why *Rule) {
	n.record(TraceEvent{Kind: TraceTransfer, Rule: why, Peer: n.transferee, Term: n.term})
	n.transferee = None
}

// handleTimeoutNow starts an election immediately. It skips the pre-vote, because the leader requested the election.
func (n *Node) handleTimeoutNow(m *Message) {
	switch {
	case n.role != Follower:
		n.ignore(m, ruleWrongRole)
	case n.mayCampaign():
		n.record(TraceEvent{
			Kind: TraceTimeout, Rule: ruleTimeoutNow, Peer: m.From, Term: n.term, N: n.elapsed, Total: n.timeout,
		})
		n.becomeCandidate()
		n.requestVotes(MsgVote, n.term, true)
	}
}

// ForgetLeader makes a follower forget its leader, so that it can vote before the leader lease expires. It has no
// effect on a leader or with ReadOnlyLeaseBased.
func (n *Node) ForgetLeader() {
	if n.role == Leader || n.lead == None || n.cfg.ReadOnly == ReadOnlyLeaseBased {
		n.record(TraceEvent{Kind: TraceIgnored, Rule: ruleForgetNothing, Term: n.term})
		return
	}
	n.record(TraceEvent{Kind: TraceLeaderKnown, Rule: ruleForgetLeader, Peer: n.lead, Term: n.term})
	n.lead = None
}
