package config

// Names of the snapshot rules.
const (
	RuleSnapshotFileFirst = "snapshot-before-record"
	RuleSnapshotIndex     = "snapshot-index-of-database"
	RuleDatabaseCovers    = "database-covers-snapshot"
	RuleKeepCatchUp       = "keep-catch-up-entries"
	RuleKeepWhileSending  = "keep-log-while-sending"
)

// SnapshotRules lists the rules for snapshots and log compaction.
var SnapshotRules = []Rule{
	{Name: RuleSnapshotFileFirst, Source: "etcd storage.SaveSnap, Release"},
	{Name: RuleSnapshotIndex, Source: "etcd createMergedSnapshotMessage"},
	{Name: RuleDatabaseCovers, Source: "etcd recoverSnapshotBackend"},
	{Name: RuleKeepCatchUp, Source: "etcd --snapshot-catchup-entries"},
	{Name: RuleKeepWhileSending, Source: "etcd compactRaftLog, inflightSnapshots"},
}
