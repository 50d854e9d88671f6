package explain

import "etcdscope/raft"

// asDecided counts by the voters that there were when something was decided: others may have come or gone since. It
// returns how many had agreed then; 0: nothing was decided, or the voters were changing.
func (q *answerer) asDecided(is func(f *raft.TraceEvent) bool) int {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			break
		}
		for i := range e.Trace {
			if f := &e.Trace[i]; f.Of > 0 && is(f) {
				if q.a.Situation.Joint || len(q.g.Conf.VotersOutgoing) > 0 {
					return 0
				}
				q.a.Situation.Voters, q.a.Situation.Quorum = f.Of, q.g.enough(f.Of)
				return f.N
			}
		}
	}
	return 0
}

// commits finds the leader's commit of an entry, elects the election of a term's leader.
func commits(i raft.Index) func(f *raft.TraceEvent) bool {
	return func(f *raft.TraceEvent) bool {
		return f.Kind == raft.TraceCommit && raft.Index(f.Old) < i && i <= f.Index
	}
}

func elects(term raft.Term) func(f *raft.TraceEvent) bool {
	return func(f *raft.TraceEvent) bool { return f.Kind == raft.TraceElected && f.Term == term }
}
