package session

import (
	"errors"
	"fmt"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
)

// quietStory is how far StoryAhead looks for the next stop: heartbeats alone go on for ever.
const quietStory = 20 * clock.Second

// scout is a copy of the world that has run ahead of the record to find the next stop of the story. It is kept, so that
// nothing is looked at twice, until a command changes the future.
type scout struct {
	branch  *branch
	world   *cluster.Cluster
	checker *invariant.Checker // nil: invariants are not checked
	pos     uint64
	at      clock.Time
	stop    *event.Event // the newest stop that it has seen; it waits until the session has been there
	silent  bool         // nothing can happen after it
}

// StoryAhead is the next stop of NextStory and when it will happen, without going there; ok is false when there is none
// in the next 20 s of virtual time. To go there, Approach its ID: the recorded event will have the same content, but it
// is another pointer. Asking again costs nothing until the next command.
func (s *Session) StoryAhead() (event *event.Event, at clock.Time, ok bool, err error) {
	limit := s.at + quietStory
	for id := s.pos + 1; id <= s.End(); id++ {
		switch e := s.cur.event(id); {
		case e.At > limit:
			return nil, 0, false, nil
		case e.Milestone:
			return e, e.At, true, nil
		}
	}
	if err := s.sendScout(); err != nil {
		return nil, 0, false, fmt.Errorf("look ahead: %w", err)
	}
	if err := s.look(limit); errors.Is(err, errdefs.Aborted) { // the same line goes on
		return nil, 0, false, err
	} else if err != nil {
		return nil, 0, false, errors.Join(fmt.Errorf("look ahead: %w", err), s.recall())
	}
	if e := s.scout.stop; e != nil && e.ID > s.End() && e.At <= limit {
		return e, e.At, true, nil
	}
	return nil, 0, false, nil
}

// sendScout makes sure that a scout stands at the end of the record or behind it.
func (s *Session) sendScout() error {
	end := s.End()
	if s.scout != nil && s.scout.branch == s.cur && s.scout.pos >= end {
		return nil
	}
	if err := s.recall(); err != nil {
		return err
	}
	if err := s.prepareAt(end); err != nil {
		return err
	}
	from, pos := s.live, s.pos
	if c := s.cur.nearest(end, false); c != nil && c.pos > pos {
		from, pos = c.world, c.pos
	}
	world, err := clone(from)
	if err != nil {
		return err
	}
	s.scout = &scout{branch: s.cur, world: world, pos: end, at: s.timeOf(end)}
	if s.cur.checker != nil {
		s.scout.checker = s.cur.checker.Clone()
	}
	for ; pos < end && err == nil; pos++ {
		s.yield()
		err = again(world, s.cur.event(pos+1), &s.scratch)
	}
	if err != nil {
		return errors.Join(err, s.recall())
	}
	return nil
}

// look lets the scout go on to the first stop behind the record, at most until limit.
func (s *Session) look(limit clock.Time) error {
	x, end := s.scout, s.End()
	for (x.stop == nil || x.stop.ID <= end) && x.at <= limit && !x.silent {
		if err := s.spend(x.world); err != nil {
			return err
		}
		var e event.Event
		ok, err := step(x.world, &e)
		if err != nil {
			return err
		}
		if !ok {
			x.silent = true
			break
		}
		x.pos, x.at = e.ID, e.At
		broken, err := x.judge(&e)
		if err != nil {
			return err
		}
		if e.Milestone = e.Milestone || broken; e.Milestone {
			x.stop = &e
		}
	}
	return nil
}

// judge says whether an event breaks a promise.
func (x *scout) judge(e *event.Event) (bool, error) {
	if x.checker == nil {
		return false, nil
	}
	found, err := check(x.checker, e, x.world)
	return len(found) > 0, err
}

// recall ends the scout, whose future may not happen any more.
func (s *Session) recall() error {
	if s.scout == nil {
		return nil
	}
	world := s.scout.world
	s.scout = nil
	return world.Close()
}

// NextStory goes to the next stop of the story (event.Event.Stop); PreviousStory to the one before. When nothing
// worth telling would happen within 20 s of virtual time it stays where it is and says so.
func (s *Session) NextStory() error {
	e, _, ok, err := s.StoryAhead()
	switch {
	case err != nil:
		return err
	case ok:
		_, err = s.Approach(e.ID, e.At, 0)
		return err
	case s.pos == s.End() && s.scout.silent:
		return &errdefs.CommandError{Reason: errdefs.NoEvents}
	}
	return &errdefs.CommandError{Reason: errdefs.NoActivity}
}

// PreviousStory goes to the stop before the present moment, or to the oldest moment.
func (s *Session) PreviousStory() error {
	if s.pos == s.Oldest() {
		return s.atOldest()
	}
	return s.Seek(s.cur.last(max(s.pos, 1)-1, stops))
}
