// Package raftpb encodes and decodes the types of package raft in etcd's protobuf wire format, byte for byte.
//
// Zero values are written as in etcd 3.7: the fields of HardState, the index and term of snapshots and entries, and
// auto_leave are always present, and the entry type only if it is not EntryNormal. Older versions write all fields. The
// decoders accept missing fields, except where noted. Unlike etcd, they reject unknown fields, because the input may be
// corrupt.
package raftpb
