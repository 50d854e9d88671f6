// Package auth implements etcd's auth store: the users, roles and permissions of one member.
//
// Users and roles are replicated through the Raft log. Methods that change them return backend rows, which the caller
// must write in the same transaction as the entry being applied. Tokens are kept in memory only and are lost on
// restart.
//
// The package is deterministic: the caller supplies the time, in units of its choice, and all random bytes. It does not
// depend on packages mvcc or raft.
//
// Start reading at store.go, then check.go (authorization) and permission.go (the permission cache).
package auth
