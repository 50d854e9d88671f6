package fuzz

import (
	"slices"
	"strings"

	"etcdscope/cluster/disk"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// faultHistory is what went wrong in a run, as far as it can excuse a broken promise or has to be ended.
type faultHistory struct {
	kinds                []fault.Kind // whatever was done to the world
	damaged              []raft.ID    // members whose disk may have lost what they promised, or half a record
	silentCorruption     bool         // a disk said that it had stored what it had not
	fsyncFailed          bool         // an fsync was made to fail
	leaseReads           bool         // reads trusted a lease
	revisionsReused      bool         // revisions were given away twice
	proposalDuplicated   bool         // a request came twice to the leader
	wiped                []raft.ID    // members whose files were deleted
	rejoinedWithoutState bool         // one of them came back under its old name
}

// record takes a change down that led to v.
func (f *faultHistory) record(x *fault.Change, v *state.View) {
	f.kinds = append(f.kinds, x.Kind)
	switch x.Kind {
	case fault.Restored: // what was lost does not matter any more, but a bad disk stays one
		f.damaged, f.revisionsReused = nil, f.revisionsReused || x.Bump == 0
		for _, m := range v.Members {
			if slices.ContainsFunc(m.Disk.Faults, canLoseData) {
				f.damaged = append(f.damaged, m.ID)
			}
		}
	case fault.MessageDuplicated:
		f.proposalDuplicated = f.proposalDuplicated || slices.ContainsFunc(v.InFlight, func(m transport.InFlight) bool {
			return m.Duplicate && m.Type == raft.MsgProp
		})
	case fault.Wiped:
		f.damaged = append(f.damaged, x.Members...)
		f.wiped = append(f.wiped, x.Members...)
	case fault.Started:
		f.rejoinedWithoutState = f.rejoinedWithoutState || x.ReplacedData || x.ForceNewCluster || slices.ContainsFunc(x.Members, func(id raft.ID) bool {
			return slices.Contains(f.wiped, id) && v.Members[id-1].Up
		})
	case fault.LeaseReadsEnabled:
		f.leaseReads = true
	case fault.DiskFaulty:
		switch x.Disk {
		case fault.DiskLoseFsync, fault.DiskMisdirect, fault.DiskFlip:
			f.silentCorruption = true
		case fault.DiskFsyncError:
			f.fsyncFailed = true
		default:
			return
		}
		f.damaged = append(f.damaged, x.Members...)
	}
}

// canLoseData says whether a fault can still cost a disk what it was given.
func canLoseData(f disk.Fault) bool {
	return f.Kind == disk.SyncError || f.Kind == disk.LostSync || f.Kind == disk.Misdirect
}

// Exemption is a fault that may cost promises, whatever the program does. All else must hold.
type Exemption struct {
	Code       string // package i18n has the words
	Invariants string // names

	applies func(*checker) bool
}

// storageInvariants are the promises that rest on what members have stored.
const storageInvariants = "commit_monotonic conf_safety durability durable_quorum election_safety leader_completeness " +
	"lease_keys " +
	"lease_lifetime lease_remaining linearizable lock_fencing log_matching raft_contract read_values " +
	"revision_dense same_conf same_state snapshot_safety state_machine_safety vote_once vote_quorum wal_recovery " +
	"watch_complete watch_ordered write_once write_rights"

// exemptions is the whole table.
var exemptions = []Exemption{
	{"lie", storageInvariants, func(t *checker) bool { return t.silentCorruption }},
	{"wiped", storageInvariants, func(t *checker) bool { return t.rejoinedWithoutState }},
	{
		"fsync",
		"commit_monotonic durability durable_quorum leader_completeness raft_contract read_values " +
			"revision_dense same_conf same_state state_machine_safety wal_recovery",
		func(t *checker) bool { return t.fsyncFailed },
	},
	{"revisions", "watch_complete watch_ordered", func(t *checker) bool { return t.revisionsReused }},
	{"copy", "write_once", func(t *checker) bool { return t.proposalDuplicated }},
	{"lease", "linearizable", func(t *checker) bool { return t.leaseReads }},
	{"lost", "recovers", func(t *checker) bool {
		return slices.ContainsFunc(t.Exempted, func(b Failure) bool { return b.Name == "raft_contract" })
	}},
	{"majority", "recovers", func(t *checker) bool { return t.quorumLost() }},
	{"removal", "recovers", func(t *checker) bool { return t.removalNotLearned() }},
}

// Exemptions lists which fault excuses which promise, and which dead ends are Raft's own.
func Exemptions() []Exemption { return slices.Clone(exemptions) }

// exempt says whether the faults of the run so far explain a broken promise.
func (t *checker) exempt(name string) bool {
	return slices.ContainsFunc(exemptions, func(x Exemption) bool {
		return slices.Contains(strings.Fields(x.Invariants), name) && x.applies(t)
	})
}
