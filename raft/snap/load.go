package snap

import (
	"slices"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// BrokenFile is a snapshot file that could not be read and was renamed to NAME.broken.
type BrokenFile struct {
	Name string
	Err  error
}

// LoadNewestAvailable returns the newest snapshot that matches one of records (see wal.ValidSnapshotEntries). A file
// without a record is left by a member that crashed before writing the record. As in etcd, unreadable files are renamed
// and skipped. It returns ErrNoSnapshot if no file matches.
func LoadNewestAvailable(d wal.Disk, records []raft.SnapshotMeta) (raft.Snapshot, []BrokenFile, error) {
	var broken []BrokenFile
	for _, name := range List(d) {
		s, err := Read(d, name)
		if err != nil {
			broken = append(broken, BrokenFile{Name: name, Err: err})
			if err := d.Rename(name, name+".broken"); err != nil {
				return raft.Snapshot{}, broken, err
			}
			continue
		}
		if slices.ContainsFunc(records, func(r raft.SnapshotMeta) bool {
			return r.Term == s.Meta.Term && r.Index == s.Meta.Index
		}) {
			return s, broken, nil
		}
	}
	return raft.Snapshot{}, broken, ErrNoSnapshot
}

// Read reads and decodes a snapshot file without modifying the disk.
func Read(d wal.Disk, name string) (raft.Snapshot, error) {
	data, err := read(d, name)
	if err != nil {
		return raft.Snapshot{}, err
	}
	return Decode(data)
}
