package fault

import (
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Change is to the world what raft.TraceEvent is to a member: what a command did to machines, links, disks, rules or clients.
// Code that explains, judges, counts or draws reads changes, never the order that brought them; what a client asks for
// has Traits. A kill is one change, even if it meets several members, or if they were down before.
type Change struct {
	Kind                   Kind
	Members                []raft.ID          // whose machines, disks or clocks, in the order in which they were named
	transport.LinkSelector                    // which links; none: all of Members, or of everybody
	Types                  []raft.MessageType // of Held and MessageLost: only these
	Client                 int                // of ClientPaused and ClientResumed
	Rule                   string             // of RuleOff and RuleOn
	Disk                   DiskVerb           // of DiskFaulty: how
	Jump                   bool               // of ClockChanged: it shows another time and runs as before
	ForceNewCluster        bool               // of Started: as a cluster of its own
	ReplacedData           bool               // of Started: on other files than the member had left
	Rev                    int64              // of Restored: the revision that the data begins with
	Bump                   int64              // of Restored: how far the revision jumped
	Divergent              bool               // of Restored: members were given different data
	Type                   *Type              // fault that was Injected or Cleared
	Arg                    int64              // argument of an Injected fault
}

// Kind is a way to change the world.
type Kind uint8

// The kinds. They are no part of any hash: a new one may stand anywhere.
const (
	Killed            Kind = iota + 1 // Members lost their memory, and no file
	PowerLost                         // Members lost what their disks had not stored, too
	Started                           // Members start from their disks; those that ran were killed before
	Paused                            // Members stopped working; their clocks did not
	Resumed                           // they went on
	TimersChanged                     // election timers run out at another time
	Partitioned                       // links were cut
	Healed                            // links are as good as new, and what they held back leaves
	Delayed                           // a link needs longer
	Lossy                             // links lose some messages
	Held                              // messages wait until they are released
	Released                          // they leave
	MessageDropped                    // messages on their way were lost
	MessageDuplicated                 // they arrive once more
	DiskFaulty                        // something is wrong with the disks of Members, or will be
	DiskRepaired                      // nothing is wrong with them any more
	DiskSlowed                        // their fsync needs another time
	Wiped                             // the files of Members are gone
	ClockChanged                      // the clocks of Members run faster or slower, or jumped
	RuleOff                           // members ignore Rule from now on
	RuleOn                            // members follow Rule again
	PresetApplied                     // a preset says which rules are on
	LeaseReadsEnabled                 // leaders answer reads without asking a majority
	ClientPaused                      // Client stopped working
	ClientResumed                     // it went on
	StreamCanceled                    // Client ended what it had begun, such as a watch
	Restored                          // another cluster began with the data of a snapshot
	Reinitialized                     // another world began, with logs that the user wrote
	Injected                          // a generic fault was injected
	Cleared                           // a generic fault was cleared
	numKinds
)

// kindTraits say what a change counts as. The kinds that are not here count as nothing.
var kindTraits = [numKinds]struct {
	fault bool // it counts towards the faults that a lesson allows
	chart bool // the chart of requests shows it: it disturbed them, or ended a disturbance
}{
	Killed:            {fault: true, chart: true},
	PowerLost:         {fault: true, chart: true},
	Started:           {chart: true},
	Paused:            {fault: true, chart: true},
	Resumed:           {chart: true},
	Partitioned:       {fault: true, chart: true},
	Healed:            {chart: true},
	Delayed:           {fault: true, chart: true},
	Lossy:             {fault: true, chart: true},
	Held:              {fault: true, chart: true},
	Released:          {chart: true},
	MessageDropped:    {fault: true, chart: true},
	MessageDuplicated: {fault: true},
	DiskFaulty:        {fault: true, chart: true},
	DiskRepaired:      {fault: true, chart: true}, // a repair counts, too: it interferes with a disk
	DiskSlowed:        {fault: true, chart: true},
	Wiped:             {fault: true},
	ClientPaused:      {fault: true},
	Injected:          {fault: true, chart: true},
	Cleared:           {chart: true},
}

// IsFault says whether a change counts towards the faults that a lesson allows.
func (k Kind) IsFault() bool { return kindTraits[k].fault }

// AffectsRequests says whether a change disturbed requests, or ended a disturbance.
func (k Kind) AffectsRequests() bool { return kindTraits[k].chart }
