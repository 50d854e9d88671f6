package cluster

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// Campaign makes the members' election timers expire now.
func (c *Cluster) Campaign(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: ids}, e)
	for _, id := range ids {
		m := c.member(id)
		if len(ids) == 1 {
			m.Campaign(e)
			continue
		}
		// An event belongs to a single member, so schedule a separate event for this member's campaign.
		c.after(0, event.ScheduledEvent{
			Task: event.Task{Kind: event.DeferredCommand, Cause: e.ID}, Member: id, Incarnation: m.Incarnation(),
		})
	}
}

// SetTimers sets the number of ticks left on the members' election timers.
func (c *Cluster) SetTimers(ids []raft.ID, ticks int, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetElectionTimer(ticks)
	}
}

// AlignTimers makes election timers expire on the same tick as the earliest one, so that a split vote is likely. It
// affects the given members, or all if only is empty.
func (c *Cluster) AlignTimers(only []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: only}, e)
	ms, left := c.timers(only)
	for _, m := range ms {
		m.SetElectionTimer(left)
	}
}

// SpreadTimers spaces election timers far enough apart for the first candidate to win unopposed. It affects the given
// members, or all if only is empty.
func (c *Cluster) SpreadTimers(only []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: only}, e)
	ms, left := c.timers(only)
	t := c.config.Timing
	gap := int((2*t.LinkMax+2*t.Fsync)/t.Tick) + 2
	for i, m := range ms {
		m.SetElectionTimer(left + i*gap)
	}
}

// SetClockRate sets the rate of the members' clocks, in thousandths of the nominal rate.
func (c *Cluster) SetClockRate(ids []raft.ID, rate int64, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.ClockChanged, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetClockRate(rate, e.ID)
	}
}

// SetWallClock records a change to the members' time of day. It has no other effect, because etcd's timers use the
// monotonic clock.
func (c *Cluster) SetWallClock(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.ClockChanged, Members: ids, Jump: true}, e)
	e.Note.Code = event.WallClockSet
}

// timers returns the running non-leaders in the list only (or in the cluster, if the list is empty). It also returns
// the fewest ticks left on any of their election timers, but at least 2.
func (c *Cluster) timers(only []raft.ID) (ms []*server.Server, least int) {
	least = c.config.Timing.ElectionMax
	for _, m := range c.members {
		if !m.Up() || len(only) > 0 && !slices.Contains(only, m.ID()) {
			continue
		}
		v := m.Raft()
		if v.Role == raft.Leader {
			continue
		}
		ms = append(ms, m)
		least = min(least, max(v.Timeout-v.Elapsed, 2))
	}
	return ms, least
}

// Reseed changes all future latencies, message losses, election timeouts and torn writes, as another seed would. The
// state of the cluster and its ID stay as they are.
func (c *Cluster) Reseed(salt uint64) {
	c.net.Reseed(c.config.Seed ^ salt)
	for _, m := range c.members {
		m.Reseed(salt)
	}
}
