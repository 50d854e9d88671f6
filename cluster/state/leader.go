package state

import "etcdscope/raft"

// FindLeader returns the member that leads the highest term, or nil. Commands, clients, predicates and the UI all use
// this definition of "the leader", since a deposed leader may still believe that it leads. If a disabled rule lets two
// members lead the same term, it returns the first.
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

// LeaderID returns the ID of the leader, or 0 if there is none.
func (v *View) LeaderID() uint64 {
	if m := v.Leader(); m != nil {
		return uint64(m.ID)
	}
	return 0
}

// Conf returns the leader's configuration or, if there is no leader, that of the member with the highest applied index.
// It returns nil if no member has a configuration yet.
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

// Voters returns the voters in Conf, or all members if there is no configuration yet.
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
