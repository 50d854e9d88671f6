package invariant

import (
	"slices"

	"etcdscope/raft"
)

// configured checks a configuration that comes into force on a member. One message may bring several, if they count
// when they are appended. One that came with a snapshot may be many changes away from the one before, and one that
// counts again, because the log lost what came after it, was left in the other direction.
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
		c.violate(JointFromOthers, Violation{})
	case old.Joint() && !next.Joint() && !slices.Equal(next.Voters, old.Voters):
		c.violate(JointToOthers, Violation{})
	case !next.Joint() && !old.Joint() && difference(old.Voters, next.Voters) > 1:
		c.violate(VotersJump, Violation{N: difference(old.Voters, next.Voters)})
	}
}

// knows notes the configuration that a member begins with.
func (m *member) knows(log *raft.View) {
	conf := log.Conf
	m.conf = &conf
}

// difference counts the members that are in one of the lists only.
func difference(a, b []raft.ID) int {
	in := func(list []raft.ID) func(raft.ID) bool {
		return func(id raft.ID) bool { return slices.Contains(list, id) }
	}
	return len(a) + len(b) - count(a, in(b)) - count(b, in(a))
}

// campaigns checks that a candidate has applied every configuration that it knows to be committed.
func (c *Checker) campaigns() {
	log := c.raft(c.e.Member)
	if i := unapplied(log, 0, log.Commit); i != 0 && c.onApply() {
		c.violate(CampaignsTooEarly, Violation{Index: i})
	}
}

// proposesConf checks that a leader has applied its last change of the configuration before it proposes the next.
func (c *Checker) proposesConf(log *raft.View, f *raft.TraceEvent) {
	e, ok := log.Entry(f.Index)
	if !ok || e.Type == raft.EntryNormal || !c.onApply() {
		return
	}
	if i := unapplied(log, f.Term, f.Index-1); i != 0 {
		c.violate(ChangesTooEarly, Violation{Index: i})
	}
}

// configOnApply is the rule that says when a configuration comes into force.
const configOnApply = "config-on-apply"

// forgetConfs begins anew when that rule is switched: a member may be several changes away from what its log ends with.
func (c *Checker) forgetConfs() {
	for i := range c.members {
		c.members[i].conf = nil
	}
}

// onApply says whether a configuration comes into force when it is applied, not when it is appended.
func (c *Checker) onApply() bool { return c.view().Config.On(configOnApply) }

// changesConf says whether entry i of a log changes the configuration.
func changesConf(log *raft.View, i raft.Index) bool {
	e, ok := log.Entry(i)
	return ok && e.Type != raft.EntryNormal
}

// unapplied returns the first entry of a configuration, of one term or (0) of any, that is not applied; 0 is none.
func unapplied(log *raft.View, term raft.Term, last raft.Index) raft.Index {
	for i := log.Applied + 1; i <= last; i++ {
		if e, ok := log.Entry(i); ok && e.Type != raft.EntryNormal && (term == 0 || e.Term == term) {
			return i
		}
	}
	return 0
}
