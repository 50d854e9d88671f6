package reachable

import (
	"math/bits"
	"slices"

	"etcdscope/raft"
)

// maxMembers limits the cluster size. maxFailures is the number of failed states after which the search gives up.
const (
	maxMembers  = 9
	maxFailures = 200_000
)

// search is a backward search through the terms.
type search struct {
	tree
	members   []Member
	commits   []int       // each member's last committed entry
	terms     []raft.Term // ascending
	failed    map[state]bool
	exhausted bool
}

// state is the search state at the end of a term.
type state struct {
	terms       int             // number of terms left to search
	possible    [maxMembers]set // the possible logs of each member
	unexplained uint16          // bit set of the members whose commit index is not yet accounted for
}

func (s *search) begin(logs []int) Result {
	var st state
	for i := range s.members {
		m := &s.members[i]
		st.possible[i] = 1 << logs[i]
		commit := 0
		s.upTo[logs[i]].each(func(x int) bool {
			if s.entries[x].index == int(m.Commit) {
				commit = x
			}
			return false
		})
		if s.commits = append(s.commits, commit); commit != 0 {
			st.unexplained |= 1 << i
		}
	}
	s.sortTerms()
	st.terms = len(s.terms)
	switch {
	case s.reachable(&st):
		return Yes
	case s.exhausted:
		return Unknown
	}
	return No
}

// sortTerms builds the ascending list of terms to search. Of a run of consecutive terms in which no entry was created,
// the search needs at most one term per member.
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
func (s *search) reachable(st *state) bool {
	if st.terms == 0 {
		return st.unexplained == 0 &&
			!slices.ContainsFunc(st.possible[:len(s.members)], func(logs set) bool { return !logs.has(0) })
	}
	if s.failed[*st] || s.exhausted {
		return false
	}
	if s.exhausted = len(s.failed) >= maxFailures; s.exhausted {
		return false
	}
	found := s.tryLeaders(st)
	if !found {
		s.failed[*st] = true
	}
	return found
}

// tryLeaders searches the last term of st, first without a leader and then with each member as the leader.
func (s *search) tryLeaders(st *state) bool {
	term := s.terms[st.terms-1]
	last, base := s.last(term)
	if last == 0 && (&round{search: s, state: *st, term: term, leader: -1}).feasible() {
		return true
	}
	order := make([]int, 0, maxMembers)
	for i := range s.members {
		order = append(order, i)
	}
	slices.SortStableFunc(order, func(a, b int) int { // most constrained members first
		return bits.OnesCount64(uint64(st.possible[a])) - bits.OnesCount64(uint64(st.possible[b]))
	})
	for _, p := range order {
		r := round{search: s, state: *st, term: term, leader: p}
		if last != 0 {
			if r.tryLeader(base, last) {
				return true
			}
			continue
		}
		if (st.possible[p] & s.older(term)).each(func(log int) bool { again := r; return again.tryLeader(log, log) }) {
			return true
		}
	}
	return false
}
