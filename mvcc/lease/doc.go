// Package lease implements etcd's lessor, which tracks the TTL and the attached keys of each lease.
//
// Leases expire only on the primary lessor, which is the leader's. Expiry itself deletes nothing: the leader proposes a
// revoke, and every member deletes the keys when it applies that entry. Methods that change persistent state return
// backend rows, which the caller must write in the same transaction as the entry being applied.
//
// The caller supplies the time, in units of its choice. The package does not depend on packages mvcc or raft.
//
// Start reading at lessor.go, then promote.go (leader changes), expiry.go and checkpoint.go.
package lease
