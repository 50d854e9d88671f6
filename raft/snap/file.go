package snap

import (
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"etcdscope/raft"
	"etcdscope/raft/raftpb"
	"etcdscope/raft/wal"

	"google.golang.org/protobuf/encoding/protowire"
)

// Errors returned by this package. The messages are etcd's.
var (
	ErrNoSnapshot    = errors.New("snap: no available snapshot")
	ErrEmptySnapshot = errors.New("snap: empty snapshot")
	ErrCRCMismatch   = errors.New("snap: crc mismatch")
)

// MaxFiles is the number of files of each kind that etcd retains by default (--max-snapshots).
const MaxFiles = 5

const suffix = ".snap"

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Name returns etcd's name for a snapshot file, made of the term and the index.
func Name(m raft.SnapshotMeta) string {
	return fmt.Sprintf("%016x-%016x%s", uint64(m.Term), uint64(m.Index), suffix)
}

// List returns the names of the snapshot files, newest first.
func List(d wal.Disk) []string { return withSuffix(d, suffix) }

func withSuffix(d wal.Disk, suffix string) []string {
	names := slices.DeleteFunc(slices.Clone(d.Names()), func(name string) bool { return !strings.HasSuffix(name, suffix) })
	slices.Sort(names)
	slices.Reverse(names)
	return names
}

// Encode returns the content of a snapshot file: a snappb.Snapshot, which holds a raftpb.Snapshot and its checksum.
func Encode(s *raft.Snapshot) []byte {
	data := raftpb.AppendSnapshot(nil, s)
	b := raftpb.AppendUint(nil, 1, uint64(crc32.Checksum(data, castagnoli)))
	b = protowire.AppendTag(b, 2, protowire.BytesType)
	return protowire.AppendBytes(b, data)
}

// Decode decodes the content of a snapshot file. Data is a subslice of b.
func Decode(b []byte) (raft.Snapshot, error) {
	var sum uint32
	var data []byte
	err := raftpb.EachField(b, func(num protowire.Number, v uint64, p []byte) error {
		switch {
		case num == 1 && p == nil:
			sum = uint32(v) // protobuf also truncates to 32 bits
		case num == 2 && p != nil:
			data = p
		default:
			return raftpb.ErrField
		}
		return nil
	})
	switch {
	case err != nil:
		return raft.Snapshot{}, fmt.Errorf("snap: %w", err)
	case sum == 0 || len(data) == 0:
		return raft.Snapshot{}, ErrEmptySnapshot
	case sum != crc32.Checksum(data, castagnoli):
		return raft.Snapshot{}, ErrCRCMismatch
	}
	s, err := raftpb.DecodeSnapshot(data)
	if err != nil {
		return raft.Snapshot{}, fmt.Errorf("snap: %w", err)
	}
	return s, nil
}

// read returns the content of a file, including the trailing zeros that ReadFile may omit.
func read(d wal.Disk, name string) ([]byte, error) {
	data, err := d.ReadFile(name)
	if err != nil {
		return nil, err
	}
	size, err := d.Size(name)
	if err != nil {
		return nil, err
	}
	return append(data, make([]byte, max(0, size-int64(len(data))))...), nil
}
