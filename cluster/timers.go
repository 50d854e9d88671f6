package cluster

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// Campaign lets the election timers of members run out now.
func (c *Cluster) Campaign(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: ids}, e)
	for _, id := range ids {
		m := c.member(id)
		if len(ids) == 1 {
			m.Campaign(e)
			continue
		}
		// an event tells what one member does
		c.after(0, event.ScheduledEvent{Task: event.Task{Kind: event.DeferredCommand, Cause: e.ID}, Member: id, Incarnation: m.Incarnation()})
	}
}

// SetTimers leaves the election timers of members so many ticks.
func (c *Cluster) SetTimers(ids []raft.ID, ticks int, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetElectionTimer(ticks)
	}
}

// AlignTimers lets election timers run out in the same tick, the earliest of them: a split vote is likely. It is about those
// of some members, or of all if it is given none.
func (c *Cluster) AlignTimers(only []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: only}, e)
	ms, left := c.timers(only)
	for _, m := range ms {
		m.SetElectionTimer(left)
	}
}

// SpreadTimers lets election timers run out far apart: one candidate will be alone.
func (c *Cluster) SpreadTimers(only []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.TimersChanged, Members: only}, e)
	ms, left := c.timers(only)
	t := c.config.Timing
	gap := int((2*t.LinkMax+2*t.Fsync)/t.Tick) + 2
	for i, m := range ms {
		m.SetElectionTimer(left + i*gap)
	}
}

// SetClockRate lets the clocks of members run at a rate, in thousandths of the true one.
func (c *Cluster) SetClockRate(ids []raft.ID, rate int64, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.ClockChanged, Members: ids}, e)
	for _, id := range ids {
		c.member(id).SetClockRate(rate, e.ID)
	}
}

// SetWallClock lets machines show another time of day. Nothing else changes: etcd does not look at it.
func (c *Cluster) SetWallClock(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.ClockChanged, Members: ids, Jump: true}, e)
	e.Note.Code = event.WallClockSet
}

// timers returns the members that can time out, with their ticks left.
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
