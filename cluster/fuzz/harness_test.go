package fuzz

import (
	"errors"
	"slices"

	"etcdscope/cluster/session"
)

// Played is the result of Run.Play.
type Played struct {
	Run    // the accepted lines, which reproduce the run
	Events uint64
	Hash   uint64 // event hash
	State  uint64 // final state hash
}

// Play executes a run without checking invariants, skipping rejected lines. It returns an error if the simulator
// panics.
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

// panicked reports whether the simulator has panicked.
func (t *harness) panicked() bool {
	return slices.ContainsFunc(t.Violations(), func(v session.Violation) bool { return v.Name == "panic" })
}
