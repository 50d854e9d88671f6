package wal

// Rules disables individual WAL rules for teaching. The zero value enables them all.
type Rules struct {
	// SkipChecksums accepts records regardless of their checksums.
	SkipChecksums bool `rule:"wal-checksums" source:"etcd decoder.decodeRecord"`
	// BreakChain accepts a segment that does not continue the CRC chain of the previous one.
	BreakChain bool `rule:"wal-chain" source:"etcd wal.ReadAll, ErrCRCMismatch"`
	// NoRepair rejects a torn tail like any other damage.
	NoRepair bool `rule:"wal-repair-torn" source:"etcd wal.Repair"`
	// TruncateAtDamage truncates the WAL at any damage, not only at a torn tail.
	TruncateAtDamage bool `rule:"wal-cut-only-torn" source:"etcd wal.Repair, decoder.isTornEntry"`
	// KeepTail leaves the bytes of a torn tail in place instead of zeroing them.
	KeepTail bool `rule:"wal-zero-tail" source:"etcd wal.ReadAll, fileutil.ZeroToEnd"`
	// NoDirSync skips the fsync of the directory.
	NoDirSync bool `rule:"wal-directory-fsync" source:"etcd wal.cut"`
	// NoSegmentHeader omits the metadata and the HardState from new segments.
	NoSegmentHeader bool `rule:"wal-segment-head" source:"etcd wal.cut"`
	// NoEntrySync stops Save from requesting an fsync for new entries.
	NoEntrySync bool `rule:"wal-sync-entries" source:"etcd raft.MustSync"`
	// NoVoteSync stops Save from requesting an fsync for a new term or vote.
	NoVoteSync bool `rule:"wal-sync-vote" source:"etcd raft.MustSync"`
	// NoSync turns Sync into a no-op.
	NoSync bool `rule:"fsync" source:"etcd --unsafe-no-fsync"`
	// LateCommit writes the commit index after all entries of the same Save, as etcd does.
	LateCommit bool `rule:"wal-commit-before-config" source:"Raft thesis §4.1; etcd writes it last"`
}
