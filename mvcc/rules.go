package mvcc

// Rules disables safety rules of the store, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// RevisionPerChange gives each change in a transaction its own main revision.
	RevisionPerChange bool `rule:"txn-one-revision" source:"etcd storeTxnWrite"`
	// AlwaysBumpRevision increments the revision even for a transaction without changes.
	AlwaysBumpRevision bool `rule:"revision-counts-changes" source:"etcd storeTxnWrite.End"`
	// ReadNewest makes a read at a past revision return the latest version.
	ReadNewest bool `rule:"read-at-revision" source:"etcd keyIndex.get"`
	// ReadCompacted serves a read below the compacted revision from the remaining data instead of failing it.
	ReadCompacted bool `rule:"compacted-reads-fail" source:"etcd ErrCompacted"`
	// DropNewest makes compaction remove the version that is current at the compacted revision.
	DropNewest bool `rule:"compact-keeps-newest" source:"etcd keyIndex.compact"`
	// DropTombstone makes compaction remove a tombstone at the compacted revision.
	DropTombstone bool `rule:"compact-keeps-tombstone" source:"etcd issues 18089, 19179"`
	// NoScheduledCompactRev makes compaction delete rows without first persisting scheduledCompactRev.
	NoScheduledCompactRev bool `rule:"compact-schedule-first" source:"etcd kvstore.go updateCompactRev; issue 17780"`
	// EarlyFinishedCompactRev makes compaction persist finishedCompactRev before it deletes rows.
	EarlyFinishedCompactRev bool `rule:"compact-finish-last" source:"etcd kvstore_compaction.go; issue 17780"`
	// EarlyConsistentIndex commits the consistent index of the latest entry before that entry's changes.
	EarlyConsistentIndex bool `rule:"consistent-index-in-transaction" source:"etcd OnPreCommitUnsafe; issue 13766"`
	// SeparateBucketCommit commits the other buckets before the key bucket, in a separate transaction.
	SeparateBucketCommit bool `rule:"one-transaction-in-file" source:"etcd lessor.Revoke"`
	// NoCommitAfterDeletes stops the deletion of a row from forcing an immediate commit.
	NoCommitAfterDeletes bool `rule:"deletes-commit-at-once" source:"etcd batch_tx.go Unlock"`
	// DefragInPlace makes defragmentation rewrite the file in place instead of replacing it with a copy.
	DefragInPlace bool `rule:"defrag-copy-and-rename" source:"etcd backend.go defrag; issue 14685"`
}
