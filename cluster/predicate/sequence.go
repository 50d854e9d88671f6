package predicate

import (
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/errdefs"
)

// maxStages is the maximum number of predicates in a Sequence.
const maxStages = 8

// Sequence is a condition of the form "A then B then C": A holds, B holds after a later event, and so on. A single
// predicate is a sequence with one stage. It is immutable and safe for concurrent use.
type Sequence struct {
	Source string
	Stages []*Predicate
}

// CompileSequence is like Compile, but accepts several predicates separated by the word "then".
func CompileSequence(source string, table Commands) (*Sequence, *errdefs.CommandError) {
	seq, offset := &Sequence{Source: source}, 0
	for _, part := range splitStages(source) {
		column := 1 + utf8.RuneCountInString(source[:offset]) + len(part) - len(strings.TrimLeft(part, " \t"))
		offset += len(part) + len(then)
		switch part = strings.Trim(part, " \t"); {
		case part == "":
			return nil, errdefs.AtColumn(column, &errdefs.CommandError{
				Reason: errdefs.Missing, Hint: "PREDICATE then PREDICATE",
			})
		case len(seq.Stages) == maxStages:
			return nil, errdefs.AtColumn(column, &errdefs.CommandError{Reason: errdefs.TooComplex})
		}
		p, err := Compile(part, table)
		if err != nil {
			return nil, errdefs.AtColumn(column+max(err.Column, 1)-1, err)
		}
		seq.Stages = append(seq.Stages, p)
	}
	return seq, nil
}

const then = "then"

// splitStages splits source at every word "then" that is outside quotes and brackets.
func splitStages(source string) (parts []string) {
	blankAt := func(i int) bool { return i < 0 || i >= len(source) || source[i] == ' ' || source[i] == '\t' }
	start, depth, quote := 0, 0, byte(0)
	for i := 0; i < len(source); i++ {
		switch c := source[i]; {
		case quote != 0 && quote != '`' && c == '\\':
			i++
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '"' || c == '\'' || c == '`':
			quote = c
		case c == '(' || c == '[' || c == '{':
			depth++
		case c == ')' || c == ']' || c == '}':
			depth--
		case depth == 0 && strings.HasPrefix(source[i:], then) && blankAt(i-1) && blankAt(i+len(then)):
			parts, start = append(parts, source[start:i]), i+len(then)
		}
	}
	return append(parts, source[start:])
}

// Last returns the predicate of the last stage.
func (s *Sequence) Last() *Predicate { return s.Stages[len(s.Stages)-1] }

// Tracker follows the progress of a Sequence through one run. It can be copied.
type Tracker struct {
	sequence *Sequence
	stage    int
	since    uint64
}

// Track returns a Tracker whose first stage counts the events after the one with the given ID. Each later stage counts
// from the event at which the previous stage held; see Predicate.EvalSince.
func (s *Sequence) Track(since uint64) Tracker { return Tracker{sequence: s, since: since} }

// Stage returns the number of stages that have held.
func (t *Tracker) Stage() int { return t.stage }

// Done reports whether all stages have held.
func (t *Tracker) Done() bool { return t.stage == len(t.sequence.Stages) }

// Observe evaluates the next stage and advances past it if it holds. Call it once per event.
func (t *Tracker) Observe(env Env) error {
	if t.Done() {
		return nil
	}
	holds, err := t.sequence.Stages[t.stage].EvalSince(env, t.since)
	if holds {
		t.stage, t.since = t.stage+1, env.View().Event
	}
	return err
}
