package raft

// peer returns the progress of id, or nil if the node is not the leader or id is not a member.
func (n *Node) peer(id ID) *progress {
	for i := range n.progress {
		if n.progress[i].id == id {
			return &n.progress[i]
		}
	}
	return nil
}

func (n *Node) broadcastAppend() {
	for i := range n.progress {
		if p := &n.progress[i]; p.id != n.cfg.ID {
			n.maybeSendAppend(p, true)
		}
	}
}

// maybeSendAppend sends the peer its next entries, subject to flow control, and reports whether it sent a message. If
// empty is set, it sends a MsgApp even without entries, which still probes the log and carries the commit index.
func (n *Node) maybeSendAppend(p *progress, empty bool) bool {
	if p.isPaused() {
		return false
	}
	prev := p.next - 1
	prevTerm, ok := n.log.term(prev)
	if !ok {
		return n.sendSnapshot(p)
	}
	var entries []Entry
	if p.state == StateProbe || !p.inflight.full() {
		entries = n.log.slice(p.next, n.lastToSend(p.next))
	}
	if len(entries) == 0 && !empty {
		return false
	}
	n.send(&Message{
		Type: MsgApp, To: p.id, Index: prev, LogTerm: prevTerm, Entries: entries, Commit: n.log.committed,
	})
	p.sent(entries, n.log.committed)
	return true
}

// lastToSend returns the last index to include in a MsgApp that starts at first. One entry is always allowed.
func (n *Node) lastToSend(first Index) Index {
	last := n.log.lastIndex()
	switch {
	case n.cfg.OneEntryPerMsg:
		return min(first, last)
	case n.cfg.MaxSizePerMsg == 0 || first > last:
		return last
	}
	return limitSize(n.log.slice(first, last), n.cfg.MaxSizePerMsg)
}

// limitSize returns the last index of the longest prefix of entries that fits in limit bytes. The prefix always
// includes the first entry.
func limitSize(entries []Entry, limit uint64) Index {
	var total uint64
	for i := range entries {
		if total += entries[i].size(); total > limit && i > 0 {
			return entries[i-1].Index
		}
	}
	return entries[len(entries)-1].Index
}

// broadcastHeartbeat sends a heartbeat to every peer. It carries the latest pending read round, because earlier
// responses may have been lost.
func (n *Node) broadcastHeartbeat() {
	for i := range n.progress {
		p := &n.progress[i]
		if p.id == n.cfg.ID {
			continue
		}
		// The peer's log may diverge after match, so it must not commit beyond that index.
		commit := min(p.match, n.log.committed)
		if n.cfg.Rules.CommitBeyondMatch {
			commit = n.log.committed
		}
		n.send(&Message{Type: MsgHeartbeat, To: p.id, Commit: commit, Context: n.reads.pendingRound()})
		p.sentCommit = commit
	}
}

func (n *Node) handleHeartbeat(m *Message) {
	n.followCommit(m.Commit, m.From)
	n.send(&Message{Type: MsgHeartbeatResp, To: m.From, Context: m.Context})
}

// handleAppendResponse handles a MsgAppResp on the leader.
func (n *Node) handleAppendResponse(m *Message) {
	p := n.peer(m.From)
	switch {
	case p == nil:
		n.ignore(m, ruleWrongRole)
		return
	case m.Index > n.log.lastIndex():
		n.ignore(m, ruleMalformed)
		return
	}
	p.active = true
	if m.Reject {
		n.backtrack(p, m)
		return
	}
	n.acknowledged(p, m.Index)
}

// backtrack lowers p.next to where the logs may match, and probes there.
func (n *Node) backtrack(p *progress, m *Message) {
	rules := &n.cfg.Rules
	hint := m.RejectHint
	switch {
	case rules.SlowBacktrack:
		hint = max(m.Index, 1) - 1
	case m.LogTerm > 0:
		hint, _ = n.log.backtrack(m.RejectHint, m.LogTerm)
	}
	if p.rejectedAgain(m.Index) {
		n.ignore(m, ruleRejectedAgain) // retried on the next heartbeat response
		return
	}
	old, state := p.next, p.state
	if rules.NoBacktrack || !p.maybeBacktrack(m.Index, hint) {
		n.ignore(m, ruleStaleResponse)
		return
	}
	if rules.NoProbeOnReject && state == StateReplicate {
		p.becomeReplicate()
	}
	n.record(TraceEvent{
		Kind: TraceBacktrack, Rule: ruleBacktrack, Peer: p.id, Term: n.term, Index: p.next, Aux: uint64(old),
	})
	n.maybeSendAppend(p, true)
}

// acknowledged records that peer p has persisted the log up to index. It then advances the commit index if possible and
// sends the peer any further entries.
func (n *Node) acknowledged(p *progress, index Index) {
	old := p.match
	updated := p.maybeUpdate(index)
	if !updated && (p.match != index || p.state != StateProbe) {
		return
	}
	if updated {
		n.record(TraceEvent{Kind: TraceMatch, Rule: ruleMatch, Peer: p.id, Term: n.term, Index: index, Aux: uint64(old)})
	}
	switch {
	case p.state == StateProbe:
		p.becomeReplicate()
	case p.state == StateReplicate:
		p.inflight.freeTo(index)
	case p.match >= n.log.prevIndex: // the log can continue from whichever snapshot the peer installed
		p.becomeProbe()
		p.becomeReplicate()
		n.recordState(p, StateSnapshot, ruleSnapshotCaughtUp)
	}
	if !n.commitAndBroadcast() && p.commitUnsent(n.log.committed) {
		n.maybeSendAppend(p, true)
	}
	for n.maybeSendAppend(p, false) {
	}
	n.maybeTimeoutNow(p)
}

// countBeforeSync implements Rules.CountBeforeSync: it counts the leader's replica before it is durable.
func (n *Node) countBeforeSync() {
	if n.cfg.Rules.CountBeforeSync {
		n.countOwn(n.log.lastIndex())
	}
}

// countOwnReplica advances the leader's own match index to its durable index.
func (n *Node) countOwnReplica() { n.countOwn(n.log.durable) }

func (n *Node) countOwn(index Index) {
	p := n.peer(n.cfg.ID)
	if p == nil {
		return
	}
	old := p.match
	if !p.maybeUpdate(index) {
		return
	}
	n.record(TraceEvent{
		Kind: TraceMatch, Rule: ruleMatchOwn, Peer: p.id, Term: n.term, Index: p.match, Aux: uint64(old),
	})
	n.commitAndBroadcast()
}

// handleHeartbeatResponse unpauses the peer, because the last MsgApp or its response may have been lost.
func (n *Node) handleHeartbeatResponse(m *Message) {
	p := n.peer(m.From)
	if p == nil {
		n.ignore(m, ruleWrongRole)
		return
	}
	p.active, p.paused = true, false
	if p.match < n.log.lastIndex() || p.state == StateProbe {
		n.maybeSendAppend(p, true)
	}
	if m.Context > p.readAck {
		p.readAck = min(m.Context, n.reads.round)
		n.confirmReads()
	}
}
