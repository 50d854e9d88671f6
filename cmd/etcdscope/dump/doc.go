// Package dump prints a member's WAL records and backend database as text or JSON. It reads the data directories of
// both etcdscope and etcd, even while a member is running, and never modifies them.
//
// directory.go locates the files, wal.go and request.go print the WAL, db.go and row.go print the database, and line.go
// quotes and escapes untrusted bytes.
package dump
