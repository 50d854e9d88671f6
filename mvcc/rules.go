package mvcc

// Rules disables safety rules of the store, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// each change in a transaction gets its own main revision
	RevisionPerChange bool `rule:"txn-one-revision" source:"etcd storeTxnWrite"`
	// a transaction without changes also increments the revision
	AlwaysBumpRevision bool `rule:"revision-counts-changes" source:"etcd storeTxnWrite.End"`
	// a read at a past revision returns the latest version
	ReadNewest bool `rule:"read-at-revision" source:"etcd keyIndex.get"`
	// a read below the compacted revision is served from the remaining data
	ReadCompacted bool `rule:"compacted-reads-fail" source:"etcd ErrCompacted"`
	// compaction removes the version that is current at the compacted revision
	DropNewest bool `rule:"compact-keeps-newest" source:"etcd keyIndex.compact"`
	// compaction removes a tombstone at the compacted revision
	DropTombstone bool `rule:"compact-keeps-tombstone" source:"etcd issues 18089, 19179"`
	// compaction deletes rows without first persisting scheduledCompactRev
	NoScheduledCompactRev bool `rule:"compact-schedule-first" source:"etcd kvstore.go updateCompactRev; issue 17780"`
	// compaction persists finishedCompactRev before it deletes rows
	EarlyFinishedCompactRev bool `rule:"compact-finish-last" source:"etcd kvstore_compaction.go; issue 17780"`
	// the consistent index of the latest entry is committed before that entry's changes
	EarlyConsistentIndex bool `rule:"consistent-index-in-transaction" source:"etcd OnPreCommitUnsafe; issue 13766"`
	// other buckets are committed before the key bucket, in a separate transaction
	SeparateBucketCommit bool `rule:"one-transaction-in-file" source:"etcd lessor.Revoke"`
	// deleting a row does not force an immediate commit
	NoCommitAfterDeletes bool `rule:"deletes-commit-at-once" source:"etcd batch_tx.go Unlock"`
	// defragmentation rewrites the file in place
	DefragInPlace bool `rule:"defrag-copy-and-rename" source:"etcd backend.go defrag; issue 14685"`
}
