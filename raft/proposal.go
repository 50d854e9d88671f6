package raft

// Propose proposes appending data to the log. A follower forwards the proposal to the leader. It returns
// ErrProposalDropped if no leader is known or the leader rejects the proposal. The node takes ownership of data.
func (n *Node) Propose(data []byte) error {
	if n.role != Leader {
		return n.forward(&Message{Type: MsgProp, Entries: []Entry{{Data: data}}})
	}
	if why := n.checkProposal(uint64(len(data))); why != nil {
		return n.drop(why)
	}
	n.appendEntry(EntryNormal, data, ruleLeaderAppends)
	n.broadcastAppend()
	n.countBeforeSync()
	return nil
}

// handleProposal appends the entries of a MsgProp on a leader, and forwards the message otherwise.
func (n *Node) handleProposal(m *Message) error {
	if n.role != Leader {
		return n.forward(m)
	}
	return n.propose(m.Entries, ruleLeaderAppends)
}

// propose appends either all of the entries or none.
func (n *Node) propose(entries []Entry, why *Rule) error {
	if not := n.checkProposal(0); not != nil {
		return n.drop(not)
	}
	entries = n.checkConfChanges(entries)
	if not := n.checkProposal(payload(entries)); not != nil {
		return n.drop(not)
	}
	for _, e := range entries {
		n.appendEntry(e.Type, e.Data, why)
	}
	n.broadcastAppend()
	n.countBeforeSync()
	return nil
}

// checkProposal returns the rule that prevents the leader from appending the given number of bytes, or nil. The size
// limit applies neither to the first uncommitted proposal nor to an empty one, such as the change that leaves a joint
// configuration.
func (n *Node) checkProposal(bytes uint64) *Rule {
	switch limit := n.cfg.MaxUncommittedSize; {
	case n.peer(n.cfg.ID) == nil:
		return ruleRemovedLeader
	case n.transferee != None && !n.cfg.Rules.ProposeInTransfer:
		return ruleTransferDropsProposals
	case limit > 0 && bytes > 0 && n.uncommitted > 0 && n.uncommitted+bytes > limit:
		return ruleUncommittedLimit
	}
	return nil
}

// drop records a dropped proposal and returns ErrProposalDropped.
func (n *Node) drop(why *Rule) error {
	n.record(TraceEvent{Kind: TraceDropped, Rule: why, Term: n.term})
	return ErrProposalDropped
}

// forward sends a request on to the leader. From continues to identify the member where it originated.
func (n *Node) forward(m *Message) error {
	switch {
	case n.lead == None:
		n.record(TraceEvent{Kind: TraceDropped, Rule: ruleNoLeader, Peer: m.From, Term: n.term})
		return ErrProposalDropped
	case m.Type == MsgProp && n.cfg.Rules.NoForwarding:
		return n.drop(ruleSwitchedOff)
	}
	m.To = n.lead
	n.send(m)
	n.record(TraceEvent{Kind: TraceForwarded, Rule: ruleForward, Peer: n.lead, Term: n.term})
	return nil
}

// appendEntry appends an entry with the current term. The leader counts its own replica only once it is durable.
func (n *Node) appendEntry(t EntryType, data []byte, why *Rule) {
	index := n.log.lastIndex() + 1
	n.log.append(Entry{Term: n.term, Index: index, Type: t, Data: data})
	n.record(TraceEvent{Kind: TraceProposed, Rule: why, Term: n.term, Index: index})
	if n.cfg.MaxUncommittedSize > 0 {
		n.uncommitted += uint64(len(data))
	}
	if t != EntryNormal {
		n.confAppended(n.log.slice(index, index))
	}
}
