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

// Coverage counts what runs did: a check that never does a thing says nothing about it.
type Coverage struct {
	Commands map[string]int // how often each was accepted
	Effects  map[string]int // how often each fault acted
}

// Add takes over what another one has counted.
func (t *Coverage) Add(o *Coverage) {
	for name, n := range o.Commands { // order: sums commute
		count(&t.Commands, name, n)
	}
	for name, n := range o.Effects { // order: sums commute
		count(&t.Effects, name, n)
	}
}

// sessionGroups are the groups of commands that act on the recording and not on the world.
var sessionGroups = []string{"time", "session", "audience"}

// excluded are commands that no run gives: rules are off only on request, and what only real programs ask is tried by
// real programs, in the tests of cluster/grpcserver.
var excluded = []string{"rule", "rules", "call", "outside"}

// Commands lists the other commands that act on the world.
func Commands() (names []string) {
	for _, s := range command.Specs() {
		if !slices.Contains(sessionGroups, s.Group) && !slices.Contains(excluded, s.Name) {
			names = append(names, s.Name)
		}
	}
	return names
}

// detector is how one sees in an event that a fault has done something. before is the world before its line.
type detector func(e *event.Event, before *state.View) bool

func lost(why event.NoteCode) detector {
	return func(e *event.Event, _ *state.View) bool { return e.Kind == event.Lost && e.Note.Code == why }
}

var effects = []struct {
	code string // package i18n has the words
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

// hadWALFault says whether the disk of the member that acts had such a fault.
func hadWALFault(e *event.Event, before *state.View, kind disk.FaultKind) bool {
	if int(e.Member) > len(before.Members) {
		return false // it joined since
	}
	return slices.ContainsFunc(before.Members[e.Member-1].Disk.Faults, func(f disk.Fault) bool {
		return f.Kind == kind && f.File != "db" && f.File != "snap"
	})
}

// FaultEffects lists what a fault can do.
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
