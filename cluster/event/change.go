package event

import (
	"slices"

	"etcdscope/raft"
)

// Change is to the world what raft.Fact is to a member: what a command did to machines, links, disks, rules or clients.
// Code that explains, judges, counts or draws reads changes, never the order that brought them; what a client asks for
// has Traits. A kill is one change, even if it meets several members, or if they were down before.
type Change struct {
	Kind    ChangeKind
	Members []raft.ID          // whose machines, disks or clocks, in the order in which they were named
	Between                    // which links; none: all of Members, or of everybody
	Types   []raft.MessageType // of Held and MessageLost: only these
	Client  int                // of ClientPaused and ClientResumed
	Rule    string             // of RuleOff and RuleOn
	Disk    DiskVerb           // of DiskFaulty: how
	Jump    bool               // of ClockChanged: it shows another time and runs as before
	Forced  bool               // of Started: as a cluster of its own
	Other   bool               // of Started: on other files than the member had left
	Rev     int64              // of Restored: the revision that the data begins with
	Bump    int64              // of Restored: how far the revision jumped
	Apart   bool               // of Restored: members were given different data
}

// ChangeKind is a way to change the world.
type ChangeKind uint8

// The kinds. They are no part of any hash: a new one may stand anywhere.
const (
	Killed         ChangeKind = iota + 1 // Members lost their memory, and no file
	PowerLost                            // Members lost what their disks had not stored, too
	Started                              // Members start from their disks; those that ran were killed before
	Paused                               // Members stopped working; their clocks did not
	Resumed                              // they went on
	Retimed                              // election timers run out at another time
	Parted                               // links were cut
	Mended                               // links are as good as new, and what they held back leaves
	Delayed                              // a link needs longer
	Lossy                                // links lose some messages
	Held                                 // messages wait until they are released
	Released                             // they leave
	MessageLost                          // messages on their way were lost
	MessageDoubled                       // they arrive once more
	DiskFaulty                           // something is wrong with the disks of Members, or will be
	DiskRepaired                         // nothing is wrong with them any more
	DiskSlowed                           // their fsync needs another time
	Wiped                                // the files of Members are gone
	ClockChanged                         // the clocks of Members run faster or slower, or jumped
	RuleOff                              // members ignore Rule from now on
	RuleOn                               // members follow Rule again
	RulesChosen                          // a preset says which rules are on
	ReadsByLease                         // leaders answer reads without asking a majority
	ClientPaused                         // Client stopped working
	ClientResumed                        // it went on
	StreamEnded                          // Client ended what it had begun, such as a watch
	Restored                             // another cluster began with the data of a snapshot
	BegunAnew                            // another world began, with logs that the user wrote
	changeKinds
)

// deeds say what a change counts as. The kinds that are not here count as nothing.
var deeds = [changeKinds]struct {
	fault bool // it counts towards the faults that a lesson allows
	chart bool // the chart of requests shows it: it disturbed them, or ended a disturbance
}{
	Killed:         {fault: true, chart: true},
	PowerLost:      {fault: true, chart: true},
	Started:        {chart: true},
	Paused:         {fault: true, chart: true},
	Resumed:        {chart: true},
	Parted:         {fault: true, chart: true},
	Mended:         {chart: true},
	Delayed:        {fault: true, chart: true},
	Lossy:          {fault: true, chart: true},
	Held:           {fault: true, chart: true},
	Released:       {chart: true},
	MessageLost:    {fault: true, chart: true},
	MessageDoubled: {fault: true},
	DiskFaulty:     {fault: true, chart: true},
	DiskRepaired:   {fault: true, chart: true}, // a repair counts, too: it interferes with a disk
	DiskSlowed:     {fault: true, chart: true},
	Wiped:          {fault: true},
	ClientPaused:   {fault: true},
}

// Fault says whether a change counts towards the faults that a lesson allows.
func (k ChangeKind) Fault() bool { return deeds[k].fault }

// Disturbs says whether a change disturbed requests, or ended a disturbance.
func (k ChangeKind) Disturbs() bool { return deeds[k].chart }

// Changed adds a change to the event.
func (e *Event) Changed(x Change) { e.Changes = append(e.Changes, x) }

// Hit says whether a member has met a change of some kind in e.
func (e *Event) Hit(who raft.ID, kind ChangeKind) bool {
	return slices.ContainsFunc(e.Changes, func(x Change) bool { return x.Kind == kind && slices.Contains(x.Members, who) })
}

// Brought says whether e brought a change of some kind.
func (e *Event) Brought(kind ChangeKind) bool {
	return slices.ContainsFunc(e.Changes, func(x Change) bool { return x.Kind == kind })
}

// Faulty says whether the command behind e counts as a fault. It counts as one, however much it changed.
func (e *Event) Faulty() bool {
	return slices.ContainsFunc(e.Changes, func(x Change) bool { return x.Kind.Fault() })
}
