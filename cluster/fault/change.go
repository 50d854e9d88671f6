package fault

import (
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Change records the effect of a command on members, links, disks, rules or clients. Narration, invariant checks,
// statistics and rendering use changes rather than the command itself, so that they need not know every command. A
// command that affects several members makes one Change.
type Change struct {
	Kind                   Kind
	Members                []raft.ID // affected members, in the order given
	transport.LinkSelector           // affected links; zero means all links (of Members, if set)
	// Groups is set for a Partitioned change that replaces all earlier cuts. Members that are not listed form one more
	// group.
	Groups          [][]raft.ID
	Types           []raft.MessageType // message types that are Held or dropped; empty for all
	Client          int                // client that was paused or resumed
	Rule            string             // rule that was turned off or on
	Disk            DiskOp             // kind of fault, for DiskFaulty
	Jump            bool               // for ClockChanged: the time of day was set, not the rate
	ForceNewCluster bool               // for Started: --force-new-cluster was given
	ReplacedData    bool               // for Started: the data directory was replaced
	Rev             int64              // for Restored: the initial revision
	Bump            int64              // for Restored: the amount added to the revision
	Divergent       bool               // for Restored: members got different snapshots
	Type            *Type              // fault that was Injected or Cleared
	Arg             int64              // argument of an Injected fault
}

// Kind is the kind of a Change.
type Kind uint8

// The kinds of changes. The values are not hashed, so they may be reordered.
const (
	Killed            Kind = iota + 1 // Members were killed; their files are intact
	Stopped                           // Members received SIGTERM; they exit now or after a leadership transfer
	PowerLost                         // Members lost power, and with it any unsynced data
	Started                           // Members were started, after being killed if they were running
	Paused                            // Members were paused; their clocks keep running
	Resumed                           // Members were resumed
	TimersChanged                     // election timers were changed
	Partitioned                       // links were cut
	Healed                            // links were reset, and held messages released
	Delayed                           // links were given extra latency
	Lossy                             // links were given a loss rate
	Held                              // messages are being held back
	Released                          // held messages were released
	MessageDropped                    // messages in flight were dropped
	MessageDuplicated                 // messages in flight were duplicated
	DiskFaulty                        // a disk fault was injected on Members
	DiskRepaired                      // disk faults of Members were cleared
	DiskSlowed                        // the fsync latency of Members was changed
	Wiped                             // the data directories of Members were deleted
	ClockChanged                      // the clock rate or time of day of Members was changed
	RuleOff                           // Rule was disabled
	RuleOn                            // Rule was enabled
	PresetApplied                     // the rules were set from a preset
	LeaseReadsEnabled                 // leaders now serve reads from their lease, without a quorum check
	ClientPaused                      // Client was paused
	ClientResumed                     // Client was resumed
	StreamCanceled                    // Client canceled a watch or another stream
	Restored                          // the cluster was restored from a snapshot
	Reinitialized                     // the simulation restarted from logs given by the user
	Injected                          // a generic fault was injected
	Cleared                           // a generic fault was cleared, or any fault was repaired by itself
	numKinds
)

// kindTraits classifies each kind of change. Kinds that are not listed have neither property.
var kindTraits = [numKinds]struct {
	fault           bool // see IsFault
	affectsRequests bool // see AffectsRequests
}{
	Killed:            {fault: true, affectsRequests: true},
	Stopped:           {fault: true, affectsRequests: true},
	PowerLost:         {fault: true, affectsRequests: true},
	Started:           {affectsRequests: true},
	Paused:            {fault: true, affectsRequests: true},
	Resumed:           {affectsRequests: true},
	Partitioned:       {fault: true, affectsRequests: true},
	Healed:            {affectsRequests: true},
	Delayed:           {fault: true, affectsRequests: true},
	Lossy:             {fault: true, affectsRequests: true},
	Held:              {fault: true, affectsRequests: true},
	Released:          {affectsRequests: true},
	MessageDropped:    {fault: true, affectsRequests: true},
	MessageDuplicated: {fault: true},
	DiskFaulty:        {fault: true, affectsRequests: true},
	DiskRepaired:      {fault: true, affectsRequests: true}, // a repair also interferes with the disk
	DiskSlowed:        {fault: true, affectsRequests: true},
	Wiped:             {fault: true},
	ClientPaused:      {fault: true},
	Injected:          {fault: true, affectsRequests: true},
	Cleared:           {affectsRequests: true},
}

// IsFault reports whether the change counts towards a lesson's limit on faults.
func (k Kind) IsFault() bool { return kindTraits[k].fault }

// AffectsRequests reports whether the change starts or ends a disruption of client requests.
func (k Kind) AffectsRequests() bool { return kindTraits[k].affectsRequests }
