// Package mvcc implements etcd's multi-version key-value store.
//
// An in-memory B-tree index maps each key to its revisions. Values are stored in a bbolt file with etcd's buckets and
// encodings, and writes are buffered until the next batch commit. As in etcd, reads and watchers are served from the
// index, the buffer and the file. An additional in-memory history is used only by views.
//
// All state is copy-on-write: views and clones share the index, history, buffer and file pages with the store.
//
// The package does not read the clock or start goroutines; the caller decides when to commit. Files are validated
// before bbolt opens them, because a corrupt file can make bbolt panic, hang or crash the process.
//
// Start reading at revision.go, keyindex.go, store.go and backend.go, then txnapply.go, compact.go and defrag.go. Disk
// faults are simulated in device.go and crash.go. The safety rules that can be disabled are listed in rules.go.
package mvcc
