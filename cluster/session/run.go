package session

import (
	"errors"
	"math"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
)

// errBudgetExceeded aborts a command that has used up its event budget.
var errBudgetExceeded = &errdefs.CommandError{Reason: errdefs.Aborted}

// SetEventBudget limits the number of events that one command line can process, to keep the UI responsive. A command
// that reaches the limit returns reply.Interrupted. The default, 0, means no limit.
func (s *Session) SetEventBudget(events int) { s.eventBudget = events }

// skipsPerEvent is the number of skipped events that count as one executed event against the event budget.
const skipsPerEvent = 10

// workBudget tracks how much work one command may do and has done.
type workBudget struct {
	left int    // remaining budget in events; 0 means no limit
	done int64  // events executed, including lookahead
	seen uint64 // Cluster.SkippedEvents at the last charge
	last int    // cost of the latest event

	horizon clock.Time // latest virtual time allowed; 0 means no limit
}

// spend charges the budget for the next event and for the events skipped since the last call.
func (s *Session) spend(sim *cluster.Cluster) error {
	if s.options.CheckCancel != nil {
		if err := s.options.CheckCancel(); err != nil {
			return s.relieve(err)
		}
	}
	f, skipped := &s.effort, sim.SkippedEvents()
	f.last = 1 + int(skipped-min(skipped, f.seen))/skipsPerEvent
	f.seen = skipped
	if f.left > 0 {
		if f.left <= f.last {
			return errBudgetExceeded
		}
		f.left -= f.last
	}
	f.done++
	return nil
}

// yield calls the Options.CheckCancel callback and ignores its result. This gives the callback a chance to run during
// long work that cannot be canceled.
func (s *Session) yield() {
	if s.options.CheckCancel != nil {
		_ = s.options.CheckCancel()
	}
}

// withBudget calls the given function with a fresh event budget. It returns the number of events processed and whether
// the function was interrupted.
func (s *Session) withBudget(do func() error) (done int64, long bool, err error) {
	s.effort = workBudget{seen: s.live.SkippedEvents(), horizon: s.external.horizon}
	if s.eventBudget > 0 {
		s.effort.left = s.eventBudget + 1
	}
	err = do()
	done, s.effort = s.effort.done, workBudget{}
	if errors.Is(err, errdefs.Aborted) {
		return done, true, nil
	}
	return done, false, err
}

// defaultRun is the default time limit of RunUntil.
const defaultRun = 60 * clock.Second

// RunTo advances to virtual time t and reports whether it got there. It stops early after the work of maxEvents events,
// unless maxEvents is 0.
func (s *Session) RunTo(t clock.Time, maxEvents int) (bool, error) {
	return s.run(math.MaxUint64, t, maxEvents)
}

// progressInterval is the number of events between calls to Options.Progress.
const progressInterval = 20_000

// CatchUp advances to virtual time t, with no limit on the number of events. It reports its progress to
// Options.Progress, which can cancel the run.
func (s *Session) CatchUp(t clock.Time) error {
	from, total := s.at, uint64(max(0, t-s.at))+1
	report := s.options.Progress
	if report == nil {
		report = func(uint64, uint64) error { return nil }
	}
	// Report completion. A cancellation error is ignored because the run has already ended.
	defer func() { _ = report(total, total) }()
	for {
		if err := report(uint64(s.at-from), total); err != nil {
			return err
		}
		if reached, err := s.RunTo(t, progressInterval); reached || err != nil {
			return err
		}
	}
}

// RunToEvent is like RunTo, but never advances past event id. It reports whether id is the current position afterwards.
// The UI uses it to animate up to a known event, such as the result of PeekMilestone.
func (s *Session) RunToEvent(id uint64, t clock.Time, maxEvents int) (bool, error) {
	_, err := s.run(id, t, maxEvents)
	return s.pos == id, err
}

// run advances until it reaches the event with ID last or the virtual time t, whichever comes first.
func (s *Session) run(last uint64, t clock.Time, maxEvents int) (bool, error) {
	for n := 0; s.pos < last; n += s.effort.last {
		if maxEvents > 0 && n >= maxEvents && s.eventDue(t) {
			return false, nil
		}
		e, err := s.advanceBy(t)
		if e == nil || err != nil {
			return err == nil, err
		}
	}
	return true, nil
}

// RunUntil advances event by event until p holds or limit has elapsed in virtual time (60 s if limit is 0). It reports
// whether p holds, and does not move if p already holds.
func (s *Session) RunUntil(p *predicate.Predicate, limit clock.Time) (bool, error) {
	if limit <= 0 {
		limit = defaultRun
	}
	sim, end := s.PredicateState(), s.at+limit
	for {
		holds, err := p.Eval(sim)
		if holds || err != nil {
			return holds, err
		}
		if e, err := s.advanceBy(end); err != nil || e == nil {
			return false, err
		}
	}
}

// advanceBy advances to the next event, or to time t if no event occurs by then.
func (s *Session) advanceBy(t clock.Time) (e *event.Event, err error) {
	if s.eventDue(t) || s.breakpoints.hit != nil { // after a hit, time must not pass either
		e, err = s.advance(t)
	} else {
		err = s.beyondHorizon(t)
	}
	if e == nil && err == nil {
		s.at = max(s.at, t)
	}
	return e, err
}
