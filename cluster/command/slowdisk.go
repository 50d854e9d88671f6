package command

import (
	"cmp"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

var slowDiskSpec = &Spec{
	Name: "slow-disk", Usage: "slow-disk " + memberList + " DURATION [FILE]", Example: "slow-disk n1 200ms",
	parse: parseSlowDisk, slots: []slot{aMemberOf, anything, aDiskFile},
}

// SlowDisk sets the fsync latency of members; 0 restores the default. A latency given in Ticks is converted to Duration
// by Call.Resolve.
type SlowDisk struct {
	Members  []raft.ID
	Duration clock.Time
	Ticks    int
	Disk     fault.DiskSpec // only File is used
}

func parseSlowDisk(p *lineParser) *Call {
	o := &SlowDisk{Members: p.firstMembers()}
	o.Duration, o.Ticks = p.duration()
	o.Disk.File = p.diskFile()
	return actionCall(opcode.SlowDisk, o)
}

// Args implements control.ClusterAction.
func (o *SlowDisk) Args() []string {
	words := append(memberWords(o.Members), clock.FormatSpan(o.Duration, o.Ticks))
	if o.Disk.File != "" {
		words = append(words, o.Disk.File)
	}
	return words
}

// Check implements cluster.Action.
func (o *SlowDisk) Check(w *cluster.Cluster) error {
	return cmp.Or(w.CheckDisks(o.Members, &o.Disk), cluster.CheckDuration(o.Duration))
}

// Do implements cluster.Action.
func (o *SlowDisk) Do(w *cluster.Cluster, e *event.Event) {
	w.SlowDisks(o.Members, o.Disk.File, o.Duration, e)
}

// Resize implements Resizable.
func (o *SlowDisk) Resize(had, have int) control.ClusterAction {
	return &SlowDisk{resizeMembers(o.Members, had, have), o.Duration, o.Ticks, o.Disk}
}

// resolve implements tickResolver.
func (o *SlowDisk) resolve(tick clock.Time) control.ClusterAction {
	if o.Duration != 0 {
		return o
	}
	return &SlowDisk{Members: o.Members, Duration: clock.Time(o.Ticks) * tick, Disk: o.Disk}
}
