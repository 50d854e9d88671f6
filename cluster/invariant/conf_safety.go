package invariant

import (
	"slices"

	"etcdscope/raft"
)

// configured checks a configuration that takes effect on a member. If configurations take effect when they are
// appended, one message can activate several. A configuration that comes from a snapshot or from log truncation is not
// checked, because it may differ from the previous one by more than one change.
func (c *Checker) configured(m *member, f *raft.TraceEvent) {
	old, next := m.conf, c.raft(c.e.Member).ConfAt(f.Index)
	m.conf = &next
	snapshot := func(f raft.TraceEvent) bool { return f.Kind == raft.TraceSnapshotInstalled }
	again := f.Rule != nil && f.Rule.ID == "config-truncated"
	if old == nil || again || slices.ContainsFunc(c.e.Trace, snapshot) {
		return
	}
	switch {
	case next.Joint() && !old.Joint() && !slices.Equal(next.VotersOutgoing, old.Voters):
		c.violate(BadEnterJoint, Violation{})
	case old.Joint() && !next.Joint() && !slices.Equal(next.Voters, old.Voters):
		c.violate(BadLeaveJoint, Violation{})
	case !next.Joint() && !old.Joint() && difference(old.Voters, next.Voters) > 1:
		c.violate(MultiVoterChange, Violation{N: difference(old.Voters, next.Voters)})
	}
}

// initConf records the configuration with which a member starts.
func (m *member) initConf(log *raft.View) {
	conf := log.Conf
	m.conf = &conf
}

// difference returns the number of IDs that are in exactly one of a and b.
func difference(a, b []raft.ID) int {
	in := func(list []raft.ID) func(raft.ID) bool {
		return func(id raft.ID) bool { return slices.Contains(list, id) }
	}
	return len(a) + len(b) - count(a, in(b)) - count(b, in(a))
}

// checkCampaign checks that a candidate has applied every conf change that it knows to be committed.
func (c *Checker) checkCampaign() {
	log := c.raft(c.e.Member)
	if i := unapplied(log, 0, log.Commit); i != 0 && c.onApply() {
		c.violate(CampaignWithPendingConf, Violation{Index: i})
	}
}

// checkConfProposal checks that a leader has applied its last conf change before it proposes another.
func (c *Checker) checkConfProposal(log *raft.View, f *raft.TraceEvent) {
	e, ok := log.Entry(f.Index)
	if !ok || e.Type == raft.EntryNormal || !c.onApply() {
		return
	}
	if i := unapplied(log, f.Term, f.Index-1); i != 0 {
		c.violate(OverlappingConfChange, Violation{Index: i})
	}
}

// configOnApply is the rule that makes a configuration take effect on apply rather than on append.
const configOnApply = "config-on-apply"

// forgetConfs clears the configurations observed on all members. It is called when the rule configOnApply is toggled,
// because a member's configuration can then jump over several changes at once.
func (c *Checker) forgetConfs() {
	for i := range c.members {
		c.members[i].conf = nil
	}
}

// onApply reports whether configurations take effect on apply rather than on append.
func (c *Checker) onApply() bool { return c.view().Config.On(configOnApply) }

// changesConf reports whether entry i of log is a conf change.
func changesConf(log *raft.View, i raft.Index) bool {
	e, ok := log.Entry(i)
	return ok && e.Type != raft.EntryNormal
}

// unapplied returns the index of the first unapplied conf change up to last, or 0. If term is not 0, only entries of
// that term count.
func unapplied(log *raft.View, term raft.Term, last raft.Index) raft.Index {
	for i := log.Applied + 1; i <= last; i++ {
		if e, ok := log.Entry(i); ok && e.Type != raft.EntryNormal && (term == 0 || e.Term == term) {
			return i
		}
	}
	return 0
}
