// Package chaos injects random faults and removes them again.
//
// A [Chaos] produces ordinary command lines, chosen by the seed and the state of the cluster. Its faults are therefore
// listed, narrated and removed like those of a user. It injects only faults that etcd is designed to survive, so an
// invariant that is violated under chaos indicates a disabled rule or a bug.
package chaos

import (
	"cmp"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// maxFaults is the number of faults that chaos keeps active at most.
const maxFaults = 8

// Options describes the kinds and the intensity of chaos. Zero fields select the defaults.
type Options struct {
	Kinds []string   // elements of Kinds(); by default those of DefaultKinds()
	Every clock.Time // mean time between two faults; by default ten election timeouts
	Lasts clock.Time // mean duration of a fault; by default six election timeouts
}

// Chaos is the state of chaos. It is a value, and its methods return modified copies.
type Chaos struct {
	Options
	Injected uint64     // number of faults so far
	Due      clock.Time // time of the next fault
	Removals []Removal  // faults that are yet to be removed, in the order of their injection; never modified in place
	Stopping bool       // whether it only removes its faults
}

// Removal is the plan to remove a fault.
type Removal struct {
	Event  uint64 // ID of the event that injected the fault
	At     clock.Time
	Revive raft.ID // member that the fault may have made exit, or raft.None
}

// With returns c with new options. The first fault is due one election timeout after now.
func (c Chaos) With(o Options, v *state.View) Chaos {
	t := &v.Config.Timing
	election := t.Ticks(t.ElectionMin)
	if len(o.Kinds) == 0 {
		o.Kinds = DefaultKinds()
	}
	// More than one fault per tick would only keep virtual time from passing.
	o.Every, o.Lasts = max(cmp.Or(o.Every, 10*election), t.Tick), cmp.Or(o.Lasts, 6*election)
	c.Options, c.Stopping, c.Due = o, false, v.At+election
	return c
}

// Next returns the command line to execute now, or "", and the state and the time to wait until the next call. A
// negative wait means that chaos has finished. The line must be executed as the next event.
func (c Chaos) Next(v *state.View) (line string, next Chaos, wait clock.Time) {
	line = c.remove(v)
	if line == "" && !c.Stopping && v.At >= c.Due {
		line = c.inject(v)
	}
	due := c.Due
	for _, r := range c.Removals {
		due = min(due, r.At)
	}
	switch {
	case c.Stopping && len(c.Removals) == 0:
		return line, c, -1
	case c.Stopping:
		return line, c, 0
	}
	return line, c, max(due-v.At, 0)
}

// remove returns the next command that removes a fault whose time is up, or "". The user may have removed it already.
func (c *Chaos) remove(v *state.View) string {
	for i := 0; i < len(c.Removals); {
		r := c.Removals[i]
		if r.At > v.At && !c.Stopping {
			i++
			continue
		}
		lines := r.lines(v)
		if len(lines) <= 1 {
			c.Removals = slices.Delete(slices.Clone(c.Removals), i, i+1)
		}
		if len(lines) > 0 {
			return lines[0]
		}
	}
	return ""
}

// lines returns the commands that are left to complete the removal.
func (r Removal) lines(v *state.View) (lines []string) {
	for _, g := range v.Faults().Groups() {
		if g[0].Event == r.Event {
			lines = append(lines, g.Repair())
		}
	}
	if r.Revive != raft.None && int(r.Revive) <= len(v.Members) && v.Members[r.Revive-1].DownWithError() {
		lines = append(lines, "restart "+name(r.Revive))
	}
	return lines
}

// inject returns the command for the next fault, or "" if no kind applies, and plans its removal.
func (c *Chaos) inject(v *state.View) string {
	c.Injected++
	d := &dice{view: v, fault: c.Injected}
	c.Due = v.At + d.around(c.Every)
	if len(c.Removals) >= maxFaults {
		return ""
	}
	first := d.intN(len(c.Kinds))
	for i := range c.Kinds {
		kind := c.Kinds[(first+i)%len(c.Kinds)]
		line, victim := d.line(kind)
		if line == "" {
			continue
		}
		r := Removal{Event: v.Event + 1, At: v.At + d.around(c.Lasts)}
		if kind == fault.DiskFull.Name {
			r.Revive = victim
		}
		c.Removals = append(slices.Clip(c.Removals), r)
		return line
	}
	return ""
}
