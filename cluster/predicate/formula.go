package predicate

import (
	"errors"
	"strings"

	"github.com/expr-lang/expr/vm"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Truth has a third value (Kleene's logic): a statement about what does not exist is neither true nor false,
// and neither is its negation. At the end it counts as false.
type Truth uint8

// What a statement may be.
const (
	No Truth = iota
	Yes
	Missing
)

// errMissing stops the evaluation of one comparison: it is about something that does not exist.
var errMissing = errors.New("missing")

// formula is a predicate cut at its and, or and not, so that what is missing in one part leaves the others alone.
type formula interface {
	eval(*scene) (Truth, error)
}

type (
	conjunction struct{ left, right formula }
	disjunction struct{ left, right formula }
	negation    struct{ of formula }
)

func (f conjunction) eval(s *scene) (Truth, error) {
	a, err := f.left.eval(s)
	if a == No || err != nil {
		return a, err
	}
	b, err := f.right.eval(s)
	if b == Yes {
		return a, err
	}
	return b, err
}

func (f disjunction) eval(s *scene) (Truth, error) {
	a, err := f.left.eval(s)
	if a == Yes || err != nil {
		return a, err
	}
	b, err := f.right.eval(s)
	if b == No {
		return a, err
	}
	return b, err
}

func (f negation) eval(s *scene) (Truth, error) {
	t, err := f.of.eval(s)
	switch t {
	case Yes:
		return No, err
	case No:
		return Yes, err
	}
	return t, err
}

// atom is a comparison or a call: one program for expr's machine. Node words (all, any, …) make it a statement
// about several members.
type atom struct {
	program *vm.Program
	words   []nodeWord
	leader  bool // it is missing whenever there is no leader
}

// nodeWord is a word that stands for several members; with downToo also for those that are down, because the atom only
// asks whether they are up.
type nodeWord struct {
	text    string
	downToo bool
}

// NodeWords are the words that stand for several members, sorted.
func NodeWords() []string {
	return []string{"all", "any", "anyone", "everyone", "followers", "majority", "voters"}
}

func (a *atom) eval(s *scene) (Truth, error) {
	if a.leader && s.view.Leader() == nil {
		return Missing, nil
	}
	return a.over(s, 0)
}

// over evaluates the atom for the members that the i-th word stands for.
func (a *atom) over(s *scene, i int) (Truth, error) {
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
			return No, err
		}
		seen[t]++
	}
	return s.judge(word, seen), nil
}

// covers says whether m is one of the members that the word stands for.
func (s *scene) covers(w *nodeWord, m *state.MemberView) bool {
	switch w.text {
	case "followers":
		return m.Up && m.Raft.Role == raft.Follower
	case "majority", "voters":
		return (m.Up || w.downToo) && s.votes(m.ID)
	}
	return m.Up || w.downToo
}

// judge joins what was found for the members of a word.
func (s *scene) judge(w *nodeWord, seen [3]int) Truth {
	asked := seen[No] + seen[Yes] + seen[Missing]
	switch {
	case w.text == "majority":
		return s.majority(seen[Yes], seen[Missing])
	case asked == 0:
		return Missing
	case w.text == "any" || w.text == "anyone":
		return firstOf(seen, Yes, Missing, No)
	}
	return firstOf(seen, No, Missing, Yes)
}

func firstOf(seen [3]int, order ...Truth) Truth {
	for _, t := range order {
		if seen[t] > 0 {
			return t
		}
	}
	return Missing
}

// majority: voters that are down or were not asked hold nothing.
func (s *scene) majority(holds, unknown int) Truth {
	need := len(s.voters())/2 + 1
	switch {
	case holds >= need:
		return Yes
	case holds+unknown >= need:
		return Missing
	}
	return No
}

// run lets expr's machine work out the atom. What goes wrong there is about what does not exist (an index
// out of range, a word compared with a number); only cost and our own faults are errors.
func (a *atom) run(s *scene) (Truth, error) {
	out, err := a.result(s)
	if err != nil {
		return Missing, realFault(err)
	}
	switch out {
	case true:
		return Yes, nil
	case false:
		return No, nil
	}
	return Missing, nil
}

func (a *atom) result(s *scene) (any, error) {
	s.machine.MemoryBudget = memoryBudget
	return s.machine.Run(a.program, s)
}

func realFault(err error) error {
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
