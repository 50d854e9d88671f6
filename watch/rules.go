package watch

// Rules disables safety rules of the hub, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// a watcher that starts at a past revision is treated as synced
	JoinWithoutCatchUp bool `rule:"watch-catches-up" source:"etcd watchableStore.watch"`
	// progress notifications are sent to watchers that are not synced
	ProgressWhenUnsynced bool `rule:"watch-progress-synced" source:"etcd progressIfSync; issue 15220"`
	// responses are dropped when the buffer is full
	DropWhenFull bool `rule:"watch-victim-retries" source:"etcd watchableStore.notify; issue 17529"`
	// a watcher at a compacted revision skips ahead instead of being cancelled
	SkipCompacted bool `rule:"watch-compacted-cancels" source:"etcd watcherGroup.choose; issue 17529"`
	// watchers remain synced after a snapshot is applied
	RestoreAsSynced bool `rule:"watch-restore-resyncs" source:"etcd watchableStore.Restore; issue 15271"`
	// a watcher that starts at a future revision receives earlier events
	IgnoreFutureStartRev bool `rule:"watch-future-waits" source:"etcd issue 20221"`
	// the events of one revision may be split across responses
	SplitRevisions bool `rule:"watch-whole-revisions" source:"etcd watchBatch"`
	// a revision becomes readable before watchers are notified of it
	NotifyLate bool `rule:"watch-notified-first" source:"etcd watchableStoreTxnWrite.End"`
}
