// Package snap stores Raft snapshots in etcd's file format on a wal.Disk.
//
// A member writes the .snap file first, then the snapshot record in the WAL, and purges old segments last. Every record
// therefore has a file, and a restart ignores files without a record. A database received from the leader is stored as
// a .snap.db file, which is renamed into place once it is complete.
//
// Start reading at file.go (names and encoding), then save.go, load.go and db.go. membership.go encodes the snapshot's
// data.
package snap
