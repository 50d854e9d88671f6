package state

import "etcdscope/raft"

// FindLeader decides which member "the leader" is, for commands, clients, predicates and pictures alike: the one that
// leads the newest term. An old leader may not know yet that it was replaced. Where a rule is off, two may lead one
// term: then it is the first of them.
func FindLeader[M any](members []*M, leads func(*M) (raft.Term, bool)) (leader *M) {
	var newest raft.Term
	for _, m := range members {
		if term, ok := leads(m); ok && (leader == nil || term > newest) {
			leader, newest = m, term
		}
	}
	return leader
}

// Leader returns the leader, or nil if there is none.
func (v *View) Leader() *MemberView {
	return FindLeader(v.Members, func(m *MemberView) (raft.Term, bool) { return m.Raft.Term, m.IsLeader() })
}

// LeaderID is the number of the leader, or 0.
func (v *View) LeaderID() uint64 {
	if m := v.Leader(); m != nil {
		return uint64(m.ID)
	}
	return 0
}

// Conf returns the configuration of the leader, or without one that of the member that has applied most; nil if no
// member has one.
func (v *View) Conf() *raft.ConfState {
	best := v.Leader()
	if best != nil {
		return &best.Raft.Conf
	}
	for _, m := range v.Members {
		if len(m.Raft.Conf.Voters) > 0 && (best == nil || m.Raft.Applied > best.Raft.Applied) {
			best = m
		}
	}
	if best == nil {
		return nil
	}
	return &best.Raft.Conf
}

// Voters lists the voters of Conf; before a member knows a configuration, all members.
func (v *View) Voters() []raft.ID {
	if conf := v.Conf(); conf != nil {
		return conf.Voters
	}
	all := make([]raft.ID, len(v.Members))
	for i, m := range v.Members {
		all[i] = m.ID
	}
	return all
}
