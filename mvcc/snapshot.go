package mvcc

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strconv"

	bolt "go.etcd.io/bbolt"
)

// Snapshot commits and returns a copy of the backend to send to another member. All commits are durable in the copy,
// even those whose fsync was lost.
func (s *Store) Snapshot() (*Backend, error) {
	if err := s.Commit(); err != nil {
		return nil, err
	}
	c, err := s.backend.Clone()
	if err == nil && c.image != nil {
		err = c.image.verify()
	}
	if err != nil {
		return nil, s.fail(err)
	}
	c.durable = nil
	return c, nil
}

// WriteSnapshot writes the db file as of the last commit, followed by its SHA-256, like etcdctl snapshot save.
func (b *Backend) WriteSnapshot(w io.Writer) (int64, error) {
	sum := sha256.New()
	n, err := b.WriteTo(io.MultiWriter(w, sum))
	if err != nil {
		return n, err
	}
	more, err := w.Write(sum.Sum(nil))
	return n + int64(more), err
}

// SnapshotStatus holds the fields that etcdutl snapshot status prints.
type SnapshotStatus struct {
	Hash      uint32 // CRC of all buckets
	Revision  int64
	TotalKey  int   // number of keys that are not deleted
	TotalSize int64 // size of the database in bytes, excluding the trailing SHA-256
	Version   string
}

// ReadSnapshotStatus returns the status of the snapshot or db file in data. It makes a temporary copy in dir.
func ReadSnapshotStatus(dir string, data []byte) (status SnapshotStatus, err error) {
	b, err := openAsIs(dir, data)
	if err != nil {
		return SnapshotStatus{}, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	err = b.view(func(tx *bolt.Tx) error {
		status.TotalSize = tx.Size()
		if err := checkEtcdSchema(tx); err != nil {
			return err
		}
		return status.read(tx)
	})
	return status, err
}

// read fills in s by scanning all buckets in order.
func (s *SnapshotStatus) read(tx *bolt.Tx) error {
	live := map[string]bool{}
	err := tx.ForEach(func(name []byte, b *bolt.Bucket) error {
		s.Hash = crc32.Update(s.Hash, castagnoli, name)
		return b.ForEach(func(k, v []byte) error {
			s.Hash = crc32.Update(s.Hash, castagnoli, k)
			s.Hash = crc32.Update(s.Hash, castagnoli, v)
			if string(name) != bucketKey {
				return nil
			}
			c, err := parseRow(k, v)
			if err != nil {
				return fmt.Errorf("%w: key bucket: %w", ErrDamaged, err)
			}
			s.Revision = c.rev.Main
			if c.Delete {
				delete(live, string(c.KV.Key))
			} else {
				live[string(c.KV.Key)] = true
			}
			return nil
		})
	})
	s.TotalKey = len(live)
	if meta := tx.Bucket([]byte(bucketMeta)); meta != nil {
		s.Version = string(meta.Get([]byte(metaStorageVersion)))
	}
	return err
}

// Member is the JSON value that etcd stores in the members bucket.
type Member struct {
	ID         uint64   `json:"id"`
	PeerURLs   []string `json:"peerURLs"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
}

// RestoreOptions describes the cluster that a snapshot is restored into.
type RestoreOptions struct {
	Members       []Member
	BumpRevision  int64 // amount to add to the revision, so that clients do not see it decrease
	MarkCompacted bool  // whether to mark everything before the bumped revision as compacted
}

// RestoreSnapshot prepares the file for a member of a new cluster, like etcdutl snapshot restore. It keeps the keys,
// replaces the members with o.Members, and sets the consistent index to that of a log with one entry per member, in
// term 1.
func (b *Backend) RestoreSnapshot(o RestoreOptions) error {
	switch {
	case len(o.Members) == 0:
		return errors.New("a restored cluster needs at least one member")
	case o.BumpRevision < 0:
		return fmt.Errorf("bump revision %d: want a number above 0", o.BumpRevision)
	case o.MarkCompacted != (o.BumpRevision > 0):
		return errors.New("mark-compacted and bump-revision must be used together")
	}
	return b.write(func(w *rowWriter) error {
		if err := w.replaceMembers(o.Members); err != nil || o.BumpRevision == 0 {
			return err
		}
		return w.bumpRevision(o.BumpRevision)
	})
}

// replaceMembers writes the members, the ConfState and the consistent index of a new cluster.
func (w *rowWriter) replaceMembers(members []Member) error {
	for _, name := range [...]Bucket{BucketMembers, BucketMembersRemoved} {
		if err := w.clear(string(name)); err != nil {
			return err
		}
	}
	var conf struct {
		Voters    []uint64 `json:"voters"`
		AutoLeave bool     `json:"auto_leave"`
	}
	for _, m := range members {
		conf.Voters = append(conf.Voters, m.ID)
		if err := w.setJSON(string(BucketMembers), strconv.FormatUint(m.ID, 16), m); err != nil {
			return err
		}
	}
	slices.Sort(conf.Voters)
	if err := w.setJSON(bucketMeta, metaConfState, conf); err != nil {
		return err
	}
	index := binary.BigEndian.AppendUint64(nil, uint64(len(members)))
	if err := w.set(bucketMeta, []byte(metaConsistentIndex), index); err != nil {
		return err
	}
	return w.set(bucketMeta, []byte(metaTerm), binary.BigEndian.AppendUint64(nil, 1))
}

func (w *rowWriter) setJSON(bucket, key string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return w.set(bucket, []byte(key), text)
}

// clear removes all rows of a bucket.
func (w *rowWriter) clear(bucket string) error {
	b, err := w.bucket(bucket)
	if err != nil {
		return err
	}
	var keys [][]byte
	if err := b.ForEach(func(k, _ []byte) error { keys = append(keys, bytes.Clone(k)); return nil }); err != nil {
		return err
	}
	for _, k := range keys {
		if err := w.remove(bucket, k); err != nil {
			return err
		}
	}
	return nil
}

// bumpRevision appends an empty row at the bumped revision and schedules a compaction at that revision.
func (w *rowWriter) bumpRevision(by int64) error {
	b, err := w.bucket(bucketKey)
	if err != nil {
		return err
	}
	var last Revision
	if k, _ := b.Cursor().Last(); k != nil {
		if last, _, err = parseRowKey(k); err != nil {
			return fmt.Errorf("%w: key bucket: %w", ErrDamaged, err)
		}
	}
	if last.Main > lastRevision-by {
		return fmt.Errorf("bump revision %d: too large for a snapshot at revision %d", by, last.Main)
	}
	row := appendRowKey(nil, Revision{Main: last.Main + by}, false)
	if err := w.add(row, nil); err != nil {
		return err
	}
	return w.set(bucketMeta, []byte(metaScheduledCompact), row)
}
