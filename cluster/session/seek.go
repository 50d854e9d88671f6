package session

import (
	"errors"
	"fmt"
	"sort"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
)

// A long replay takes extra checkpoints at these distances, in events, before its target. They speed up the backward
// steps that often follow a seek.
const (
	nearDistance = 24
	farDistance  = 256
)

// Seek moves to the position right after event id on the current branch.
func (s *Session) Seek(id uint64) error {
	if id < s.Oldest() {
		return s.trimmedError("")
	}
	if id > s.End() {
		return &errdefs.CommandError{Reason: errdefs.FutureEvent, N: int64(id), Limit: int64(s.End()), Text: s.cur.name}
	}
	if err := s.moveTo(id); err != nil {
		return err
	}
	s.at = s.timeOf(id)
	return nil
}

// moveTo replays to event id from the current position, or from the nearest checkpoint if that is faster. After an
// error, the session is left at the nearest position that could be reached.
func (s *Session) moveTo(id uint64) error {
	if s.live != nil && s.pos == id {
		return nil
	}
	c := s.cur.nearest(id, false)
	if s.live == nil || s.pos > id || c != nil && c.pos > s.pos+checkpointEvery/8 {
		if err := s.restoreCheckpoint(c); err != nil {
			return err
		}
	}
	return s.replayTo(id)
}

// WithReplay temporarily seeks to event id, calls the given function, and then returns to the current position. The
// seek uses a separate cluster, and the original live cluster is put back afterwards. Continuing with a clone instead
// would waste memory, because recorded messages would keep each clone's log alive.
func (s *Session) WithReplay(id uint64, look func() error) error {
	live, pos, at := s.live, s.pos, s.at
	s.live = nil
	if c := s.cur.nearest(id, false); c != nil && c.transient && c.pos == id { // left by the previous call
		s.cache.take(s.cur.owner(id), c)
		s.live, s.pos = c.sim, id
	}
	err := s.Seek(id)
	if err == nil {
		err = look()
	}
	s.park()
	s.live, s.pos, s.at = live, pos, at
	return err
}

// restoreCheckpoint makes a clone of c the live cluster. If c is nil, it starts from event 0.
func (s *Session) restoreCheckpoint(c *checkpoint) error {
	if c == nil {
		s.park()
		return s.start()
	}
	sim, err := clone(c.sim)
	if err != nil {
		return fmt.Errorf("back to event %d: %w", c.pos, err)
	}
	at := c.pos
	s.cache.touch(c)
	s.park() // may evict c
	s.live, s.pos = sim, at
	return nil
}

// start creates the cluster at event 0 and takes the first checkpoint.
func (s *Session) start() error {
	sim, err := cluster.New(s.config, s.dir.Path)
	if err != nil {
		return err
	}
	s.live, s.pos = sim, 0
	first, err := clone(sim)
	if err != nil {
		return fmt.Errorf("checkpoint at the start: %w", err)
	}
	c := &checkpoint{sim: first}
	if !s.options.NoCheck {
		c.checker = invariant.New(s.config.Nodes)
	}
	s.cache.keep(s.branches, s.cur, c, 0)
	return nil
}

// park turns the live cluster into a transient checkpoint, which speeds up stepping back and forth. A cluster
// whose files are far beyond the budget for checkpoints is closed instead.
func (s *Session) park() {
	if s.live == nil {
		return
	}
	c := &checkpoint{pos: s.pos, sim: s.live, transient: true}
	if s.live.Bytes() > s.cache.budget+largeCluster/4 || !s.cache.keep(s.branches, s.cur, c, s.pos) {
		s.dropLive()
	}
	s.live = nil
}

// dropLive closes the live cluster, which may have panicked. Session.Close removes any files left over.
func (s *Session) dropLive() {
	if s.live == nil {
		return
	}
	dead := s.live
	s.live = nil
	var err error
	defer recoverCrash(&err)
	_ = dead.Close()
}

// replayTo replays recorded events up to id.
func (s *Session) replayTo(id uint64) error {
	far, near := id-s.pos > 2*farDistance, id-s.pos > 2*nearDistance
	for s.pos < id {
		s.yield()
		if rest := id - s.pos; far && rest == farDistance || near && rest == nearDistance {
			if err := s.checkpoint(true); err != nil {
				return err
			}
		}
		if err := s.replay(); err != nil {
			return err
		}
	}
	return nil
}

// replay replays the next recorded event. On failure the cluster is unusable, so it resets the session to the oldest
// position, which needs no replay.
func (s *Session) replay() error {
	want := s.cur.event(s.pos + 1)
	err := replayEvent(s.live, want, &s.scratch)
	if err == nil {
		s.pos++
		return nil
	}
	s.dropLive()
	if back := s.restoreCheckpoint(s.cur.nearest(s.Oldest(), false)); back != nil {
		err = errors.Join(err, back)
	}
	s.at = s.timeOf(s.pos)
	return err
}

// advance replays or records the next event. It returns nil if no event occurs by until.
func (s *Session) advance(until clock.Time) (*event.Event, error) {
	if s.breakpoints.hit != nil {
		return nil, errBreakpoint
	}
	if err := s.spend(s.live); err != nil {
		return nil, err
	}
	if err := s.beyondHorizon(until); err != nil {
		return nil, err
	}
	e, err := s.replayOrRecord(until)
	s.checkBreakpoints(e)
	return e, err
}

func (s *Session) replayOrRecord(until clock.Time) (*event.Event, error) {
	if s.pos >= s.cur.end() {
		return s.record(until)
	}
	if err := s.replay(); err != nil {
		return nil, err
	}
	e := s.cur.event(s.pos)
	s.at = max(s.at, e.At)
	return e, nil
}

// eventDue reports whether an event may occur by until. The scheduled event can still turn out to be obsolete.
func (s *Session) eventDue(until clock.Time) bool {
	at, ok := s.NextEventTime()
	return ok && at <= until
}

// Tick returns the duration of a tick at the current position. The flag heartbeat-interval can change it.
func (s *Session) Tick() clock.Time { return s.live.PartialView().Config.Timing.Tick }

// AdvanceTicks advances to the nth tick boundary from now.
func (s *Session) AdvanceTicks(n int) error {
	tick := s.Tick()
	_, err := s.RunTo((s.at/tick+clock.Time(n))*tick, 0)
	return err
}

// RewindTicks seeks back by n ticks of virtual time.
func (s *Session) RewindTicks(n int) error {
	if s.pos == s.Oldest() && s.pos > 0 {
		return s.atOldest()
	}
	tick := s.Tick()
	return s.SeekTime(max(((s.at+tick-1)/tick-clock.Time(n))*tick, s.timeOf(s.Oldest())))
}

// SeekTime seeks to the last recorded event at or before t and sets the current time to t.
func (s *Session) SeekTime(t clock.Time) error {
	t = max(t, 0)
	after := sort.Search(int(s.End()), func(i int) bool { return s.timeOf(uint64(i)+1) > t })
	if err := s.Seek(uint64(after)); err != nil {
		return err
	}
	s.at = t
	return nil
}
