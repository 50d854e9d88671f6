package session

import (
	"cmp"
	"errors"

	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// A session stays within the shares of package budget. A command is charged before it is executed, and refused if the
// cluster has no room for it. What an event keeps alive is charged to the history, which gives up its oldest events.

// memory tracks the footprint of the live cluster, which is too expensive to compute for every event.
type memory struct {
	footprint int64  // Cluster.Footprint after the event measured
	measured  uint64 // position of that measurement
	since     int64  // bytes charged since then
	unpinned  int64  // bytes charged to the history since the last pinned checkpoint

	shortUntil clock.Time // until when the process counts as short of memory; see relieve
}

// The footprint is measured again after this many bytes or events.
const (
	measureBytes  = 4 << 20
	measureEvents = 4096
)

// footprint returns an estimate of the memory that the live cluster holds.
func (s *Session) footprint() int64 {
	m := &s.memory
	if m.since > measureBytes || distance(m.measured, s.pos) > measureEvents {
		s.measure()
	}
	return m.footprint + m.since
}

func (s *Session) measure() {
	m := &s.memory
	m.footprint, m.measured, m.since = s.live.Footprint(), s.pos, 0
}

// largeCluster is the footprint in bytes from which a cluster is too expensive to copy routinely.
const largeCluster = 96 << 20

// Large reports whether the cluster holds so much data that running a copy of it, as Clone and WithReplay do, takes
// noticeable time and memory. Callers that make such copies unasked should then do without.
func (s *Session) Large() bool { return s.footprint() > largeCluster }

func (s *Session) clusterBytes() int64 { return cmp.Or(s.options.ClusterBytes, budget.Cluster) }

// Split returns the options for each of n sessions that together must stay within the memory that o allows for one.
func (o Options) Split(n int) Options {
	o.ClusterBytes = cmp.Or(o.ClusterBytes, budget.Cluster) / int64(n)
	o.HistoryBytes = cmp.Or(o.HistoryBytes, budget.History) / int64(n)
	o.CheckpointBytes = cmp.Or(o.CheckpointBytes, budget.Checkpoints) / int64(n)
	return o
}

// fits reports whether the cluster stays within limit if it grows by cost bytes.
func (s *Session) fits(cost, limit int64) bool {
	if s.footprint()+cost <= limit {
		return true
	}
	if m := &s.memory; m.since > 0 || m.measured != s.pos {
		s.measure()
	}
	return s.footprint()+cost <= limit
}

// commandBytes estimates the memory that c itself holds.
func commandBytes(c *control.Command) int64 {
	n := int64(len(c.Text)) + attachedBytes(c)
	if c.ClientAction != nil && c.ClientAction.Body != nil {
		n += api.BodyBytes(c.ClientAction.Body)
	}
	return n
}

// attachedBytes returns the size of the files that c carries.
func attachedBytes(c *control.Command) int64 {
	if how := command.RestoreOf(c); how != nil {
		return int64(len(how.Snapshot))
	}
	if dir := command.DataDir(c); dir != nil {
		return int64(len(dir.Archive))
	}
	return 0
}

// commandCost estimates the bytes that c holds and that executing it allocates.
func (s *Session) commandCost(c *control.Command) int64 {
	return int64(len(c.Text)) + 3*attachedBytes(c) + s.live.RequestCost(c.ClientAction)
}

// smallCommand is the cost in bytes up to which a request is still admitted while the process is short of memory.
const smallCommand = 16 << 10

// admit returns an error with the reason errdefs.OutOfMemory if executing c would take the cluster beyond its budget.
// Faults and repairs are always admitted. The last part of the budget is reserved for requests that help to free
// memory, and for recorded commands, which were admitted once.
func (s *Session) admit(c *control.Command, recorded bool) error {
	if c.ClientAction == nil && attachedBytes(c) == 0 {
		return nil
	}
	cost, limit := s.commandCost(c), s.clusterBytes()
	if !recorded && (cost > smallCommand || !freesMemory(c.Kind)) {
		limit = limit * budget.Admission / budget.Cluster
	}
	if !s.fits(cost, limit) || cost > smallCommand && s.at < s.memory.shortUntil {
		return budget.Exceeded(limit)
	}
	return nil
}

// freesMemory reports whether an operator needs requests of this kind to recover from the NOSPACE alarm.
func freesMemory(kind opcode.Code) bool {
	switch kind {
	case opcode.ClientDelete, opcode.ClientCompact, opcode.ClientDefrag, opcode.ClientAlarmList, opcode.ClientAlarmDisarm,
		opcode.ClientEndpointStatus, opcode.ClientAuth:
		return true
	}
	return false
}

// checkFootprint returns an error if the cluster is too large to go on. A cluster that serves external clients is never
// stopped, because their data would be lost; admit keeps it from growing.
func (s *Session) checkFootprint() error {
	if s.external.notify == nil && !s.fits(0, s.clusterBytes()) {
		return budget.Exceeded(s.clusterBytes())
	}
	return nil
}

// charge adds the cost of a new event to the history and discards old events if necessary.
func (s *Session) charge(e *event.Event) error {
	cost := s.live.EventCost(e)
	if c := e.Command(); c != nil {
		cost += s.commandCost(c)
	}
	s.cur.charged += cost
	s.memory.since += cost
	if s.memory.unpinned += cost; s.memory.unpinned < s.historyBytes/historySteps {
		return nil
	}
	return s.trimToSize(s.historyBytes - s.historyBytes/historySteps)
}

// relieve handles an error from Options.CheckCancel. If the process is out of memory although the estimates are within
// budget, a session that serves external clients goes on: it gives up its history and refuses large requests for a
// while.
func (s *Session) relieve(err error) error {
	if !errors.Is(err, errdefs.OutOfMemory) || s.external.notify == nil {
		return err
	}
	s.memory.shortUntil = s.at + clock.Second
	if s.pos < s.End() {
		return nil
	}
	return s.trimToSize(-1)
}
