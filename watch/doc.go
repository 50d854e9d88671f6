// Package watch implements etcd's watchable store, which delivers the changes of an mvcc.Store in order and without
// gaps.
//
// Synced watchers receive each change as it is applied. Unsynced watchers catch up from the store during sync rounds. A
// watcher whose buffer is full becomes a victim until the buffer has space again. The package does not read the clock
// or start goroutines; the caller decides when to run a sync round.
//
// Start reading at hub.go, then notify.go (synced watchers), sync.go (unsynced watchers and victims) and progress.go.
package watch
