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
const lookaheadLimit = 20 * clock.Second

// lookahead is a copy of the cluster that runs past the recorded history to find the next milestone event. It is reused
// until a command is issued, which invalidates what it has found.
type lookahead struct {
	branch    *branch
	sim       *cluster.Cluster
	checker   *invariant.Checker // nil if invariants are not checked
	pos       uint64
	at        clock.Time
	milestone *event.Event // latest milestone found
	exhausted bool         // whether no events remain
}

// PeekMilestone returns the next milestone event and its time without changing the position. ok is false if there is
// none within 20 s of virtual time. To go there, pass its ID to RunToEvent; the recorded event will be equal but can
// have a different address. The result is cached until the next command.
func (s *Session) PeekMilestone() (event *event.Event, at clock.Time, ok bool, err error) {
	limit := s.at + lookaheadLimit
	for id := s.pos + 1; id <= s.End(); id++ {
		switch e := s.cur.event(id); {
		case e.At > limit:
			return nil, 0, false, nil
		case e.Milestone:
			return e, e.At, true, nil
		}
	}
	if err := s.startLookahead(); err != nil {
		return nil, 0, false, fmt.Errorf("look ahead: %w", err)
	}
	if err := s.runLookahead(limit); errors.Is(err, errdefs.Aborted) { // keep the lookahead so that a retry resumes
		return nil, 0, false, err
	} else if err != nil {
		return nil, 0, false, errors.Join(fmt.Errorf("look ahead: %w", err), s.closeLookahead())
	}
	if e := s.lookahead.milestone; e != nil && e.ID > s.End() && e.At <= limit {
		return e, e.At, true, nil
	}
	return nil, 0, false, nil
}

// startLookahead ensures that a lookahead exists at or after the end of the recorded history.
func (s *Session) startLookahead() error {
	end := s.End()
	if s.lookahead != nil && s.lookahead.branch == s.cur && s.lookahead.pos >= end {
		return nil
	}
	if err := s.closeLookahead(); err != nil {
		return err
	}
	if err := s.prepareAt(end); err != nil {
		return err
	}
	from, pos := s.live, s.pos
	if c := s.cur.nearest(end, false); c != nil && c.pos > pos {
		from, pos = c.sim, c.pos
	}
	sim, err := clone(from)
	if err != nil {
		return err
	}
	s.lookahead = &lookahead{branch: s.cur, sim: sim, pos: end, at: s.timeOf(end)}
	if s.cur.checker != nil {
		s.lookahead.checker = s.cur.checker.Clone()
	}
	for ; pos < end && err == nil; pos++ {
		s.yield()
		err = replayEvent(sim, s.cur.event(pos+1), &s.scratch)
	}
	if err != nil {
		return errors.Join(err, s.closeLookahead())
	}
	return nil
}

// runLookahead advances the lookahead to the first unrecorded milestone, or until virtual time limit.
func (s *Session) runLookahead(limit clock.Time) error {
	x, end := s.lookahead, s.End()
	for (x.milestone == nil || x.milestone.ID <= end) && x.at <= limit && !x.exhausted {
		if err := s.spend(x.sim); err != nil {
			return err
		}
		var e event.Event
		ok, err := step(x.sim, &e)
		if err != nil {
			return err
		}
		if !ok {
			x.exhausted = true
			break
		}
		x.pos, x.at = e.ID, e.At
		broken, err := x.violates(&e)
		if err != nil {
			return err
		}
		if e.Milestone = e.Milestone || broken; e.Milestone {
			x.milestone = &e
		}
	}
	return nil
}

// violates reports whether e violates an invariant.
func (x *lookahead) violates(e *event.Event) (bool, error) {
	if x.checker == nil {
		return false, nil
	}
	found, err := check(x.checker, e, x.sim)
	return len(found) > 0, err
}

// closeLookahead discards the lookahead, if any.
func (s *Session) closeLookahead() error {
	if s.lookahead == nil {
		return nil
	}
	sim := s.lookahead.sim
	s.lookahead = nil
	return sim.Close()
}

// NextMilestone advances to the next event that has Milestone set. If there is none within 20 s of virtual time, it
// returns an error and does not move.
func (s *Session) NextMilestone() error {
	e, _, ok, err := s.PeekMilestone()
	switch {
	case err != nil:
		return err
	case ok:
		_, err = s.RunToEvent(e.ID, e.At, 0)
		return err
	case s.pos == s.End() && s.lookahead.exhausted:
		return &errdefs.CommandError{Reason: errdefs.NoEvents}
	}
	return &errdefs.CommandError{Reason: errdefs.NoActivity}
}

// PreviousMilestone seeks to the previous milestone event, or to the oldest position if there is none.
func (s *Session) PreviousMilestone() error {
	if s.pos == s.Oldest() {
		return s.atOldest()
	}
	return s.Seek(s.cur.last(max(s.pos, 1)-1, milestones))
}
