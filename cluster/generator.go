package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/state"
)

// Generator issues ordinary commands from inside the simulation, so that they are as deterministic as any other event.
// Implementations must be immutable, because clones share them.
type Generator interface {
	// Next returns the command to execute now, or nil, and the generator to call after wait. next is nil if the
	// generator has finished. A command that the cluster rejects is skipped.
	Next(v *state.View) (cmd *control.Command, next Generator, wait clock.Time)
	// Running returns the command line that started the generator, or "" if it is only cleaning up.
	Running() string
	// HashInto adds the generator's state to h.
	HashInto(h *hashing.Hasher)
}

// GeneratorSlot identifies one of the generators that can run at the same time.
type GeneratorSlot uint8

// The slots.
const (
	WorkloadSlot GeneratorSlot = iota
	ChaosSlot
	numSlots
)

// generatorState is the content of a slot.
type generatorState struct {
	Generator
	started uint64 // ID of the command that last changed the slot; it makes earlier scheduled calls stale
}

// Generator returns the generator in a slot, or nil.
func (c *Cluster) Generator(slot GeneratorSlot) Generator { return c.generators[slot].Generator }

// SetGenerator replaces the generator in a slot and calls it next without delay. g may be nil.
func (c *Cluster) SetGenerator(slot GeneratorSlot, g Generator, e *event.Event) {
	c.generators[slot] = generatorState{g, e.ID}
	if g != nil {
		c.scheduleGenerator(slot, 0)
		c.startActivity()
	}
}

func (c *Cluster) scheduleGenerator(slot GeneratorSlot, wait clock.Time) {
	task := event.Task{Kind: event.UserCommand, Generation: uint64(slot), Cause: c.generators[slot].started}
	c.after(wait, event.ScheduledEvent{Task: task})
}

// generatorStale reports whether a scheduled call of a generator has been superseded.
func (c *Cluster) generatorStale(it *event.ScheduledEvent) bool {
	return c.generators[it.Generation].started != it.Cause
}

// generate calls a generator and executes its command as the event e. It returns false if there was none to execute.
func (c *Cluster) generate(it *event.ScheduledEvent, e *event.Event) bool {
	if c.generatorStale(it) {
		return false
	}
	slot := GeneratorSlot(it.Generation)
	cmd, next, wait := c.generators[slot].Next(c.PartialView())
	if c.generators[slot].Generator = next; next != nil {
		c.scheduleGenerator(slot, wait)
	}
	if cmd == nil || c.check(cmd) != nil {
		return false
	}
	if cmd.Generated, cmd.At = true, c.now; cmd.ClientAction != nil {
		cmd.ClientAction.Generated = true
	}
	e.Payload, e.Causes[0] = cmd, 0 // like a typed command, it is a root cause
	c.execute(cmd, e)
	c.generating = slot
	return true
}

// running returns the command line of the generator in a slot, or "".
func (c *Cluster) running(slot GeneratorSlot) string {
	if g := c.Generator(slot); g != nil {
		return g.Running()
	}
	return ""
}

// isBackgroundLoad reports whether e merely issues or answers a request of the workload. Such events are too frequent
// to be milestones.
func (c *Cluster) isBackgroundLoad(e *event.Event) bool {
	if e.Generated() {
		return c.generating == WorkloadSlot
	}
	if c.generators[WorkloadSlot].started == 0 || e.DiskFailed {
		return false
	}
	for i := range e.Trace {
		if event.MilestonePolicyOf(e.Trace[i].Kind) == event.MilestoneAlways {
			return false
		}
	}
	o, _ := c.clients.Op(e.Op)
	return o != nil && o.Caller.Generated
}

func (c *Cluster) hashGenerators(h *hashing.Hasher) {
	for _, g := range c.generators {
		if g.Generator != nil {
			g.HashInto(h)
		}
	}
}
