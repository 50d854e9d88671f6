package snap

import (
	"fmt"
	"strconv"
	"strings"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

const dbSuffix = ".snap.db"

// DBName returns etcd's file name for the database received with the snapshot at index.
func DBName(index raft.Index) string { return fmt.Sprintf("%016x%s", uint64(index), dbSuffix) }

// ReleaseDBs removes the databases of snapshots before index, which no restart needs, and returns their names.
func ReleaseDBs(d wal.Disk, index raft.Index) (removed []string, err error) {
	for _, name := range withSuffix(d, dbSuffix) {
		n, err := strconv.ParseUint(strings.TrimSuffix(name, dbSuffix), 16, 64)
		if err != nil || raft.Index(n) >= index {
			continue
		}
		if err := d.Remove(name); err != nil {
			return removed, err
		}
		removed = append(removed, name)
	}
	return removed, nil
}
