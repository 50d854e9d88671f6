package chaos

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// partition is the one kind of chaos that is not a fault.Type: it cuts all links between two groups.
const partition = "partition"

// excluded lists the faults that chaos never injects. A disk that lies is outside Raft's fault model, and so is a
// failed fsync, which leaves a hole in the WAL at the next power loss. A power loss tears writes by itself, and a held
// link is a delayed one.
var excluded = []*fault.Type{fault.LostFsync, fault.MisdirectedWrite, fault.FsyncError, fault.TornWrite, fault.Hold}

// Kinds returns the names of the kinds of faults that chaos can inject.
func Kinds() []string {
	names := []string{partition}
	for _, t := range fault.Types() {
		if !slices.Contains(excluded, t) {
			names = append(names, t.Name)
		}
	}
	return names
}

// DefaultKinds returns the kinds that chaos injects unless others are chosen.
func DefaultKinds() []string {
	return []string{
		fault.Crash.Name, fault.PowerOff.Name, fault.Pause.Name, partition, fault.Cut.Name, fault.Delay.Name,
		fault.Loss.Name, fault.SlowDisk.Name,
	}
}

// dice makes the random choices for one fault.
type dice struct {
	view  *state.View
	fault uint64 // number of the fault
	drawn uint64 // random numbers used so far
}

func (d *dice) rand() uint64 {
	d.drawn++
	return clock.Rand(d.view.Config.Seed, clock.ForChaos, d.drawn, uint64(d.view.At), d.fault)
}

func (d *dice) intN(n int) int { return int(d.rand() % uint64(n)) }

// around returns a duration between half and one and a half times mean.
func (d *dice) around(mean clock.Time) clock.Time {
	return clock.Time(clock.InRange(d.rand(), int64(mean+1)/2, int64(mean)*3/2))
}

// line returns a command that injects a fault of the given kind and the member that it hits, or "" if nothing is left
// to hit.
func (d *dice) line(kind string) (line string, victim raft.ID) {
	members := d.candidates()
	if len(members) == 0 {
		return "", raft.None
	}
	victim = members[0]
	if kind == partition {
		return d.partition(members), victim
	}
	t := fault.Types()[slices.IndexFunc(fault.Types(), func(t *fault.Type) bool { return t.Name == kind })]
	s := fault.Subject{Member: name(victim)}
	switch {
	case t.Target == fault.OnLink && len(members) < 2:
		return "", raft.None
	case t == fault.Cut:
		s.Peer = name(members[1])
	case t.Target == fault.OnLink:
		s.Peer = "any"
	case t.Target == fault.OnClient:
		if s.Client = d.client(); s.Client == "" {
			return "", raft.None
		}
	}
	return t.Offer().Line(s, d.arg(t)), victim
}

// candidates returns the running members in random order, without those that a fault of their own already affects. The
// leader comes first half of the time, because faults of followers are rarely noticed.
func (d *dice) candidates() (ids []raft.ID) {
	faults := d.view.Faults()
	for _, m := range d.view.Members {
		hit := slices.ContainsFunc(faults, func(a fault.Active) bool { return a.Member == m.ID && a.Type != fault.Cut })
		if m.Up && !hit && !d.view.IsRemoved(m.ID) {
			ids = slices.Insert(ids, d.intN(len(ids)+1), m.ID)
		}
	}
	if i := slices.Index(ids, raft.ID(d.view.LeaderID())); i > 0 && d.intN(2) == 0 {
		ids[0], ids[i] = ids[i], ids[0]
	}
	return ids
}

// partition separates a minority from the rest. It does nothing if links are cut already, because the command would
// replace those cuts.
func (d *dice) partition(members []raft.ID) string {
	if len(members) < 2 || d.view.Links.AnyCut() {
		return ""
	}
	minority := members[:1+d.intN(max(1, (len(members)-1)/2))]
	var sides [2][]string
	for _, m := range d.view.Members {
		if slices.Contains(minority, m.ID) {
			sides[0] = append(sides[0], name(m.ID))
		} else {
			sides[1] = append(sides[1], name(m.ID))
		}
	}
	return "partition " + strings.Join(sides[0], ",") + " / " + strings.Join(sides[1], ",")
}

// client returns the name of a client that is not paused, or "".
func (d *dice) client() string {
	running := slices.DeleteFunc(slices.Clone(d.view.Clients), func(c *state.ClientView) bool { return c.Paused })
	if len(running) == 0 {
		return ""
	}
	return fmt.Sprint("c", running[d.intN(len(running))].ID)
}

// arg returns an argument for a fault of type t. Durations scale with the election timeout, so that some are harmless
// and some depose the leader.
func (d *dice) arg(t *fault.Type) string {
	switch timing := &d.view.Config.Timing; t.Unit {
	case fault.NoArg:
		return ""
	case fault.Duration:
		return timing.Ticks(max(1, timing.ElectionMin*(1+d.intN(4))/3)).Short()
	}
	return t.Samples[d.intN(len(t.Samples))]
}

func name(id raft.ID) string { return fmt.Sprint("n", uint64(id)) }
