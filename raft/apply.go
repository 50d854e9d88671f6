package raft

// appliable returns the highest index that may be returned in Ready.Committed.
func (n *Node) appliable() Index {
	if n.cfg.Rules.ApplyBeforeSync && n.log.snapshot == nil {
		return n.log.committed
	}
	return n.log.appliable()
}

func (n *Node) hasCommitted() bool { return n.log.applying < n.appliable() && !n.applyPaused }

// takeCommitted returns the next entries to apply. If MaxCommittedSizePerReady is set, it pauses once the driver holds
// that many unapplied bytes and resumes after the next call to Applied.
func (n *Node) takeCommitted() []Entry {
	if !n.hasCommitted() {
		return nil
	}
	entries := n.log.slice(n.log.applying+1, n.appliable())
	if limit := n.cfg.MaxCommittedSizePerReady; limit > 0 {
		entries = n.log.slice(n.log.applying+1, limitSize(entries, limit-n.applyingSize))
		n.applyingSize += size(entries)
	}
	n.log.applying += Index(len(entries))
	n.applyPaused = n.applyLimitReached() || n.log.applying < n.appliable()
	return entries
}

// applyLimitReached reports whether the driver holds as many unapplied bytes as the limit allows.
func (n *Node) applyLimitReached() bool {
	return n.cfg.MaxCommittedSizePerReady > 0 && n.applyingSize >= n.cfg.MaxCommittedSizePerReady
}

// Applied notifies the node that the state machine has applied all entries up to index. The driver must have called
// ApplyConfChange for each configuration change among them. An index superseded by a snapshot is ignored.
func (n *Node) Applied(index Index) {
	if index < n.log.applied && index <= n.restored {
		return
	}
	if index < n.log.applied || index > n.log.applying {
		n.violate(TraceEvent{
			Rule: ruleAppliedRange, Term: n.term, Index: index, Aux: uint64(n.log.applied), N: int(n.log.applying),
		})
		return
	}
	if n.uncommitted > 0 || n.applyingSize > 0 {
		done := n.log.slice(max(n.log.applied, n.log.prevIndex)+1, index)
		n.uncommitted -= min(n.uncommitted, payload(done))
		n.applyingSize -= min(n.applyingSize, size(done))
	}
	n.log.applied = index
	n.applyPaused = n.applyLimitReached()
	n.maybeAutoLeave()
}
