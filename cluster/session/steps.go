package session

import (
	"sort"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

// idleStep is the length of a step, in virtual time, while no events of the current detail level occur.
const idleStep = clock.Second

// Forward and Back stop at the same positions, which depend only on the history and the detail level. They stop at
// every event of at least that level. Once a second has passed without such an event, they also stop at the first event
// of each second. Finally, they stop at the position where the user began stepping, so that the user can return there.

// steps records where the user began stepping with Forward and Back, and where the last step ended. Moving through
// history in any other way resets the record.
type steps struct {
	branch     *branch
	level      event.Level
	from, here instant
}

// instant is a position and the virtual time there, which can be later than the time of its event.
type instant struct {
	pos uint64
	at  clock.Time
}

func (s *Session) currentInstant() instant { return instant{s.pos, s.at} }

// beginSteps starts a new sequence of steps unless the last step ended at the current position.
func (s *Session) beginSteps() {
	if here := s.currentInstant(); s.steps != (steps{s.cur, s.detail, s.steps.from, here}) {
		s.steps = steps{s.cur, s.detail, here, here}
	}
}

// Forward takes n steps forward, recording new events as needed. A step ends at the next event of at least level
// Detail, or at the next full second if the cluster is idle. It stops early if no events remain.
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
		s.steps.here = s.currentInstant()
		if e == nil {
			break
		}
	}
	return nil
}

// forward takes one step and returns the event at which it stopped, or nil if no events remain.
func (s *Session) forward() (*event.Event, error) {
	before, last := s.timeOf(s.pos), s.timeOf(s.cur.last(s.pos, atLeast(s.detail)))
	for {
		e, err := s.advance(never)
		if err != nil || e == nil || e.Level >= s.detail || e.ID == s.steps.from.pos || isIdleStop(last, before, e.At) {
			return e, err
		}
		before = e.At
	}
}

// isIdleStop reports whether a step stops at an event below the detail level because the cluster has been idle. The
// parameter at is the time of that event, before is the time of the event preceding it, and last is the time of the
// latest event of at least the detail level.
func isIdleStop(last, before, at clock.Time) bool {
	return at/idleStep > before/idleStep && at-last > idleStep
}

// Back takes n steps back through the positions that Forward visits, stopping at the oldest position.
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
	s.steps.here = s.currentInstant()
	return nil
}

// stepBefore returns the last event before id at which a step stops, or the oldest position.
func (s *Session) stepBefore(id uint64) uint64 {
	last := s.cur.last(id-1, atLeast(s.detail))
	second := s.timeOf(id-1) / idleStep * idleStep
	first := last + 1
	rest := first + uint64(sort.Search(int(id-first), func(i int) bool { return s.timeOf(first+uint64(i)) >= second }))
	if rest < id && isIdleStop(s.timeOf(last), s.timeOf(rest-1), s.timeOf(rest)) {
		return rest
	}
	return last
}
