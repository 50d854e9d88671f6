package snap

import (
	"slices"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// Write writes a snapshot file to the page cache. As in etcd, the file has its final name from the start, and an
// incomplete one is detected by its checksum. Call Sync before writing the snapshot record to the WAL.
func Write(d wal.Disk, s *raft.Snapshot) (name string, err error) {
	if s.Meta.Index == 0 {
		return "", ErrEmptySnapshot
	}
	name = Name(s.Meta)
	return name, write(d, name, Encode(s))
}

// write creates a file, or overwrites one left by an earlier crash.
func write(d wal.Disk, name string, data []byte) error {
	if slices.Contains(d.Names(), name) {
		if err := d.Truncate(name, 0); err != nil {
			return err
		}
	} else if err := d.Create(name); err != nil {
		return err
	}
	return d.WriteAt(name, 0, data)
}

// Sync makes a file and its directory entry durable. etcd syncs only the file, which suffices on common file systems.
func Sync(d wal.Disk, name string) error {
	if err := d.SyncFile(name); err != nil {
		return err
	}
	return d.SyncDir()
}

// Purge removes the oldest files of each kind until only keep remain, and returns their names.
func Purge(d wal.Disk, keep int) (removed []string, err error) {
	for _, kind := range []string{suffix, dbSuffix} {
		names := withSuffix(d, kind)
		for len(names) > max(keep, 0) {
			oldest := names[len(names)-1]
			if err := d.Remove(oldest); err != nil {
				return removed, err
			}
			removed, names = append(removed, oldest), names[:len(names)-1]
		}
	}
	return removed, nil
}
