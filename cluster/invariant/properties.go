package invariant

import "slices"

// Info holds the name of an invariant and the paper or document that states it. Its description is in package i18n.
type Info struct{ Name, Source string }

// property identifies an invariant. It is an index into infos.
type property int

// The invariants, in the order returned by Names.
const (
	electionSafety property = iota
	voteOnce
	voteQuorum
	leaderAppendOnly
	logMatching
	leaderCompleteness
	stateMachineSafety
	commitMonotonic
	durableQuorum
	persistBeforeSend
	walRecovery
	stopOnDiskError
	revisionDense
	durability
	linearizable
	readValues
	writeOnce
	writeRights
	watchOrdered
	watchComplete
	sameState
	sameConf
	leaseLifetime
	leaseKeys
	leaseRemaining
	raftContract
	snapshotSafety
	confSafety
	lockFencing
)

var infos = [...]Info{
	electionSafety:     {"election_safety", "Raft §5.2, figure 3"},
	voteOnce:           {"vote_once", "Raft §5.2"},
	voteQuorum:         {"vote_quorum", "Raft §5.2"},
	leaderAppendOnly:   {"leader_append_only", "Raft §5.3, figure 3"},
	logMatching:        {"log_matching", "Raft §5.3, figure 3"},
	leaderCompleteness: {"leader_completeness", "Raft §5.4, figure 3"},
	stateMachineSafety: {"state_machine_safety", "Raft §5.4.3, figure 3"},
	commitMonotonic:    {"commit_monotonic", "Raft §5.3, figure 2"},
	durableQuorum:      {"durable_quorum", "Raft §5.3"},
	persistBeforeSend:  {"persist_before_send", "Raft §5, figure 2"},
	walRecovery:        {"wal_recovery", "etcd WAL.ReadAll"},
	stopOnDiskError:    {"stop_on_disk_error", "etcd raft loop (Fatal); Rebello et al., ATC'20"},
	revisionDense:      {"revision_dense", "etcd API guarantees"},
	durability:         {"durability", "etcd API guarantees: durability"},
	linearizable:       {"linearizable", "etcd API guarantees: strict serializability"},
	readValues:         {"read_values", "etcd API guarantees: revisions"},
	writeOnce:          {"write_once", "etcd clientv3 isSafeRetryMutableRPC"},
	writeRights:        {"write_rights", "etcd authApplierV3; issues 14571, 11651"},
	watchOrdered:       {"watch_ordered", "etcd API guarantees: watch"},
	watchComplete:      {"watch_complete", "etcd API guarantees: watch"},
	sameState:          {"same_state", "etcd corruption check"},
	sameConf:           {"same_conf", "Raft §6, etcd ConfState"},
	leaseLifetime:      {"lease_lifetime", "etcd lease guarantees"},
	leaseKeys:          {"lease_keys", "etcd lessor.Revoke"},
	leaseRemaining:     {"lease_remaining", "etcd issues 13491, 17132"},
	raftContract:       {"raft_contract", "etcd raft"},
	snapshotSafety:     {"snapshot_safety", "Raft §7"},
	confSafety:         {"conf_safety", "Raft thesis §4"},
	lockFencing:        {"lock_fencing", "etcd concurrency Mutex.IsOwner; Kleppmann, How to do distributed locking"},
}

// Names returns the invariants that a Checker checks.
func Names() []Info { return slices.Clone(infos[:]) }
