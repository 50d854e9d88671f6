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

// lookaheadLimit is how far PeekMilestone searches. An idle cluster would otherwise send heartbeats forever.
const quietStory = 20 * clock.Second

// lookahead is a copy of the cluster that runs past the recorded history to find the next milestone. It is reused until
// a command changes the future.
type scout struct {
	branch  *branch
	world   *cluster.Cluster
	checker *invariant.Checker // nil if invariants are not checked
	pos     uint64
	at      clock.Time
	stop    *event.Event // latest milestone found
	silent  bool         // whether no events remain
}

// PeekMilestone returns the next milestone event and its time without changing the position. ok is false if there is
// none within 20 s of virtual time. To go there, pass its ID to RunToEvent; the recorded event will be equal but can
// have a different address. The result is cached until the next command.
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
	if err := s.look(limit); errors.Is(err, errdefs.Aborted) { // keep the lookahead so that a retry resumes
		return nil, 0, false, err
	} else if err != nil {
		return nil, 0, false, errors.Join(fmt.Errorf("look ahead: %w", err), s.recall())
	}
	if e := s.scout.stop; e != nil && e.ID > s.End() && e.At <= limit {
		return e, e.At, true, nil
	}
	return nil, 0, false, nil
}

// startLookahead ensures that a lookahead exists at or after the end of the recorded history.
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

// runLookahead advances the lookahead to the first unrecorded milestone, or until virtual time limit.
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

// violates reports whether e violates an invariant.
func (x *scout) judge(e *event.Event) (bool, error) {
	if x.checker == nil {
		return false, nil
	}
	found, err := check(x.checker, e, x.world)
	return len(found) > 0, err
}

// closeLookahead discards the lookahead, if any.
func (s *Session) recall() error {
	if s.scout == nil {
		return nil
	}
	world := s.scout.world
	s.scout = nil
	return world.Close()
}

// NextMilestone advances to the next event that has Milestone set. If there is none within 20 s of virtual time, it
// returns an error and does not move.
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

// PreviousMilestone seeks to the previous milestone event, or to the oldest position if there is none.
func (s *Session) PreviousStory() error {
	if s.pos == s.Oldest() {
		return s.atOldest()
	}
	return s.Seek(s.cur.last(max(s.pos, 1)-1, stops))
}
