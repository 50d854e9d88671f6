package predicate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// MaxSourceLen is the maximum length of a predicate's source in bytes.
const MaxSourceLen = 4096

// Predicate is a compiled boolean expression, created by Compile. It is immutable and safe for concurrent use.
type Predicate struct {
	Source   string
	Events   []string // names of the events that it reads from the history; may have duplicates
	formula  formula
	commands Commands
}

// Env is the environment in which a predicate is evaluated: the current state and the history of a run.
type Env interface {
	View() *state.View
	// Count returns the number of occurrences of the event name so far; see event.Event.Names.
	Count(name string) int
	// EventsNamed returns the events so far that have the given name, oldest first.
	EventsNamed(name string) []*event.Event
	// Commands returns how often the user has issued the command since the current lesson step began.
	Commands(name string) int
	// Answer returns the user's answer to quiz question id (the latest if id is ""), or "" if there is none.
	Answer(id string) string
	// Violations returns the names of the invariants that were violated after the event with the given ID.
	Violations(since uint64) []string
	// LatestEvent returns the last event that was executed, or nil at the start.
	LatestEvent() *event.Event
}

// Commands maps command names and aliases to canonical command names.
type Commands map[string]string

func (c Commands) names() []string { return slices.Sorted(maps.Keys(c)) }

// Compile parses, type-checks and compiles source. table lists the commands that the predicate may refer to.
func Compile(source string, table Commands) (*Predicate, *errdefs.CommandError) {
	if len(source) > MaxSourceLen {
		return nil, errdefs.AtColumn(1, errdefs.TooLongError(source, MaxSourceLen))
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
	events := append(r.eventNames, event.UserCommand.String()) // for asked
	if strings.Contains(source, "truncated") {
		events = append(events, raft.TraceDurable.String(), raft.TraceTruncated.String())
	}
	return &Predicate{Source: source, Events: events, formula: f, commands: table}, nil
}

// Eval reports whether p holds. A reference to something that does not exist, such as the log of a stopped member, is
// not an error; see Truth. Eval fails only if the expression is too expensive or evaluation panics.
func (p *Predicate) Eval(w Env) (holds bool, err error) { return p.EvalSince(w, 0) }

// EvalSince is like Eval, but count, ok, violated and timed_out_commit ignore what happened up to and including the
// event with the given ID.
func (p *Predicate) EvalSince(w Env, since uint64) (holds bool, err error) {
	defer func() {
		if r := recover(); r != nil {
			holds, err = false, fmt.Errorf("%q: %v", p.Source, r)
		}
	}()
	s := evalContext{env: w, view: w.View(), since: since}
	t, err := p.formula.eval(&s)
	if err != nil {
		return false, fmt.Errorf("%q: %w", p.Source, err)
	}
	return t == True, nil
}
