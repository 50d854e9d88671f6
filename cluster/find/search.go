package find

import (
	"cmp"
	"errors"
	"slices"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
)

// DefaultRuns is the number of runs after which a search gives up, unless the query sets another.
const DefaultRuns = 10_000

// Search is a search in progress. It is independent of the session from which it started.
type Search struct {
	query    *command.Query
	start    position
	writer   *trial // a trial at the start that remembers all events, for writing the script
	explorer *explorer
	shrinker *shrinker // nil unless a successful run is being shrunk
	best     []step    // the simplest successful run so far
	found    bool      // whether best is valid
	runs     int       // runs until the first success
	retries  int       // runs since then, in search of a shorter one
	done     bool
	result   *Result
}

// Progress describes how far a search has got.
type Progress struct {
	Runs, MaxRuns int // random runs so far, and the limit
	Commands      int // commands in the shortest successful run so far, or -1 if there is none
}

// New prepares a search from the current position of s, or from its start if the query says so. It does not change s.
// It fails if the cluster is too small for a named question, or holds too much data to be copied for every run. The
// caller must close the search.
func New(s *session.Session, q *command.Query) (_ *Search, err error) {
	if q.FromStart {
		if s, err = s.NewSibling(s.Config()); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, s.Close()) }()
	}
	if s.Large() {
		return nil, &errdefs.CommandError{Reason: errdefs.TooLargeToSearch}
	}
	if q.Named != nil && len(s.View().Voters()) < q.Named.Members {
		return nil, &errdefs.CommandError{Reason: errdefs.TooFewMembers, Text: q.Text(), N: int64(q.Named.Members)}
	}
	var names []string
	for _, p := range q.Sequence.Stages {
		names = append(names, p.Events...)
	}
	slices.Sort(names)
	x := &Search{query: q, start: positionOf(s)}
	root, err := newTrial(s, q.Sequence, slices.Compact(names))
	if err != nil {
		return nil, err
	}
	if x.writer, err = newTrial(s, q.Sequence, predicate.EventNames()); err != nil {
		return nil, errors.Join(err, root.sim.Close())
	}
	x.explorer = newExplorer(root, q)
	return x, nil
}

// Run performs a whole search. If nothing is found, it fails with errdefs.NotFound. If report is not nil, Run calls it
// after every step, and ends with its error, if any.
func Run(s *session.Session, q *command.Query, report func(Progress) error) (_ *Result, err error) {
	x, err := New(s, q)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, x.Close()) }()
	for done := false; !done; {
		if done, err = x.Step(); err == nil && report != nil {
			err = report(x.Progress())
		}
		if err != nil {
			return nil, err
		}
	}
	return x.Result()
}

// Step simulates one run, which takes a few milliseconds, and reports whether the search has ended. An error ends it.
func (x *Search) Step() (done bool, err error) {
	switch {
	case x.done:
	case x.shrinker != nil:
		err = x.shrink()
	case !x.found:
		err = x.explore()
	case x.retries < maxRetries && countCommands(x.best) > shortEnough:
		err = x.retry()
	default:
		x.result, err = x.write()
		x.done = true
	}
	x.done = x.done || err != nil
	return x.done, err
}

func (x *Search) explore() error {
	x.runs++
	steps, found, err := x.explorer.run(x.runs)
	if !found {
		x.done = x.runs >= x.Progress().MaxRuns
		return err
	}
	x.best, x.found, x.shrinker = steps, true, newShrinker(x.explorer.root, steps)
	return errors.Join(err, x.explorer.archive.close())
}

func (x *Search) shrink() error {
	err := x.shrinker.step()
	if complexity(x.shrinker.best) <= complexity(x.best) {
		x.best = x.shrinker.best
	}
	if x.shrinker.done() {
		x.shrinker = nil
	}
	return err
}

// Deleting a step shifts the timing of all later ones, so shrinking often gets stuck. If the result has more than
// shortEnough commands, the search therefore tries up to maxRetries short runs as well.
const (
	shortEnough = 2
	maxRetries  = 60
)

func (x *Search) retry() error {
	x.retries++
	commands := countCommands(x.best)
	steps, found, err := x.explorer.shortRun(min(commands, 4))
	if found && countCommands(steps) <= commands+1 {
		x.shrinker, x.retries = newShrinker(x.explorer.root, steps), x.retries+maxRetries/4
	}
	return err
}

// Continues reports whether a result of this search could be played in s at its current position.
func (x *Search) Continues(s *session.Session) bool {
	return x.query.FromStart || positionOf(s) == x.start
}

// Progress returns how far the search has got.
func (x *Search) Progress() Progress {
	p := Progress{Runs: x.runs, MaxRuns: cmp.Or(x.query.Runs, DefaultRuns), Commands: -1}
	if x.found {
		p.Commands = countCommands(x.explorer.prelude) + countCommands(x.best)
	}
	return p
}

// Result returns the run that the search has found. If it has not ended or has found none, Result fails with
// errdefs.NotFound.
func (x *Search) Result() (*Result, error) {
	if x.result == nil {
		return nil, &errdefs.CommandError{Reason: errdefs.NotFound, Text: x.query.Text(), N: int64(x.runs)}
	}
	return x.result, nil
}

// Close releases the simulated clusters. It must be called once.
func (x *Search) Close() error { return errors.Join(x.explorer.close(), x.writer.sim.Close()) }

// write replays the best run once more and turns them into a Result.
func (x *Search) write() (_ *Result, err error) {
	t, err := x.writer.clone()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.sim.Close()) }()
	t.script, t.thorough = newScript(t.sim, x.query.Sequence.Last()), true
	for _, s := range x.explorer.prelude {
		t.do(s)
	}
	t.actor = x.explorer.root.actor
	if t.replay(x.best); !t.found() {
		return nil, cmp.Or(t.err, errDiverged)
	}
	r := &Result{Query: x.query, Runs: x.runs, start: x.start, hash: t.sim.EventHash()}
	r.Lines, r.Commands = t.script.finish(), t.script.commands
	if e := t.sim.LatestEvent(); e != nil {
		if r.Member = e.Member; e.Kind == event.UserCommand {
			r.Member = e.Note.Member
		}
	}
	return r, nil
}

// errDiverged indicates a bug, because the simulation is deterministic.
var errDiverged = errors.New("find: the replay differs from the run that was found")
