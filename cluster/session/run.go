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

// errEnough ends a line that takes more events than there is patience for, as Options.Stop may.
var errEnough = &errdefs.CommandError{Reason: errdefs.Aborted}

// SetPatience bounds the events that one line of the language may take, so that the user gets an answer: the line then
// stops and says so. 0, the default, sets no bound.
func (s *Session) SetPatience(events int) { s.patience = events }

// looksPerEvent is how many looks of the world that come to nothing take as long as an event.
const looksPerEvent = 10

// workBudget tracks how much work one command may do and has done.
type workBudget struct {
	left int    // events, or as much other work; 0: no limit
	went int64  // events that it has gone through or looked at
	seen uint64 // looks of the world before
	last int    // what the newest event cost

	horizon clock.Time // behind which it makes nothing happen; 0: none
}

// spend takes the next event from what the line may take, and what the one before has cost beside itself.
func (s *Session) spend(world *cluster.Cluster) error {
	if s.options.Stop != nil {
		if err := s.options.Stop(); err != nil {
			return err
		}
	}
	f, looks := &s.effort, world.SkippedEvents()
	f.last = 1 + int(looks-min(looks, f.seen))/looksPerEvent
	f.seen = looks
	if f.left > 0 {
		if f.left <= f.last {
			return errEnough
		}
		f.left -= f.last
	}
	f.went++
	return nil
}

// yield lets others have their turn on a way that is gone to its end, whatever they say.
func (s *Session) yield() {
	if s.options.Stop != nil {
		_ = s.options.Stop()
	}
}

// patiently carries out what one line asks for. Where that takes too long it ends early, and the same line goes on.
func (s *Session) patiently(do func() error) (went int64, long bool, err error) {
	s.effort = workBudget{seen: s.live.SkippedEvents(), horizon: s.outside.horizon}
	if s.patience > 0 {
		s.effort.left = s.patience + 1
	}
	err = do()
	went, s.effort = s.effort.went, workBudget{}
	if errors.Is(err, errdefs.Aborted) {
		return went, true, nil
	}
	return went, false, err
}

// defaultRun is how long RunUntil tries if the caller sets no limit.
const defaultRun = 60 * clock.Second

// RunTo advances until virtual time t, at most maxEvents or as much other work (0: no limit); it says whether t was
// reached. This is what a live display calls.
func (s *Session) RunTo(t clock.Time, maxEvents int) (bool, error) {
	return s.run(math.MaxUint64, t, maxEvents)
}

// aWhile is how many events pass without a report of progress.
const aWhile = 20_000

// CatchUp is RunTo for a way that may be long: Options.Progress hears how far it is, and may end it.
func (s *Session) CatchUp(t clock.Time) error {
	from, of := s.at, uint64(max(0, t-s.at))+1
	hear := s.options.Progress
	if hear == nil {
		hear = func(uint64, uint64) error { return nil }
	}
	defer func() { _ = hear(of, of) }() // nothing is left to end
	for {
		if err := hear(uint64(s.at-from), of); err != nil {
			return err
		}
		if reached, err := s.RunTo(t, aWhile); reached || err != nil {
			return err
		}
	}
}

// Approach is RunTo that ends right after event id at the latest; it says whether that is the present moment. This is
// how a display plays the way to a known event, such as that of StoryAhead, and ends exactly on it.
func (s *Session) Approach(id uint64, t clock.Time, maxEvents int) (bool, error) {
	_, err := s.run(id, t, maxEvents)
	return s.pos == id, err
}

// run goes on to event last or to time t, whichever comes first.
func (s *Session) run(last uint64, t clock.Time, maxEvents int) (bool, error) {
	for n := 0; s.pos < last; n += s.effort.last {
		if maxEvents > 0 && n >= maxEvents && s.comes(t) {
			return false, nil
		}
		e, err := s.advanceBy(t)
		if e == nil || err != nil {
			return err == nil, err
		}
	}
	return true, nil
}

// RunUntil advances event by event until p holds, at most limit of virtual time (0: 60 s). It stays where it
// is when p holds already, and says whether p holds in the end.
func (s *Session) RunUntil(p *predicate.Predicate, limit clock.Time) (bool, error) {
	if limit <= 0 {
		limit = defaultRun
	}
	world, end := s.World(), s.at+limit
	for {
		holds, err := p.Eval(world)
		if holds || err != nil {
			return holds, err
		}
		if e, err := s.advanceBy(end); err != nil || e == nil {
			return false, err
		}
	}
}

// advanceBy goes to the next event or, when nothing happens until then, to time t.
func (s *Session) advanceBy(t clock.Time) (e *event.Event, err error) {
	if s.comes(t) {
		e, err = s.advance(t)
	} else {
		err = s.beyondHorizon(t)
	}
	if e == nil && err == nil {
		s.at = max(s.at, t)
	}
	return e, err
}
