package raft

// commitAndBroadcast advances the commit index if possible, sends the new value to all peers, and reports whether it
// advanced.
func (n *Node) commitAndBroadcast() bool {
	if !n.maybeCommit() {
		return false
	}
	n.startWaitingReads()
	n.broadcastAppend()
	return true
}

// maybeCommit advances the commit index to the highest index replicated on a quorum, provided that the entry is from
// the current term. A later leader could still overwrite an entry from an earlier term (Raft §5.4.2).
func (n *Node) maybeCommit() bool {
	index := n.majorityMatch()
	if index <= n.log.committed || index > n.log.lastIndex() {
		return false
	}
	stored := TraceEvent{
		Kind: TraceCommit, Rule: ruleCommitMajority, Term: n.term, Index: index,
		Aux: uint64(n.log.committed), N: n.replicas(index), Total: n.numVoters,
	}
	if t, _ := n.log.term(index); t != n.term && !n.cfg.Rules.CommitOldTerms {
		if index > n.commitHeld {
			n.commitHeld = index
			stored.Kind, stored.Rule, stored.Aux = TraceCommitHeld, ruleCommitOldTerm, uint64(t)
			n.record(stored)
		}
		return false
	}
	n.log.committed = index
	n.record(stored)
	return true
}

// majorityMatch returns the highest index that a quorum has persisted.
func (n *Node) majorityMatch() Index {
	return Index(n.voters.Committed(func(id ID) uint64 {
		if p := n.peer(id); p != nil {
			return uint64(p.match)
		}
		return 0
	}))
}

// replicas returns the number of voters that have persisted the entry at index.
func (n *Node) replicas(index Index) (count int) {
	for i := range n.progress {
		if p := &n.progress[i]; p.match >= index && (!p.learner || n.cfg.Rules.LearnersCount) {
			count++
		}
	}
	return count
}

// committedInTerm reports whether the leader has committed an entry in its current term. Only then is its commit index
// known to cover everything that earlier leaders committed.
func (n *Node) committedInTerm() bool {
	t, _ := n.log.term(n.log.committed)
	return t == n.term
}

// followCommit advances a follower's commit index to the leader's. A leader never sends a commit index beyond the
// follower's matching prefix, so one past the end of the log is a violation.
func (n *Node) followCommit(commit Index, leader ID) {
	if commit <= n.log.committed {
		return
	}
	if last := n.log.lastIndex(); commit > last {
		n.violate(TraceEvent{Rule: ruleCommitRange, Peer: leader, Term: n.term, Index: commit, Aux: uint64(last)})
		return
	}
	n.record(TraceEvent{
		Kind: TraceCommit, Rule: ruleCommitFollows, Peer: leader, Term: n.term,
		Index: commit, Aux: uint64(n.log.committed),
	})
	n.log.committed = commit
}
