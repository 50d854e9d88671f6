package explain

import "etcdscope/raft"

// asDecided sets the situation's voter count and quorum to their values at the time of a past election or commit, since
// membership may have changed. The predicate argument selects that election or commit. asDecided returns the number of
// voters that had agreed, or 0 if no event matches or the configuration is joint.
func (q *explainer) asDecided(is func(f *raft.TraceEvent) bool) int {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			break
		}
		for i := range e.Trace {
			if f := &e.Trace[i]; f.Total > 0 && is(f) {
				if q.a.Situation.Joint || len(q.g.Conf.VotersOutgoing) > 0 {
					return 0
				}
				q.a.Situation.Voters, q.a.Situation.Quorum = f.Total, q.g.quorumOf(f.Total)
				return f.N
			}
		}
	}
	return 0
}

// commits returns a predicate that matches the commit of entry i.
func commits(i raft.Index) func(f *raft.TraceEvent) bool {
	return func(f *raft.TraceEvent) bool {
		return f.Kind == raft.TraceCommit && raft.Index(f.Aux) < i && i <= f.Index
	}
}

// elects returns a predicate that matches the election of the leader of term.
func elects(term raft.Term) func(f *raft.TraceEvent) bool {
	return func(f *raft.TraceEvent) bool { return f.Kind == raft.TraceElected && f.Term == term }
}
