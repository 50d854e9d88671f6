package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

const (
	sampleTicks = 10  // length of a sample in ticks
	maxSamples  = 256 // number of samples that are always kept
)

// activityRecorder builds a state.Activity. It is ghost state: members never read it, and it is not hashed.
type activityRecorder struct {
	state.Activity
	current state.Sample
}

func (c *Cluster) startActivity() {
	if a := &c.activity; a.Interval == 0 {
		a.Interval = c.config.Timing.Ticks(sampleTicks)
		a.End = c.now - c.now%a.Interval
	}
}

// closeSamples completes the samples that have ended by now. It must be called before the state changes.
func (c *Cluster) closeSamples() {
	a := &c.activity
	if a.Interval == 0 || c.now < a.End+a.Interval {
		return
	}
	idle := state.Sample{Leader: c.leader(), Faults: len(c.activeFaults().Groups())}
	a.current.Leader, a.current.Faults = idle.Leader, idle.Faults
	n := (c.now - a.End) / a.Interval
	for range min(n, maxSamples+1) {
		a.Samples, a.current = append(a.Samples, a.current), idle
	}
	a.current, a.End = state.Sample{}, a.End+n*a.Interval
	if len(a.Samples) > 2*maxSamples {
		a.Samples = slices.Clone(a.Samples[len(a.Samples)-maxSamples:])
	}
}

// recordActivity adds e to the current sample.
func (c *Cluster) recordActivity(e *event.Event) {
	if c.activity.Interval == 0 {
		return
	}
	s := &c.activity.current
	for i := range e.Trace {
		if e.Trace[i].Kind == raft.TraceElected {
			s.Elections++
		}
	}
	if e.InjectsFault() {
		for _, g := range c.faults.Groups() {
			if g[0].Event == e.ID {
				s.Injected = g.Label()
			}
		}
	}
	if e.Kind != event.ClientResponse && e.Kind != event.ClientTimeout {
		return
	}
	switch o, _ := c.clients.Op(e.Op); {
	case o == nil || o.ReturnEvent != e.ID || o.Mode() == api.Streaming || o.IsStreaming():
	case o.State == api.OpDone:
		s.Succeeded, s.Slowest = s.Succeeded+1, max(s.Slowest, o.ReturnTime-o.CallTime)
	default:
		s.Failed++
	}
}
