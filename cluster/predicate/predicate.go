package predicate

import (
	"fmt"
	"maps"
	"slices"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// MaxPredicate is the longest predicate in bytes.
const MaxPredicate = 4096

// Predicate is a compiled boolean expression. Make it with Compile; it never changes, so several
// goroutines may evaluate it.
type Predicate struct {
	Source   string
	formula  formula
	commands Commands
}

// World is what a predicate may ask.
type World interface {
	View() *state.View
	// Count is how many events up to now carry the name (event.Event.Names).
	Count(name string) int
	// EventsNamed returns up to now the events that carry the name, oldest first, for filters.
	EventsNamed(name string) []*event.Event
	// Commands is how often the user gave the command since the last step of a lesson began.
	Commands(name string) int
	// Answer is what the learner answered to the question id ("" the latest), or "".
	Answer(id string) string
	// Violations lists the names of the invariants that are violated.
	Violations() []string
}

// Commands are the names under which commands are known, aliases too, each with the one that counts.
type Commands map[string]string

func (c Commands) names() []string { return slices.Sorted(maps.Keys(c)) }

// Compile checks and compiles source. Commands are those that it may ask for.
func Compile(source string, table Commands) (*Predicate, *errdefs.CommandError) {
	if len(source) > MaxPredicate {
		return nil, errdefs.AtColumn(1, errdefs.TooLongError(source, MaxPredicate))
	}
	r := &resolver{source: source, table: table, config: newConfig()}
	root := r.parse()
	if r.err != nil {
		return nil, r.err
	}
	f := r.formula(root)
	if r.err != nil {
		return nil, r.err
	}
	return &Predicate{Source: source, formula: f, commands: table}, nil
}

// Eval says whether p holds. What does not exist (a member that is down has no log) makes it false, never an
// error; an error means that the expression costs too much, or a panic of the program.
func (p *Predicate) Eval(w World) (holds bool, err error) {
	defer func() {
		if r := recover(); r != nil {
			holds, err = false, fmt.Errorf("%q: %v", p.Source, r)
		}
	}()
	s := scene{world: w, view: w.View()}
	t, err := p.formula.eval(&s)
	if err != nil {
		return false, fmt.Errorf("%q: %w", p.Source, err)
	}
	return t == Yes, nil
}
