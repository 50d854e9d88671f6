package watch

// Rules disables safety rules of the hub, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// JoinWithoutCatchUp treats a watcher that starts at a past revision as synced.
	JoinWithoutCatchUp bool `rule:"watch-catches-up" source:"etcd watchableStore.watch"`
	// ProgressWhenUnsynced sends progress notifications to watchers that are not synced.
	ProgressWhenUnsynced bool `rule:"watch-progress-synced" source:"etcd progressIfSync; issue 15220"`
	// DropWhenFull drops a response when the watcher's buffer is full.
	DropWhenFull bool `rule:"watch-victim-retries" source:"etcd watchableStore.notify; issue 17529"`
	// SkipCompacted makes a watcher at a compacted revision skip ahead instead of being cancelled.
	SkipCompacted bool `rule:"watch-compacted-cancels" source:"etcd watcherGroup.choose; issue 17529"`
	// RestoreAsSynced keeps watchers synced after a snapshot is applied.
	RestoreAsSynced bool `rule:"watch-restore-resyncs" source:"etcd watchableStore.Restore; issue 15271"`
	// IgnoreFutureStartRev delivers earlier events to a watcher that starts at a future revision.
	IgnoreFutureStartRev bool `rule:"watch-future-waits" source:"etcd issue 20221"`
	// SplitRevisions allows the events of one revision to be split across responses.
	SplitRevisions bool `rule:"watch-whole-revisions" source:"etcd watchBatch"`
	// NotifyLate makes a revision readable before watchers are notified of it.
	NotifyLate bool `rule:"watch-notified-first" source:"etcd watchableStoreTxnWrite.End"`
}
