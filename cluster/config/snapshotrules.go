package config

// Names of the snapshot rules.
const (
	RuleSnapshotFileFirst      = "snapshot-before-record"
	RuleSnapshotIndex          = "snapshot-index-of-database"
	RuleBackendCoversSnapshot  = "database-covers-snapshot"
	RuleSnapshotCatchUpEntries = "keep-catch-up-entries"
	RuleRetainLogForSnapshot   = "keep-log-while-sending"
)

// SnapshotRules lists the rules for snapshots and log compaction.
var SnapshotRules = []Rule{
	{Name: RuleSnapshotFileFirst, Source: "etcd storage.SaveSnap, Release"},
	{Name: RuleSnapshotIndex, Source: "etcd createMergedSnapshotMessage"},
	{Name: RuleBackendCoversSnapshot, Source: "etcd recoverSnapshotBackend"},
	{Name: RuleSnapshotCatchUpEntries, Source: "etcd --snapshot-catchup-entries"},
	{Name: RuleRetainLogForSnapshot, Source: "etcd compactRaftLog, inflightSnapshots"},
}
