package predicate

import (
	"errors"
	"strings"

	"github.com/expr-lang/expr/vm"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Truth is a value in Kleene's three-valued logic. A statement about something that does not exist is Missing, and so
// is its negation. A predicate that evaluates to Missing does not hold.
type Truth uint8

// The truth values.
const (
	False Truth = iota
	True
	Missing
)

// errMissing aborts the evaluation of a comparison that refers to something that does not exist.
var errMissing = errors.New("missing")

// formula is a tree of and, or and not over atoms. Atoms are evaluated separately so that a missing value in one does
// not abort the others.
type formula interface {
	eval(*evalContext) (Truth, error)
}

type (
	conjunction struct{ left, right formula }
	disjunction struct{ left, right formula }
	negation    struct{ of formula }
)

func (f conjunction) eval(s *evalContext) (Truth, error) {
	a, err := f.left.eval(s)
	if a == False || err != nil {
		return a, err
	}
	b, err := f.right.eval(s)
	if b == True {
		return a, err
	}
	return b, err
}

func (f disjunction) eval(s *evalContext) (Truth, error) {
	a, err := f.left.eval(s)
	if a == True || err != nil {
		return a, err
	}
	b, err := f.right.eval(s)
	if b == False {
		return a, err
	}
	return b, err
}

func (f negation) eval(s *evalContext) (Truth, error) {
	t, err := f.of.eval(s)
	switch t {
	case True:
		return False, err
	case False:
		return True, err
	}
	return t, err
}

// atom is a comparison or call compiled to an expr program. With quantifiers (all, any, ...) it is evaluated once for
// each member that they range over.
type atom struct {
	program *vm.Program
	words   []quantifier
	leader  bool // whether the atom is Missing whenever there is no leader
}

// quantifier is a word such as "all" that ranges over members. The range normally excludes members that are down. It
// includes them (includeDown) if the quantifier is used only as an argument of the function up.
type quantifier struct {
	text        string
	includeDown bool
}

// Quantifiers returns the sorted words that range over several members.
func Quantifiers() []string {
	return []string{"all", "any", "anyone", "everyone", "followers", "majority", "voters"}
}

func (a *atom) eval(s *evalContext) (Truth, error) {
	if a.leader && s.view.Leader() == nil {
		return Missing, nil
	}
	return a.over(s, 0)
}

// over evaluates the atom for each member in the range of quantifier i and of the quantifiers after it.
func (a *atom) over(s *evalContext, i int) (Truth, error) {
	if i == len(a.words) {
		return a.run(s)
	}
	word := &a.words[i]
	var seen [3]int
	for _, m := range s.view.Members {
		if !s.covers(word, m) {
			continue
		}
		s.bound[i] = m.ID
		t, err := a.over(s, i+1)
		if err != nil {
			return False, err
		}
		seen[t]++
	}
	return s.combine(word, seen), nil
}

// covers reports whether m is in the range of w.
func (s *evalContext) covers(w *quantifier, m *state.MemberView) bool {
	switch w.text {
	case "followers":
		return m.Up && m.Raft.Role == raft.Follower
	case "majority", "voters":
		return (m.Up || w.includeDown) && s.votes(m.ID)
	}
	return m.Up || w.includeDown
}

// combine returns the truth value of the quantifier w, given the number of members for which the atom had each truth
// value (seen).
func (s *evalContext) combine(w *quantifier, seen [3]int) Truth {
	asked := seen[False] + seen[True] + seen[Missing]
	switch {
	case w.text == "majority":
		return s.majority(seen[True], seen[Missing])
	case asked == 0:
		return Missing
	case w.text == "any" || w.text == "anyone":
		return firstOf(seen, True, Missing, False)
	}
	return firstOf(seen, False, Missing, True)
}

func firstOf(seen [3]int, order ...Truth) Truth {
	for _, t := range order {
		if seen[t] > 0 {
			return t
		}
	}
	return Missing
}

// majority evaluates the majority quantifier. Voters that are down count as False.
func (s *evalContext) majority(holds, unknown int) Truth {
	need := len(s.voters())/2 + 1
	switch {
	case holds >= need:
		return True
	case holds+unknown >= need:
		return Missing
	}
	return False
}

// run executes the atom's program. Runtime errors, such as an index out of range or a type mismatch, yield Missing.
// Only an exceeded memory budget or a panic in one of our functions is returned as an error.
func (a *atom) run(s *evalContext) (Truth, error) {
	out, err := a.result(s)
	if err != nil {
		return Missing, fatalError(err)
	}
	switch out {
	case true:
		return True, nil
	case false:
		return False, nil
	}
	return Missing, nil
}

func (a *atom) result(s *evalContext) (any, error) {
	s.machine.MemoryBudget = memoryBudget
	return s.machine.Run(a.program, s)
}

func fatalError(err error) error {
	var ours *panicError
	switch {
	case errors.Is(err, errMissing):
		return nil
	case errors.As(err, &ours):
		return ours
	case strings.Contains(err.Error(), "memory budget"):
		return &errdefs.CommandError{Reason: errdefs.TooComplex}
	}
	return nil
}
