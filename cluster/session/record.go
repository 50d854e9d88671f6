package session

import (
	"cmp"
	"errors"
	"fmt"
	"math"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
)

// maxViolations limits the violations stored per branch. With a rule disabled, every event can violate an invariant.
const maxViolations = 1000

// never is later than any virtual time.
const never clock.Time = math.MaxInt64

// record executes and records the next event at the end of the branch. It returns nil if no event occurs by until.
func (s *Session) record(until clock.Time) (*event.Event, error) {
	if s.cur.broken != nil || s.cur.next > until || s.cur.next == never {
		return nil, s.cur.broken
	}
	if err := cmp.Or(s.prepare(), s.checkFootprint()); err != nil {
		return nil, err
	}
	e := s.cur.events.next()
	ok, err := step(s.live, e)
	if err != nil {
		return nil, s.stopped(err, "executing the next event")
	}
	switch {
	case !ok:
		return nil, s.notBefore(never)
	case e.At > until:
		return nil, s.notBefore(e.At)
	}
	s.cur.next = 0
	return e, s.commitEvent(e)
}

// notBefore records the time of the next event after Cluster.Step has found only obsolete events before it. Events
// become obsolete when, for example, a clock is stopped or a client switches members. Discarding them changed the live
// cluster, so notBefore also rebuilds the cluster.
func (s *Session) notBefore(at clock.Time) error {
	s.cur.next = at
	s.dropLive()
	return s.moveTo(s.pos)
}

// stopped handles an error that the cluster returned while a new event or command was being recorded.
func (s *Session) stopped(err error, what string) error {
	var c *Crash
	if !errors.As(err, &c) {
		return err
	}
	err = s.panicked(c, s.pos+1, what)
	s.cur.broken = err
	return err
}

// prepare returns an error if no further event can be recorded, and makes sure that the invariant checker's state is
// available.
func (s *Session) prepare() error {
	if s.options.Window < 0 && s.pos >= maxEvents {
		return &errdefs.CommandError{Reason: errdefs.BranchFull, N: maxEvents}
	}
	return s.prepareAt(s.pos)
}

// prepareAt makes sure that the invariant checker's state is available for event id, which must be the last event of
// the branch.
func (s *Session) prepareAt(id uint64) error {
	if s.options.NoCheck || s.cur.checker != nil || s.cur.unchecked {
		return nil
	}
	checker, err := s.checkerAt(id)
	s.cur.checker = checker
	return err
}

// commitEvent adds e to the history. e must be the slot that history.next returned.
func (s *Session) commitEvent(e *event.Event) error {
	b := s.cur
	b.events.commit()
	s.pos, s.at, b.hash = e.ID, max(s.at, e.At), s.EventHash()
	var over error
	if e.IsInput() {
		b.commands = append(b.commands, e.ID)
		over = s.closeLookahead()
	}
	b.noteMarks(e)
	s.notifyExternal(e)
	err := errors.Join(over, s.checkEvent(e), s.finishBackup(e), s.charge(e))
	if s.checkpointDue() || s.cache.isWindowStart(s.pos) {
		err = errors.Join(err, s.checkpoint(false))
	}
	s.trimByCount()
	return err
}

// Each of these amounts makes a checkpoint take about as long as checkpointEvery events.
const (
	bytesPerInterval = 16 << 20 // of the cluster's footprint
	opsPerInterval   = 200
)

// checkpointDue reports whether to take a checkpoint of the new position. A checkpoint reads all bbolt files and copies
// all operations, so a large or busy cluster takes fewer.
func (s *Session) checkpointDue() bool {
	if s.pos%checkpointEvery != 0 {
		return false
	}
	intervals := 1 + s.footprint()/bytesPerInterval + int64(len(s.live.Clients().Ops))/opsPerInterval
	return s.pos/checkpointEvery%uint64(intervals) == 0
}

// checkEvent checks the invariants after a new event.
func (s *Session) checkEvent(e *event.Event) error {
	if s.cur.checker == nil {
		return nil
	}
	found, err := check(s.cur.checker, e, s.checkedState())
	e.Milestone = e.Milestone || len(found) > 0
	for _, v := range found {
		s.addViolation(v)
	}
	var c *Crash
	if !errors.As(err, &c) {
		return err
	}
	s.cur.checker, s.cur.unchecked = nil, true
	return s.panicked(c, e.ID, "checking invariants")
}

// check calls Checker.Check and recovers from a panic.
func check(c *invariant.Checker, e *event.Event, w invariant.State) (found []invariant.Violation, err error) {
	defer recoverCrash(&err)
	return c.Check(e, w), nil
}

// checkerAt rebuilds the invariant checker's state after event id, by replaying from the nearest checkpoint that
// includes such a state. Violations found during the replay were already reported and are ignored.
func (s *Session) checkerAt(id uint64) (*invariant.Checker, error) {
	c := s.cur.nearest(id, true)
	if c == nil { // the checker panicked before the oldest position
		s.cur.unchecked = true
		return nil, nil
	}
	checker := c.checker.Clone()
	if c.pos == id {
		return checker, nil
	}
	sim, err := clone(c.sim)
	if err != nil {
		return nil, err
	}
	for at := c.pos; at < id && err == nil; at++ {
		s.yield()
		var e event.Event
		if err = replayEvent(sim, s.cur.event(at+1), &e); err == nil {
			_, err = check(checker, &e, sim)
		}
	}
	return checker, errors.Join(err, sim.Close())
}

// checkpoint saves a copy of the live cluster for later seeks.
func (s *Session) checkpoint(transient bool) error {
	if _, found := s.cur.owner(s.pos).find(s.pos); found {
		return nil
	}
	sim, err := clone(s.live)
	if err != nil {
		return fmt.Errorf("checkpoint at event %d: %w", s.pos, err)
	}
	c := &checkpoint{pos: s.pos, sim: sim, transient: transient, charged: s.cur.charged}
	if b := s.cur; b.checker != nil && s.pos == b.end() {
		c.checker = b.checker.Clone()
	}
	s.cache.keep(s.branches, s.cur, c, s.pos)
	return nil
}

// replayEvent re-executes a recorded event, want, in the cluster c and stores the resulting event in got. The
// simulation is deterministic, so a mismatch between the two is a bug and is returned as an error.
func replayEvent(c *cluster.Cluster, want, got *event.Event) error {
	ok, err := true, error(nil)
	if want.IsInput() {
		err = do(c, *want.Command(), got)
	} else {
		ok, err = step(c, got)
	}
	if err != nil {
		return fmt.Errorf("replay of event %d: %w", want.ID, err)
	}
	if !ok || got.ID != want.ID || got.At != want.At || got.Kind != want.Kind || got.Member != want.Member {
		return fmt.Errorf("replay of event %d diverged: %v %v of n%d instead of %v %v of n%d",
			want.ID, got.At, got.Kind, got.Member, want.At, want.Kind, want.Member)
	}
	return nil
}
