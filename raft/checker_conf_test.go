package raft_test

import (
	"slices"

	"etcdscope/raft"
)

// confChanges checks that no member campaigns with an unapplied committed configuration change, and that a leader has
// at most one change pending.
func (g *checker) confChanges(before, v *raft.View) {
	if v.Role == raft.Candidate && before.Role != raft.Candidate && unappliedConfs(v, 0, v.Commit) > 0 {
		g.violatef("ConfSafety", "n%d campaigns with a committed configuration that it has not applied", v.ID)
	}
	if v.Role == raft.Leader && before.Role == raft.Leader && before.Term == v.Term &&
		unappliedConfs(v, v.Term, v.Last) > 1 {
		g.violatef("ConfSafety", "leader n%d has proposed two changes that are not applied", v.ID)
	}
}

// unappliedConfs counts the unapplied configuration changes up to last that are from term, or from any term if it is 0.
func unappliedConfs(v *raft.View, term raft.Term, last raft.Index) (count int) {
	for i := v.Applied + 1; i <= last; i++ {
		if e, ok := v.Entry(i); ok && e.Type != raft.EntryNormal && (term == 0 || e.Term == term) {
			count++
		}
	}
	return count
}

// sameConf checks that all members have the same configuration after the same entry, and that each transition is safe.
func (g *checker) sameConf(m *member, before raft.ConfState) {
	if m.cfg.Rules.ConfigOnAppend {
		return // the current configuration is the last one in the log
	}
	if was, ok := g.confs[m.at.Index]; ok && !was.Equal(m.conf) {
		g.violatef("ConfSafety", "after entry %d the configuration of n%d is %v, that of another member %v",
			m.at.Index, m.cfg.ID, m.conf, was)
	}
	g.confs[m.at.Index] = m.conf
	switch {
	case before.Equal(m.conf):
	case !before.Joint() && m.conf.Joint():
		if !slices.Equal(before.Voters, m.conf.VotersOutgoing) {
			g.violatef("ConfSafety", "n%d goes from %v to %v, which keeps other voters", m.cfg.ID, before, m.conf)
		}
		g.coverage["joint configuration entered"]++
	case before.Joint() && !m.conf.Joint():
		if !slices.Equal(before.Voters, m.conf.Voters) {
			g.violatef("ConfSafety", "n%d leaves %v for %v, which has other voters", m.cfg.ID, before, m.conf)
		}
		g.coverage["joint configuration left"]++
	case changedVoters(before.Voters, m.conf.Voters) > 1:
		g.violatef("ConfSafety", "n%d goes from %v to %v in one step", m.cfg.ID, before, m.conf)
	}
}

// changedVoters returns the size of the symmetric difference of a and b.
func changedVoters(a, b []raft.ID) int {
	missing := func(from, of []raft.ID) int {
		return countIf(from, func(id raft.ID) bool { return !slices.Contains(of, id) })
	}
	return missing(a, b) + missing(b, a)
}

// installed checks a snapshot that replaced the log in this step.
func (g *checker) installed(before, v *raft.View) {
	if v.Snapshot == 0 || v.Snapshot == before.Snapshot {
		return
	}
	if v.Snapshot <= before.Commit {
		g.violatef("SnapshotSafety", "n%d has committed %d and installs a snapshot of %d", v.ID, before.Commit, v.Snapshot)
	}
	if e, ok := before.Entry(v.Snapshot); ok && v.First == v.Snapshot+1 && e.Term == v.FirstTerm {
		g.violatef("SnapshotSafety", "n%d replaces a log that agrees with the snapshot of %d", v.ID, v.Snapshot)
	}
	g.coverage["snapshot installed"]++
	if before.Last > v.Snapshot {
		g.coverage["snapshot replaces a longer log"]++
	}
	if before.Role == raft.Candidate || before.Role == raft.PreCandidate {
		g.coverage["snapshot installed while candidate"]++
	}
}

// checkSnapshotConf checks that a snapshot's configuration includes its recipient.
func (g *checker) checkSnapshotConf(m *member, s *raft.Snapshot) {
	if c := s.Meta.Conf; !inConf(c, m.cfg.ID) && !m.cfg.Rules.ConfigOnAppend {
		g.violatef("ConfSafety", "n%d installs a snapshot whose configuration %v lacks it", m.cfg.ID, c)
	}
}

// restored checks that the state in a snapshot matches the committed state.
func (g *checker) restored(m *member) {
	if raft.Index(len(g.states)) <= m.at.Index || g.states[m.at.Index] == 0 || m.image == 0 {
		return // injected by a script, or taken before anything was applied
	}
	if g.states[m.at.Index] != m.state {
		g.violatef("SnapshotSafety", "the snapshot of %d that n%d installs holds another state", m.at.Index, m.cfg.ID)
	}
}
