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

// faultHistory records the faults of a run that must be repaired or that can exempt a violation.
type faultHistory struct {
	kinds                []fault.Kind // kind of every change so far
	damaged              []raft.ID    // members that may have lost synced data or have a partial record
	silentCorruption     bool         // whether a disk lost or corrupted data without an error
	fsyncFailed          bool         // whether an fsync error was injected
	leaseReads           bool         // whether lease-based reads were enabled
	revisionsReused      bool         // whether a restore did not bump the revision
	proposalDuplicated   bool         // whether a MsgProp was duplicated
	wiped                []raft.ID    // members whose data directories were deleted
	rejoinedWithoutState bool         // whether a member restarted after a wipe, --data-dir or --force-new-cluster
}

// record updates the history with a change. The view is from after the change.
func (f *faultHistory) record(x *fault.Change, v *state.View) {
	f.kinds = append(f.kinds, x.Kind)
	switch x.Kind {
	case fault.Restored: // earlier data loss no longer matters, but disk faults persist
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
		f.rejoinedWithoutState = f.rejoinedWithoutState || x.ReplacedData || x.ForceNewCluster ||
			slices.ContainsFunc(x.Members, func(id raft.ID) bool {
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

// canLoseData reports whether a disk fault can still cause the loss of written data.
func canLoseData(f disk.Fault) bool {
	return f.Kind == disk.SyncError || f.Kind == disk.LostSync || f.Kind == disk.Misdirect
}

// Exemption is a condition outside the fault model under which some invariants cannot be expected to hold. All other
// invariants must still hold.
type Exemption struct {
	Code       string // suffix of the catalog key in package i18n
	Invariants string // space-separated names of the exempted invariants

	applies func(*checker) bool
}

// storageInvariants lists the invariants that depend on members keeping the data that they have synced.
const storageInvariants = "commit_monotonic conf_safety durability durable_quorum election_safety " +
	"leader_completeness lease_keys " +
	"lease_lifetime lease_remaining linearizable lock_fencing log_matching raft_contract read_values " +
	"revision_dense same_conf same_state snapshot_safety state_machine_safety vote_once vote_quorum wal_recovery " +
	"watch_complete watch_ordered write_once write_rights"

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

// Exemptions returns all exemptions, including those for states from which Raft itself cannot recover.
func Exemptions() []Exemption { return slices.Clone(exemptions) }

// exempt reports whether the faults so far exempt the named invariant.
func (t *checker) exempt(name string) bool {
	return slices.ContainsFunc(exemptions, func(x Exemption) bool {
		return slices.Contains(strings.Fields(x.Invariants), name) && x.applies(t)
	})
}
