package state

import (
	"slices"

	"etcdscope/raft"
)

// CommittedTerms are those of all committed entries, as the observer knows them. They never decrease along a log, so that one
// run of entries for each says it all.
type CommittedTerms struct {
	Runs []run
	last raft.Index
}

// run is the entries of a term, from an index to the next run.
type run struct {
	term raft.Term
	from raft.Index
}

// Add notes entries that a member has committed. Most of them are known from another one.
func (t *CommittedTerms) Add(log raft.View, after, to raft.Index) {
	for i := max(after, t.last) + 1; i <= to; i++ {
		e, ok := log.Entry(i)
		if !ok {
			continue
		}
		t.last = i
		if n := len(t.Runs); n == 0 || t.Runs[n-1].term != e.Term {
			t.Runs = append(t.Runs, run{term: e.Term, from: i})
		}
	}
}

// Contains says whether an entry is committed. What was there before the first event counts as committed.
func (t *CommittedTerms) Contains(e *raft.Entry) bool {
	for _, r := range slices.Backward(t.Runs) {
		if e.Index >= r.from {
			return e.Index <= t.last && e.Term == r.term
		}
	}
	return true
}

// Committed says whether an entry of any log is committed, as the observer knows: members forget that when they
// restart.
func (v *View) Committed(e *raft.Entry) bool {
	if e.Index <= v.Terms.last {
		return v.Terms.Contains(e)
	}
	for _, m := range v.Members { // nothing was committed since the run began with their files
		if o, ok := m.Raft.Entry(e.Index); ok && e.Index <= m.Raft.Commit && o.Term == e.Term {
			return true
		}
	}
	return false
}
