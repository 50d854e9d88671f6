package raft

// handleAppend handles a MsgApp on a follower: it checks the previous entry, truncates the log on conflict, appends,
// advances the commit index and queues the response.
func (n *Node) handleAppend(m *Message) {
	if m.Index < n.log.committed {
		n.respondBelowCommit(m)
		return
	}
	if !consecutive(m) {
		n.ignore(m, ruleMalformed)
		return
	}
	unchecked := n.cfg.Rules.NoPrevCheck && m.Index <= n.log.lastIndex()
	if !n.log.matches(m.Index, m.LogTerm) && !unchecked {
		n.rejectAppend(m)
		return
	}
	last := m.Index + Index(len(m.Entries))
	fresh := 0
	if first := n.firstToAppend(m.Entries); first != 0 {
		n.appendFrom(first, m)
		fresh = int(last - first + 1)
	} else if n.cfg.Rules.TruncateAlways && last < n.log.lastIndex() {
		n.truncateAndTrace(last, m.From, ruleSwitchedOff)
	}
	why := ruleLogMatching
	if n.cfg.Rules.KeepConflicts {
		why = ruleSwitchedOff
	}
	n.record(TraceEvent{
		Kind: TraceAppended, Rule: why, Peer: m.From, Term: n.term, Index: last, N: fresh,
		Aux: uint64(n.log.lastIndex() - last),
	})
	commit := min(m.Commit, last)
	if n.cfg.Rules.CommitBeyondAppend {
		commit = min(m.Commit, n.log.lastIndex())
	}
	n.followCommit(commit, m.From)
	n.sendAfterSync(&Message{Type: MsgAppResp, To: m.From, Index: last})
}

// firstToAppend returns the index of the first entry that is missing from the log or conflicts with it, or 0.
func (n *Node) firstToAppend(entries []Entry) Index {
	if !n.cfg.Rules.KeepConflicts {
		return n.log.conflict(entries)
	}
	for i := range entries {
		if entries[i].Index > n.log.lastIndex() {
			return entries[i].Index
		}
	}
	return 0
}

// respondBelowCommit responds to a MsgApp that starts below the commit index. All leaders agree on committed entries,
// so a conflict among them is recorded as a violation and the log is left unchanged. Compacted entries cannot be
// compared.
func (n *Node) respondBelowCommit(m *Message) {
	known := m.Entries
	for len(known) > 0 && known[0].Index <= n.log.prevIndex {
		known = known[1:]
	}
	if first := n.log.conflict(known); first != 0 && first <= n.log.committed {
		n.violate(TraceEvent{
			Rule: ruleCommittedStays, Peer: m.From, Term: n.term, Index: first, Aux: uint64(n.log.committed),
		})
	}
	n.record(TraceEvent{
		Kind: TraceAppended, Rule: ruleAppendBelowCommit, Peer: m.From, Term: n.term, Index: n.log.committed,
	})
	n.sendAfterSync(&Message{Type: MsgAppResp, To: m.From, Index: n.log.committed})
}

// consecutive reports whether the entries follow m.Index without gaps and with non-decreasing terms.
func consecutive(m *Message) bool {
	term := m.LogTerm
	for i := range m.Entries {
		if e := &m.Entries[i]; e.Index != m.Index+Index(i)+1 || e.Term < term {
			return false
		}
		term = m.Entries[i].Term
	}
	return true
}

// appendFrom appends the entries of m starting at index first, after truncating any conflicting suffix. first is above
// the commit index, because m starts at or above it.
func (n *Node) appendFrom(first Index, m *Message) {
	if first <= n.log.lastIndex() {
		n.truncateAndTrace(first-1, m.From, ruleTruncate)
	}
	fresh := m.Entries[first-m.Index-1:]
	n.log.append(fresh...)
	n.confAppended(fresh)
}

// truncateAndTrace truncates the log after keep and records the rule that caused it.
func (n *Node) truncateAndTrace(keep Index, leader ID, why *Rule) {
	last := n.log.lastIndex()
	n.truncate(keep)
	n.record(TraceEvent{
		Kind: TraceTruncated, Rule: why, Peer: leader, Term: n.term, Index: keep, Aux: uint64(last),
	})
}

// truncate removes the entries after keep. Outstanding Readys no longer mark them durable, and configuration changes
// among them are rolled back.
func (n *Node) truncate(keep Index) {
	n.dropped = n.log.slice(keep+1, n.log.lastIndex())
	n.log.truncate(keep)
	n.limitOutstanding(keep)
	n.confTruncated(keep)
}

// rejectAppend rejects a MsgApp. The hint in the response is the last entry that the two logs may have in common.
func (n *Node) rejectAppend(m *Message) {
	why, have := ruleAppendMissing, Term(0)
	if t, ok := n.log.term(m.Index); ok {
		why, have = ruleAppendTermDiffers, t
	}
	n.record(TraceEvent{
		Kind: TraceAppendRejected, Rule: why, Peer: m.From, Term: n.term, Index: m.Index,
		Aux: uint64(have), N: int(m.LogTerm), Total: int(n.log.lastIndex()),
	})
	hint, hintTerm := n.log.backtrack(m.Index, m.LogTerm)
	n.sendAfterSync(&Message{
		Type: MsgAppResp, To: m.From, Index: m.Index, Reject: true, RejectHint: hint, LogTerm: hintTerm,
	})
}
