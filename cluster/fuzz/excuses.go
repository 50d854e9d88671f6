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

// faults is what went wrong in a run, as far as it can excuse a broken promise or has to be ended.
type faults struct {
	met      []fault.Kind // whatever was done to the world
	ruined   []raft.ID    // members whose disk may have lost what they promised, or half a record
	lied     bool         // a disk said that it had stored what it had not
	unsynced bool         // an fsync was made to fail
	lease    bool         // reads trusted a lease
	again    bool         // revisions were given away twice
	copied   bool         // a request came twice to the leader
	emptied  []raft.ID    // members whose files were deleted
	forgot   bool         // one of them came back under its old name
}

// note takes a change down that led to v.
func (f *faults) note(x *fault.Change, v *state.View) {
	f.met = append(f.met, x.Kind)
	switch x.Kind {
	case fault.Restored: // what was lost does not matter any more, but a bad disk stays one
		f.ruined, f.again = nil, f.again || x.Bump == 0
		for _, m := range v.Members {
			if slices.ContainsFunc(m.Disk.Faults, loses) {
				f.ruined = append(f.ruined, m.ID)
			}
		}
	case fault.MessageDuplicated:
		f.copied = f.copied || slices.ContainsFunc(v.InFlight, func(m transport.InFlight) bool {
			return m.Duplicate && m.Type == raft.MsgProp
		})
	case fault.Wiped:
		f.ruined = append(f.ruined, x.Members...)
		f.emptied = append(f.emptied, x.Members...)
	case fault.Started:
		f.forgot = f.forgot || x.ReplacedData || x.ForceNewCluster || slices.ContainsFunc(x.Members, func(id raft.ID) bool {
			return slices.Contains(f.emptied, id) && v.Members[id-1].Up
		})
	case fault.LeaseReadsEnabled:
		f.lease = true
	case fault.DiskFaulty:
		switch x.Disk {
		case fault.DiskLoseFsync, fault.DiskMisdirect, fault.DiskFlip:
			f.lied = true
		case fault.DiskFsyncError:
			f.unsynced = true
		default:
			return
		}
		f.ruined = append(f.ruined, x.Members...)
	}
}

// loses says whether a fault can still cost a disk what it was given.
func loses(f disk.Fault) bool {
	return f.Kind == disk.SyncError || f.Kind == disk.LostSync || f.Kind == disk.Misdirect
}

// Excuse is a fault that may cost promises, whatever the program does. All else must hold.
type Excuse struct {
	Code     string // package i18n has the words
	Promises string // names

	met func(*trial) bool
}

// forgotten are the promises that rest on what members have stored.
const forgotten = "commit_monotonic conf_safety durability durable_quorum election_safety leader_completeness " +
	"lease_keys " +
	"lease_lifetime lease_remaining linearizable lock_fencing log_matching raft_contract read_values " +
	"revision_dense same_conf same_state snapshot_safety state_machine_safety vote_once vote_quorum wal_recovery " +
	"watch_complete watch_ordered write_once write_rights"

// excuses is the whole table.
var excuses = []Excuse{
	{"lie", forgotten, func(t *trial) bool { return t.lied }},
	{"wiped", forgotten, func(t *trial) bool { return t.forgot }},
	{
		"fsync",
		"commit_monotonic durability durable_quorum leader_completeness raft_contract read_values " +
			"revision_dense same_conf same_state state_machine_safety wal_recovery",
		func(t *trial) bool { return t.unsynced },
	},
	{"revisions", "watch_complete watch_ordered", func(t *trial) bool { return t.again }},
	{"copy", "write_once", func(t *trial) bool { return t.copied }},
	{"lease", "linearizable", func(t *trial) bool { return t.lease }},
	{"lost", "recovers", func(t *trial) bool {
		return slices.ContainsFunc(t.Excused, func(b Broken) bool { return b.Name == "raft_contract" })
	}},
	{"majority", "recovers", func(t *trial) bool { return t.lost() }},
	{"removal", "recovers", func(t *trial) bool { return t.unheard() }},
}

// Excuses lists which fault excuses which promise, and which dead ends are Raft's own.
func Excuses() []Excuse { return slices.Clone(excuses) }

// excused says whether the faults of the run so far explain a broken promise.
func (t *trial) excused(promise string) bool {
	return slices.ContainsFunc(excuses, func(x Excuse) bool {
		return slices.Contains(strings.Fields(x.Promises), promise) && x.met(t)
	})
}
