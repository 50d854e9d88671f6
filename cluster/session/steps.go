package session

import (
	"sort"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

// quietStep is how much virtual time a step goes where nothing of the present detail happens.
const quietStep = clock.Second

// Steps forward and back visit the same moments. Which ones is a matter of history and detail alone, and not of where
// the session comes from: every event that matters enough, and where none has for a second, the first event of each
// full second. To these comes the moment at which the first step began, so that steps lead back to it.

// steps remembers where stepping began and where the last step ended: a session that is elsewhere begins to step anew.
type steps struct {
	branch     *branch
	level      event.Level
	from, here instant
}

// instant is a place in history and the time shown there, which may be later than that of its event.
type instant struct {
	pos uint64
	at  clock.Time
}

func (s *Session) present() instant { return instant{s.pos, s.at} }

// beginSteps notes where steps begin, unless the present is where the last one ended.
func (s *Session) beginSteps() {
	if here := s.present(); s.steps != (steps{s.cur, s.detail, s.steps.from, here}) {
		s.steps = steps{s.cur, s.detail, here, here}
	}
}

// Forward goes n steps forward, recording new events at the end: each to the next event of at least the present detail,
// or to the next full second where nothing of that detail happens. It ends early when nothing can happen any more.
func (s *Session) Forward(n int) error {
	s.beginSteps()
	for range n {
		e, err := s.forward()
		if err != nil {
			return err
		}
		if s.pos == s.steps.from.pos {
			s.at = s.steps.from.at
		}
		s.steps.here = s.present()
		if e == nil {
			break
		}
	}
	return nil
}

// forward goes on to the next moment of steps. It is nil when nothing can happen any more.
func (s *Session) forward() (*event.Event, error) {
	before, last := s.timeOf(s.pos), s.timeOf(s.cur.last(s.pos, atLeast(s.detail)))
	for {
		e, err := s.advance(never)
		if err != nil || e == nil || e.Level >= s.detail || e.ID == s.steps.from.pos || rests(last, before, e.At) {
			return e, err
		}
		before = e.At
	}
}

// rests says whether steps rest at an event that matters little: last is when one mattered, before is the event before.
func rests(last, before, at clock.Time) bool {
	return at/quietStep > before/quietStep && at-last > quietStep
}

// Back goes n steps back, to the moments that Forward would visit; the oldest moment is as far as it goes.
func (s *Session) Back(n int) error {
	oldest := s.Oldest()
	if s.pos == oldest {
		return s.atOldest()
	}
	s.beginSteps()
	id, from := s.pos, s.steps.from
	for ; n > 0 && id > oldest; n-- {
		before := s.stepBefore(id)
		if from.pos < id {
			before = max(before, from.pos)
		}
		id = before
	}
	if err := s.Seek(id); err != nil {
		return err
	}
	if id == from.pos {
		s.at = from.at
	}
	s.steps.here = s.present()
	return nil
}

// stepBefore is the last event before id at which steps of the present detail end, or the oldest moment.
func (s *Session) stepBefore(id uint64) uint64 {
	last := s.cur.last(id-1, atLeast(s.detail))
	second := s.timeOf(id-1) / quietStep * quietStep
	first := last + 1
	rest := first + uint64(sort.Search(int(id-first), func(i int) bool { return s.timeOf(first+uint64(i)) >= second }))
	if rest < id && rests(s.timeOf(last), s.timeOf(rest-1), s.timeOf(rest)) {
		return rest
	}
	return last
}
