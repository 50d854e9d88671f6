package raft

// appliable returns how far entries may be handed out to be applied.
func (n *Node) appliable() Index {
	if n.cfg.Rules.ApplyBeforeSync && n.log.snapshot == nil {
		return n.log.committed
	}
	return n.log.appliable()
}

func (n *Node) hasCommitted() bool { return n.log.applying < n.appliable() && !n.applyPaused }

// takeCommitted returns the entries to apply next. With a limit it stops when the driver has that many unapplied
// bytes, and goes on when the driver has applied some (etcd: MaxCommittedSizePerReady).
func (n *Node) takeCommitted() []Entry {
	if !n.hasCommitted() {
		return nil
	}
	entries := n.log.slice(n.log.applying+1, n.appliable())
	if limit := n.cfg.MaxCommittedSizePerReady; limit > 0 {
		entries = n.log.slice(n.log.applying+1, fitting(entries, limit-n.handedSize))
		n.handedSize += size(entries)
	}
	n.log.applying += Index(len(entries))
	n.applyPaused = n.handsFull() || n.log.applying < n.appliable()
	return entries
}

// handsFull says whether the driver has as many unapplied bytes as the limit allows.
func (n *Node) handsFull() bool {
	return n.cfg.MaxCommittedSizePerReady > 0 && n.handedSize >= n.cfg.MaxCommittedSizePerReady
}

// Applied says that the state machine has applied everything up to index; the driver has called ApplyConfChange
// for every configuration change among it. An index that a snapshot has overtaken has no effect.
func (n *Node) Applied(index Index) {
	if index < n.log.applied && index <= n.restored {
		return
	}
	if index < n.log.applied || index > n.log.applying {
		n.violate(TraceEvent{
			Rule: ruleAppliedRange, Term: n.term, Index: index, Old: uint64(n.log.applied), N: int(n.log.applying),
		})
		return
	}
	if n.uncommitted > 0 || n.handedSize > 0 {
		done := n.log.slice(max(n.log.applied, n.log.prevIndex)+1, index)
		n.uncommitted -= min(n.uncommitted, payload(done))
		n.handedSize -= min(n.handedSize, size(done))
	}
	n.log.applied = index
	n.applyPaused = n.handsFull()
	n.maybeAutoLeave()
}
