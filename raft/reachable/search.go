package reachable

import (
	"math/bits"
	"slices"

	"etcdscope/raft"
)

// maxMembers limits the cluster size. maxFailures is the number of failed states after which the search gives up.
const (
	most     = 9
	patience = 200_000
)

// search is a backward search through the terms.
type search struct {
	tree
	members []Member
	commits []int       // each member's last committed entry
	terms   []raft.Term // ascending
	failed  map[state]bool
	tired   bool
}

// state is the search state at the end of a term.
type state struct {
	terms int       // number of terms left to search
	may   [most]set // the possible logs of each member
	owed  uint16    // bit set of the members whose commit index is not yet accounted for
}

func (s *search) begin(logs []int) Result {
	var st state
	for i := range s.members {
		m := &s.members[i]
		st.may[i] = 1 << logs[i]
		commit := 0
		s.upTo[logs[i]].each(func(x int) bool {
			if s.entries[x].index == int(m.Commit) {
				commit = x
			}
			return false
		})
		if s.commits = append(s.commits, commit); commit != 0 {
			st.owed |= 1 << i
		}
	}
	s.sortTerms()
	st.terms = len(s.terms)
	switch {
	case s.ends(&st):
		return Yes
	case s.tired:
		return Unsure
	}
	return No
}

// sortTerms lists the terms to search. In a run of terms without entries, one term per member is sufficient.
func (s *search) sortTerms() {
	var marks []raft.Term
	for _, x := range s.entries[1:] {
		marks = append(marks, x.term)
	}
	for i := range s.members {
		marks = append(marks, s.members[i].Term)
	}
	slices.Sort(marks)
	done := raft.Term(0)
	for _, mark := range slices.Compact(marks) {
		for t := max(done+1, mark-min(mark, raft.Term(len(s.members)))); t <= mark; t++ {
			s.terms = append(s.terms, t)
		}
		done = mark
	}
}

// reachable reports whether some execution reaches st.
func (s *search) ends(st *state) bool {
	if st.terms == 0 {
		return st.owed == 0 && !slices.ContainsFunc(st.may[:len(s.members)], func(logs set) bool { return !logs.has(0) })
	}
	if s.failed[*st] || s.tired {
		return false
	}
	if s.tired = len(s.failed) >= patience; s.tired {
		return false
	}
	found := s.elects(st)
	if !found {
		s.failed[*st] = true
	}
	return found
}

// tryLeaders searches the last term of st, first without a leader and then with each member as the leader.
func (s *search) elects(st *state) bool {
	term := s.terms[st.terms-1]
	last, base := s.last(term)
	if last == 0 && (&round{search: s, state: *st, term: term, leader: -1}).happens() {
		return true
	}
	order := make([]int, 0, most)
	for i := range s.members {
		order = append(order, i)
	}
	slices.SortStableFunc(order, func(a, b int) int { // most constrained members first
		return bits.OnesCount64(uint64(st.may[a])) - bits.OnesCount64(uint64(st.may[b]))
	})
	for _, p := range order {
		r := round{search: s, state: *st, term: term, leader: p}
		if last != 0 {
			if r.leads(base, last) {
				return true
			}
			continue
		}
		if (st.may[p] & s.older(term)).each(func(log int) bool { again := r; return again.leads(log, log) }) {
			return true
		}
	}
	return false
}
