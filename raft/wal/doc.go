// Package wal implements a write-ahead log for Raft entries and HardState in etcd's file format.
//
// Save does not sync: the caller decides when to call Sync, and may crash before it does. The package never reads a
// clock, and the only damage that it repairs is a torn write at the end of the log.
//
// Start reading at record.go (framing and the CRC chain) and payload.go (record contents). Writing is in wal.go and
// segment.go; recovery is in decode.go, damage.go, replay.go and open.go. release.go purges old segments, walk.go
// iterates over records, including damaged ones, and rules.go lists the rules that can be disabled.
package wal
