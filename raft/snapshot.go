package raft

// index returns the snapshot's index, or 0 if s is nil.
func (s *Snapshot) index() Index {
	if s == nil {
		return 0
	}
	return s.Meta.Index
}

// OfferSnapshot registers the snapshot that the driver can send to followers, replacing any older one. A MsgSnap from
// the node contains only the metadata; the driver attaches the data when it sends the message.
func (n *Node) OfferSnapshot(meta SnapshotMeta) {
	switch term, ok := n.log.term(meta.Index); {
	case meta.Index < n.offered.Index:
	case meta.Index > n.log.applying || ok && term != meta.Term:
		n.violate(TraceEvent{
			Rule: ruleSnapshotOfApplied, Term: n.term, Index: meta.Index, Aux: uint64(n.log.applying), N: int(meta.Term),
		})
	default:
		n.offered = meta
	}
}

// Compact discards the entries up to index, which must be applied, durable and covered by the offered snapshot (Raft
// §7). The term of the last one is retained. An index that is already compacted has no effect.
func (n *Node) Compact(index Index) {
	if index <= n.log.prevIndex {
		return
	}
	if limit := min(n.log.applied, n.log.durable, n.offered.Index); index > limit {
		n.violate(TraceEvent{Rule: ruleCompactRange, Term: n.term, Index: index, Aux: uint64(limit)})
		return
	}
	n.record(TraceEvent{
		Kind: TraceCompacted, Rule: ruleCompact, Term: n.term, Index: index, Aux: uint64(n.log.prevIndex + 1),
	})
	n.log.compact(index)
	n.compactConfHistory(index)
}

// sendSnapshot sends a snapshot to a peer that needs compacted entries, and reports whether it did.
func (n *Node) sendSnapshot(p *progress) bool {
	switch {
	case !p.active && !n.cfg.Rules.SnapshotToInactive:
		n.record(TraceEvent{Kind: TraceIgnored, Rule: ruleSnapshotActive, Peer: p.id, Term: n.term, Index: p.next - 1})
		return false
	case n.offered.Index == 0:
		n.record(TraceEvent{Kind: TraceIgnored, Rule: ruleNeedsSnapshot, Peer: p.id, Term: n.term, Index: p.next - 1})
		return false
	}
	p.becomeSnapshot(n.offered.Index)
	n.record(TraceEvent{
		Kind: TraceSnapshotSent, Rule: ruleNeedsSnapshot, Peer: p.id, Term: n.term,
		Index: n.offered.Index, Aux: uint64(p.match), N: int(n.log.prevIndex + 1),
	})
	n.send(&Message{Type: MsgSnap, To: p.id, Snapshot: &Snapshot{Meta: n.offered}})
	return true
}

// handleSnapshot handles a MsgSnap. It responds with the snapshot's index if it restored the snapshot, and with the
// commit index otherwise.
func (n *Node) handleSnapshot(m *Message) {
	if m.Snapshot == nil || m.Snapshot.Meta.Index == 0 {
		n.ignore(m, ruleMalformed)
		return
	}
	if n.restore(m) {
		n.sendAfterSync(&Message{Type: MsgAppResp, To: m.From, Index: n.log.lastIndex()})
		return
	}
	n.sendAfterSync(&Message{Type: MsgAppResp, To: m.From, Index: n.log.committed})
}

// restore installs the snapshot in m if the node needs it, and reports whether it did.
func (n *Node) restore(m *Message) bool {
	meta := &m.Snapshot.Meta
	event := TraceEvent{
		Kind: TraceSnapshotRejected, Peer: m.From, Term: n.term, Index: meta.Index, Aux: uint64(n.log.committed),
	}
	switch {
	case meta.Index <= n.log.committed && !n.cfg.Rules.InstallOldSnapshot:
		event.Rule = ruleSnapshotOld
	case !meta.Conf.contains(n.cfg.ID) && !n.cfg.Rules.ConfigOnAppend: // a later entry may add this node
		event.Rule = ruleSnapshotNonMember
	case meta.Index > n.log.committed && n.log.matches(meta.Index, meta.Term) && !n.cfg.Rules.SnapshotDropsSuffix:
		event.Rule = ruleSnapshotMatches
		n.record(event)
		n.followCommit(meta.Index, m.From)
		return false
	default:
		event.Kind, event.Rule, event.N = TraceSnapshotInstalled, ruleSnapshotInstalled, int(n.log.lastIndex())
		n.record(event)
		n.install(m.Snapshot)
		return true
	}
	n.record(event)
	return false
}

// install replaces the log and the configuration. The driver restores the state machine before it calls Durable.
func (n *Node) install(s *Snapshot) {
	if s.Meta.Index < n.log.committed {
		n.violate(TraceEvent{Rule: ruleCommitBack, Term: n.term, Index: s.Meta.Index, Aux: uint64(n.log.committed)})
	}
	n.limitOutstanding(min(n.log.committed, s.Meta.Index))
	n.dropped = n.log.slice(max(min(n.log.committed, s.Meta.Index), n.log.prevIndex)+1, n.log.lastIndex())
	n.log.restore(s)
	n.offered, n.restored = s.Meta, s.Meta.Index
	n.appended = nil
	if !n.cfg.Rules.SnapshotNoConfig {
		n.switchConf(s.Meta.Conf.clone(), ruleSnapshotConf, s.Meta.Index)
	}
	n.resetConfHistory(s.Meta.Index)
}

// snapshotInstalled records that the snapshot at index has been persisted and applied to the state machine.
func (n *Node) snapshotInstalled(index Index) {
	if n.log.snapshot.index() == index {
		n.log.snapshot = nil
		n.log.applied = index
	}
	n.log.applied = max(n.log.applied, min(index, n.log.committed))
	n.log.applying = max(n.log.applying, n.log.applied)
	n.applyingSize, n.applyPaused = 0, false // the snapshot supersedes the entries being applied
}

// ReportSnapshot tells the leader whether the snapshot sent to peer id was delivered. The driver must report a failed
// transfer, because the leader sends the peer no entries while it believes that the snapshot is in flight.
func (n *Node) ReportSnapshot(id ID, arrived bool) {
	p := n.peer(id)
	if p == nil || p.state != StateSnapshot {
		return
	}
	why := ruleSnapshotArrived
	if !arrived {
		p.pending, why = 0, ruleSnapshotFailed
	}
	p.becomeProbe()
	p.paused = true // until the next MsgAppResp or heartbeat response
	n.recordState(p, StateSnapshot, why)
}

// ReportUnreachable tells the leader that a message to peer id could not be delivered, so other messages in flight to
// that peer have probably been lost too.
func (n *Node) ReportUnreachable(id ID) {
	if p := n.peer(id); p != nil && p.state == StateReplicate {
		p.becomeProbe()
		n.recordState(p, StateReplicate, ruleUnreachable)
	}
}

func (n *Node) recordState(p *progress, old ProgressState, why *Rule) {
	n.record(TraceEvent{
		Kind: TraceProgress, Rule: why, Peer: p.id, Term: n.term, Index: p.next, Aux: uint64(old), N: int(p.state),
	})
}

// limitOutstanding prevents outstanding Readys from marking entries after index keep as durable. The entries that those
// Readys contain have been removed from the log. Any replacements, even identical ones, become durable with a later
// Ready.
func (n *Node) limitOutstanding(keep Index) {
	for i := range n.outstanding {
		n.outstanding[i].last = min(n.outstanding[i].last, keep)
	}
}
