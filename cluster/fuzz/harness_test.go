package fuzz

import (
	"errors"
	"slices"

	"etcdscope/cluster/session"
)

// Played is what became of a run.
type Played struct {
	Run    // only the lines that were accepted, as they were carried out: played again they do the same
	Events uint64
	Hash   uint64 // of all events
	State  uint64 // hash of how everything stands at the end
}

// Play carries out a run and judges nothing. A line that makes no sense at its moment changes nothing and is left out.
// An error is one of the program: whatever a run asks for, it must be able to go on.
func (r *Run) Play() (p *Played, err error) {
	t, err := r.newHarness(session.Options{NoCheck: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.cleanup()) }()
	for _, line := range r.Lines {
		if _, err := t.runLine(line); t.panicked() {
			return nil, err
		}
	}
	return &Played{Run{r.Config, t.accepted}, t.Pos(), t.EventHash(), t.StateHash()}, nil
}

// panicked says whether the program has failed.
func (t *harness) panicked() bool {
	return slices.ContainsFunc(t.Violations(), func(v session.Violation) bool { return v.Name == "panic" })
}
