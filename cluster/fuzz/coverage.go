package fuzz

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
)

// Coverage counts what the runs exercised, to reveal what a search has not tested.
type Coverage struct {
	Commands map[string]int // number of times each command was accepted
	Effects  map[string]int // number of times each of FaultEffects was observed
}

// Add adds the counts of o to t.
func (t *Coverage) Add(o *Coverage) {
	for name, n := range o.Commands { // order: sums commute
		count(&t.Commands, name, n)
	}
	for name, n := range o.Effects { // order: sums commute
		count(&t.Effects, name, n)
	}
}

// sessionGroups holds the groups of commands that act on the session rather than the cluster.
var sessionGroups = []string{"time", "search", "session", "audience"}

// excluded holds the commands that runs never contain. Rules are disabled only on request, and the commands of external
// clients are tested in package grpcserver. The commands chaos and workload generate random runs themselves, which
// package chaos checks; those runs use repair.
var excluded = []string{"rule", "rules", "call", "outside", "client rename", "chaos", "workload", "repair"}

// Commands returns the names of the commands that generated runs should cover.
func Commands() (names []string) {
	for _, s := range command.Specs() {
		if !slices.Contains(sessionGroups, s.Group) && !slices.Contains(excluded, s.Name) {
			names = append(names, s.Name)
		}
	}
	return names
}

// detector reports whether event e shows the effect of a fault. It is given the view from before the command line that
// produced e.
type detector func(e *event.Event, before *state.View) bool

func lost(why event.NoteCode) detector {
	return func(e *event.Event, _ *state.View) bool { return e.Kind == event.Lost && e.Note.Code == why }
}

var effects = []struct {
	code string // suffix of the catalog key in package i18n
	seen detector
}{
	{"cut", lost(event.LinkCut)},
	{"loss", lost(event.LinkLossy)},
	{"address", lost(event.WrongAddress)},
	{"nobody", lost(event.ReceiverDown)},
	{"copy", func(e *event.Event, _ *state.View) bool {
		return e.Kind == event.Deliver && e.Msg.Duplicate
	}},
	{"full", func(e *event.Event, _ *state.View) bool {
		return e.DiskFailed && strings.Contains(e.Err, "no space")
	}},
	{"fsync", func(e *event.Event, _ *state.View) bool {
		return e.DiskFailed && strings.Contains(e.Err, "input/output")
	}},
	{"slow", func(e *event.Event, before *state.View) bool {
		return e.Kind == event.FsyncDone && hadWALFault(e, before, disk.Slow)
	}},
	{"lie", func(e *event.Event, before *state.View) bool {
		return e.Kind == event.FsyncDone && hadWALFault(e, before, disk.LostSync)
	}},
	{"elsewhere", func(e *event.Event, before *state.View) bool {
		return e.Kind == event.WALWrite && hadWALFault(e, before, disk.Misdirect)
	}},
	{"torn", func(e *event.Event, before *state.View) bool {
		return slices.ContainsFunc(before.Members, func(m *state.MemberView) bool {
			return m.Disk.Torn && e.HasMemberChange(m.ID, fault.Started)
		})
	}},
	{"refused", func(e *event.Event, _ *state.View) bool {
		return e.HasChange(fault.Started) && e.Err != ""
	}},
	{"entries", func(e *event.Event, _ *state.View) bool { return len(e.DroppedEntries) > 0 }},
	{"snapshot", func(e *event.Event, _ *state.View) bool {
		return e.Kind == event.SnapshotInstall
	}},
	{"timeout", func(e *event.Event, _ *state.View) bool { return e.Kind == event.ClientTimeout }},
	{"lease", func(e *event.Event, _ *state.View) bool { return e.Applied().LeasesExpired }},
}

// hadWALFault reports whether e's member had a disk fault of the given kind that affects its WAL.
func hadWALFault(e *event.Event, before *state.View, kind disk.FaultKind) bool {
	if int(e.Member) > len(before.Members) {
		return false // the member was added later
	}
	return slices.ContainsFunc(before.Members[e.Member-1].Disk.Faults, func(f disk.Fault) bool {
		return f.Kind == kind && f.File != "db" && f.File != "snap"
	})
}

// FaultEffects returns the names of the fault effects that Coverage counts.
func FaultEffects() (codes []string) {
	for _, s := range effects {
		codes = append(codes, s.code)
	}
	return codes
}

func count(in *map[string]int, name string, n int) {
	if *in == nil {
		*in = map[string]int{}
	}
	(*in)[name] += n
}

func (t *Coverage) countCommand(c *command.Call) { count(&t.Commands, c.Spec.Name, 1) }

func (t *Coverage) countEffects(e *event.Event, before *state.View) {
	for _, s := range effects {
		if s.seen(e, before) {
			count(&t.Effects, s.code, 1)
		}
	}
}
