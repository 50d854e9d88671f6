package raft

import "slices"

// confAt is a configuration and the index of the entry that introduced it.
type confAt struct {
	index Index
	conf  ConfState
}

// setInitialConf sets the configuration at startup: p.Conf, or else the snapshot's plus the changes logged after it.
func (n *Node) setInitialConf(p *Persisted) {
	n.setConf(p.Snapshot.Conf)
	n.resetConfHistory(p.Snapshot.Index)
	upTo := n.log.applied
	switch {
	case n.cfg.Rules.ConfigOnAppend:
		upTo = n.log.lastIndex()
	case p.Conf != nil:
		n.setConf(*p.Conf)
		return
	}
	for _, e := range n.log.slice(n.log.prevIndex+1, upTo) {
		if next, ok := n.confAfter(&e); ok {
			n.setConf(next)
			n.recordConf(e.Index)
		}
	}
}

// resetConfHistory restarts the history of configurations, which is used to roll them back when the log is truncated.
func (n *Node) resetConfHistory(index Index) {
	n.appended = nil
	n.recordConf(index)
}

func (n *Node) recordConf(index Index) {
	if n.cfg.Rules.ConfigOnAppend {
		n.appended = append(slices.Clip(n.appended), confAt{index, n.conf})
	}
}

// compactConfHistory drops the configurations that no truncation can restore. The one in effect at index is kept.
func (n *Node) compactConfHistory(index Index) {
	for len(n.appended) > 1 && n.appended[1].index <= index {
		n.appended = n.appended[1:]
	}
}

// confAfter returns the configuration that results from e, or false if e is not a valid configuration change.
func (n *Node) confAfter(e *Entry) (ConfState, bool) {
	if e.Type == EntryNormal {
		return ConfState{}, false
	}
	change, err := DecodeConfChange(e.Type, e.Data)
	if err != nil {
		return ConfState{}, false
	}
	next, err := n.conf.change(&change, n.cfg.Rules.OneStepChanges)
	return next, err == nil
}

// confAppended implements Rules.ConfigOnAppend: as in the paper, a configuration takes effect as soon as it is
// appended, whether or not it is committed (Raft §6).
func (n *Node) confAppended(entries []Entry) {
	if !n.cfg.Rules.ConfigOnAppend {
		return
	}
	for i := range entries {
		if next, ok := n.confAfter(&entries[i]); ok {
			n.switchConf(next, ruleConfOnAppend, entries[i].Index)
			n.recordConf(entries[i].Index)
		}
	}
}

// confTruncated rolls back to the last configuration that remains in the log.
func (n *Node) confTruncated(keep Index) {
	count := len(n.appended)
	for count > 1 && n.appended[count-1].index > keep {
		count--
	}
	if count < len(n.appended) {
		n.appended = slices.Clip(n.appended[:count])
		n.switchConf(n.appended[count-1].conf, ruleConfTruncated, keep)
	}
}

// toggleConfigOnAppend switches to the last configuration in the log if Rules.ConfigOnAppend has just been set, and
// back to the applied configuration if it has been cleared.
func (n *Node) toggleConfigOnAppend() {
	at := max(n.log.applied, n.log.prevIndex, n.confApplied)
	if n.cfg.Rules.ConfigOnAppend {
		n.resetConfHistory(at)
		n.confAppended(n.log.slice(at+1, n.log.lastIndex()))
		return
	}
	count := len(n.appended)
	for count > 1 && n.appended[count-1].index > at {
		count--
	}
	back := n.appended[count-1].conf
	n.appended = nil
	if !back.Equal(n.conf) {
		n.switchConf(back, ruleConfOnApply, at)
	}
}
