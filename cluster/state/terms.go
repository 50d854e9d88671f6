package state

import (
	"slices"

	"etcdscope/raft"
)

// CommittedTerms is ghost state that records the term of every committed entry. Terms never decrease along a log, so it
// stores one run of indexes per term.
type CommittedTerms struct {
	Runs []run
	last raft.Index
}

// run is a range of entries with the same term. It ends where the next run starts.
type run struct {
	term raft.Term
	from raft.Index
}

// Add records that the entries of log in the range (after, to] are committed. It skips those that are already known.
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

// Contains reports whether e is committed. Entries that precede the first recorded one count as committed.
func (t *CommittedTerms) Contains(e *raft.Entry) bool {
	for _, r := range slices.Backward(t.Runs) {
		if e.Index >= r.from {
			return e.Index <= t.last && e.Term == r.term
		}
	}
	return true
}

// Committed reports whether e, which may be from any member's log, is committed. It uses ghost state, because members
// can forget their commit index when they restart.
func (v *View) Committed(e *raft.Entry) bool {
	if e.Index <= v.Terms.last {
		return v.Terms.Contains(e)
	}
	for _, m := range v.Members { // the entry may have been committed before the run started
		if o, ok := m.Raft.Entry(e.Index); ok && e.Index <= m.Raft.Commit && o.Term == e.Term {
			return true
		}
	}
	return false
}
