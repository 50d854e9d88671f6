package raft

import "slices"

// ProposeConfChange proposes a configuration change. A follower forwards it to the leader. If the change is not allowed
// at the moment, the leader appends an empty entry instead, as etcd does, and records the reason. It returns
// ErrProposalDropped if no leader is known or the leader rejects the proposal.
func (n *Node) ProposeConfChange(c ConfChange) error {
	t, data := c.Encode()
	m := Message{Type: MsgProp, From: n.cfg.ID, Entries: []Entry{{Type: t, Data: data}}}
	return n.handleProposal(&m)
}

// checkConfChanges returns entries with each disallowed configuration change replaced by an empty entry.
func (n *Node) checkConfChanges(entries []Entry) []Entry {
	for i := range entries {
		if entries[i].Type == EntryNormal {
			continue
		}
		index := n.log.lastIndex() + 1 + Index(i)
		change, err := DecodeConfChange(entries[i].Type, entries[i].Data)
		why := ruleMalformed
		if err == nil {
			why = n.checkConfChange(&change)
		}
		if why == nil {
			n.pendingConf = index
			continue
		}
		n.record(TraceEvent{
			Kind: TraceConfRejected, Rule: why, Term: n.term, Index: index, Aux: uint64(n.pendingConf), N: int(n.log.applied),
		})
		entries = slices.Clone(entries) // the message owns the original
		entries[i] = Entry{}
	}
	return entries
}

// checkConfChange returns the rule that currently forbids c, or nil.
func (n *Node) checkConfChange(c *ConfChange) *Rule {
	switch {
	case n.cfg.Rules.ManyPendingChanges:
		return nil
	case n.pendingConf > n.log.applied:
		return ruleConfPending
	case n.cfg.Rules.ConfigOnAppend && !n.cfg.Rules.ChangeBeforeOwnCommit && !n.committedInTerm():
		return ruleConfOwnTerm
	case n.conf.Joint() && len(c.Changes) > 0:
		return ruleConfLeaveFirst
	case !n.conf.Joint() && len(c.Changes) == 0:
		return ruleConfNotJoint
	}
	return nil
}

// ApplyConfChange applies a committed configuration change and returns the new configuration. The driver must call it
// for every configuration change entry, in order and before Applied covers the entry. To reject a change, the driver
// sets its node IDs to None. An invalid change returns an error and leaves the configuration unchanged on every member,
// whereas etcd panics.
//
// The call has no effect with Rules.ConfigOnAppend, where the change is already in effect, or while a snapshot that
// covers the change is being persisted.
func (n *Node) ApplyConfChange(c ConfChange) (ConfState, error) {
	if n.cfg.Rules.ConfigOnAppend || n.log.snapshot != nil {
		n.nextConf()
		return n.conf, nil
	}
	next, err := n.conf.change(&c, n.cfg.Rules.OneStepChanges)
	if err != nil {
		n.record(TraceEvent{Kind: TraceConfRejected, Rule: ruleConfImpossible, Term: n.term, Index: n.nextConf()})
		return n.conf, err
	}
	if len(n.progress) > 0 {
		again := n.conf.removedBy(&c)
		n.progress = slices.DeleteFunc(n.progress, func(p progress) bool { return slices.Contains(again, p.id) })
	}
	why := ruleConfOnApply
	if c.rejected() {
		why = ruleConfRejected
	}
	n.switchConf(next, why, n.nextConf())
	return n.conf, nil
}

// nextConf returns the index of the change being applied. The driver may apply several before it calls Applied.
func (n *Node) nextConf() Index {
	first := max(n.log.applied, n.log.prevIndex, n.confApplied) + 1
	for _, e := range n.log.slice(first, n.log.committed) {
		if e.Type != EntryNormal {
			n.confApplied = e.Index
			return e.Index
		}
	}
	return n.log.applied
}

// switchConf makes c the current configuration. As in etcd, a leader that is not a voter in c keeps leading unless
// StepDownOnRemoval is set. A leader that is still a voter recomputes the commit index, because the quorum may have
// shrunk. etcd takes the same steps even if the driver rejected the change.
func (n *Node) switchConf(c ConfState, why *Rule, index Index) {
	n.setConf(c)
	if why == ruleConfRejected {
		n.record(TraceEvent{Kind: TraceConfRejected, Rule: why, Term: n.term, Index: index})
	} else {
		n.record(TraceEvent{
			Kind: TraceConfig, Rule: why, Term: n.term, Index: index,
			Aux: uint64(len(c.Learners)), N: len(c.Voters), Total: len(c.VotersOutgoing),
		})
	}
	if n.role != Leader {
		return
	}
	n.trackPeers()
	if !n.isVoter(n.cfg.ID) {
		if n.cfg.StepDownOnRemoval {
			n.becomeFollower(n.term, ruleStepDownRemoved, None)
			n.resetTimer(ruleTimerTerm, None)
		}
		return
	}
	if !n.commitAndBroadcast() {
		for i := range n.progress {
			if p := &n.progress[i]; p.id != n.cfg.ID {
				n.maybeSendAppend(p, false)
			}
		}
	}
	n.confirmReads()
	if n.transferee != None && !n.isVoter(n.transferee) {
		n.abortTransfer(ruleTransferGone)
	}
}

// trackPeers adds progress for new peers and drops it for removed ones. A new peer starts as active, so that it can
// receive a snapshot and does not immediately make CheckQuorum fail.
func (n *Node) trackPeers() {
	old := n.progress
	n.progress = make([]progress, 0, len(n.peers))
	for _, id := range n.peers {
		at := slices.IndexFunc(old, func(p progress) bool { return p.id == id })
		p := progress{}
		if at >= 0 {
			p = old[at]
		} else {
			p = n.newProgress(id, max(n.log.lastIndex(), 1))
			p.active = true
		}
		p.learner = !n.isVoter(id)
		n.progress = append(n.progress, p)
	}
}

// hasUnappliedConf reports whether a committed configuration change has yet to be applied.
func (n *Node) hasUnappliedConf() bool {
	if n.cfg.Rules.ConfigOnAppend {
		return false
	}
	first := max(n.log.applied, n.log.prevIndex) + 1
	return slices.ContainsFunc(n.log.slice(first, n.log.committed), func(e Entry) bool {
		return e.Type != EntryNormal
	})
}

// maybeAutoLeave proposes to leave the joint configuration once the leader has applied it. It runs after every apply,
// because the proposal is dropped during a leadership transfer.
func (n *Node) maybeAutoLeave() {
	if n.role != Leader || !n.conf.AutoLeave || n.log.applied < n.pendingConf {
		return
	}
	_ = n.propose([]Entry{{Type: EntryConfChangeV2}}, ruleAutoLeave)
}
