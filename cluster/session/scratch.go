package session

import (
	"errors"
	"fmt"

	"etcdscope/cluster"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
)

// scratchCheckpointBytes is the checkpoint memory of a scratch session, which only moves forward.
const scratchCheckpointBytes = 4 << 20

// Scratch returns a throwaway copy of s for trying out another future. The copy is at the latest position, at or before
// event id, that needs no replay, and has no events after it. It checks invariants only if checked is true, and calls
// none of the hooks in Options. The caller must close it. Scratch fails if that part of the history has been trimmed.
func (s *Session) Scratch(id uint64, checked bool) (*Session, error) {
	from, at := &checkpoint{pos: s.pos, sim: s.live}, s.at
	if id < s.pos || checked {
		if from = s.cur.nearest(id, checked); from == nil {
			return nil, s.trimmedError("")
		}
		at = s.timeOf(from.pos)
	}
	live, err := clone(from.sim)
	if err != nil {
		return nil, fmt.Errorf("clone: %w", err)
	}
	c := &Session{
		config: s.config, options: Options{NoCheck: !checked, Window: s.options.Window}, dir: s.dir.acquire(),
		live: live, pos: from.pos, at: at, window: s.window, historyBytes: s.historyBytes, memory: s.memory,
	}
	c.cache.budget, c.cache.step = scratchCheckpointBytes, s.cache.step
	c.checkedState = func() invariant.State { return c.live }
	c.BeginLessonStep()
	c.cur = c.adopt(s.cur.owner(c.pos), c.pos)
	c.cur.hash, c.cur.checker = live.EventHash(), nil
	if err := c.copyCheckpoint(from); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// Reseed gives a session made by Scratch different random timing from now on; see [cluster.Cluster.Reseed]. It takes
// one event. No command line expresses it, so the session can no longer be saved or shared.
func (s *Session) Reseed(salt uint64) error { return s.Do(control.Command{Action: reseed(salt)}) }

// reseed is the action of Session.Reseed. As a command it is repeated whenever the session replays from a checkpoint.
type reseed uint64

func (reseed) Args() []string                          { return nil }
func (reseed) Check(*cluster.Cluster) error            { return nil }
func (r reseed) Do(c *cluster.Cluster, _ *event.Event) { c.Reseed(uint64(r)) }

// SilenceChaos makes a session that Scratch has just returned stop generating chaos, even if chaos is only removing its
// last faults. It takes no event, because event IDs decide what a power loss keeps.
func (s *Session) SilenceChaos() {
	for _, sim := range []*cluster.Cluster{s.live, s.cur.nearest(s.pos, false).sim} {
		sim.SetGenerator(cluster.ChaosSlot, nil, &event.Event{})
	}
}
