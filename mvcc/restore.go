package mvcc

import (
	"encoding/binary"
	"fmt"

	bolt "go.etcd.io/bbolt"
)

// Open opens a store on b with all safety rules enabled. See [OpenWith].
func Open(b *Backend) (*Store, error) { return OpenWith(b, Rules{}) }

// OpenWith opens a store on b, rebuilding the index from the key bucket as etcd does at startup. An unfinished
// compaction is rescheduled, and CompactStep runs it again from the beginning.
func OpenWith(b *Backend, r Rules) (*Store, error) {
	if err := b.abandonDefrag(); err != nil {
		return nil, err
	}
	s := &Store{backend: b, rules: r, index: newTreeIndex(), revision: 1, compacted: -1, finished: -1}
	if b.image == nil && b.db == nil && !b.closed {
		s.committed = s.revision
		return s, nil // the backend is empty, so avoid creating its file
	}
	if err := b.view(s.restore); err != nil {
		return nil, err
	}
	s.markFile()
	return s, nil
}

// lastRevision is the highest revision accepted in a file. It leaves enough headroom that the revision cannot overflow.
const lastRevision = maxRevision - 1<<40

// restore reads the meta bucket and then every row of the key bucket.
func (s *Store) restore(tx *bolt.Tx) error {
	meta, key := tx.Bucket([]byte(bucketMeta)), tx.Bucket([]byte(bucketKey))
	if meta == nil || key == nil {
		return fmt.Errorf("%w: bucket %q or %q is missing", ErrDamaged, bucketKey, bucketMeta)
	}
	if err := s.restoreMeta(meta); err != nil {
		return fmt.Errorf("%w: meta bucket: %w", ErrDamaged, err)
	}
	var rows arena
	c := key.Cursor()
	for k, v := c.First(); k != nil; k, v = c.Next() {
		if err := s.restoreRow(k, v, &rows); err != nil {
			return fmt.Errorf("%w: key bucket: %w", ErrDamaged, err)
		}
	}
	if max(s.revision, s.compacted) > lastRevision {
		return fmt.Errorf("%w: revision %d is too large", ErrDamaged, max(s.revision, s.compacted))
	}
	if s.revision = max(s.revision, s.compacted); s.finished < s.compacted {
		s.startCompaction(compaction{rev: s.compacted, prev: s.finished})
	}
	s.committed = s.revision
	return nil
}

// restoreArena is the size in bytes of the memory blocks into which rows are copied at startup. It is small, because a
// single row retained by the history keeps its whole block alive.
const restoreArena = 4 << 10

func (s *Store) restoreRow(k, v []byte, rows *arena) error {
	c, err := parseRowCopy(k, v, rows, restoreArena)
	if err != nil {
		return err
	}
	if c.rev.Main > s.revision {
		s.history.seal()
	}
	s.index.restore(&c)
	s.revision = max(s.revision, c.rev.Main)
	if len(c.KV.Key) == 0 { // placeholder row written by bumpRevision
		return nil
	}
	d := digest(0).change(&c)
	s.history.append(&c, d)
	s.digest += d
	return nil
}

// restoreMeta loads the consistent index and the compaction revisions. An unfinished compaction counts as compacted,
// because some of its rows may already be deleted.
func (s *Store) restoreMeta(meta *bolt.Bucket) error {
	var err error
	if s.finished, err = metaRevision(meta, metaFinishedCompact); err != nil {
		return err
	}
	if s.compacted, err = metaRevision(meta, metaScheduledCompact); err != nil {
		return err
	}
	s.compacted = max(s.compacted, s.finished)
	if s.saved.index, err = metaNumber(meta, metaConsistentIndex); err != nil {
		return err
	}
	s.saved.term, err = metaNumber(meta, metaTerm)
	s.applied = s.saved
	return err
}

// metaRevision returns the compaction revision stored under name, or -1 if there is none.
func metaRevision(meta *bolt.Bucket, name string) (int64, error) {
	row := meta.Get([]byte(name))
	if row == nil {
		return -1, nil
	}
	rev, _, err := parseRowKey(row)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	return rev.Main, nil
}

// ForEachLeasedKey calls fn, in key order, for every key that has a lease. The server uses it to reattach keys to their
// leases at startup.
func (s *Store) ForEachLeasedKey(fn func(key []byte, lease int64) error) error {
	res, err := s.Range([]byte{}, []byte{}, RangeOptions{})
	if err != nil {
		return err
	}
	for i := range res.KVs {
		if kv := &res.KVs[i]; kv.Lease != 0 {
			if err := fn(kv.Key, kv.Lease); err != nil {
				return err
			}
		}
	}
	return nil
}

func metaNumber(meta *bolt.Bucket, name string) (uint64, error) {
	row := meta.Get([]byte(name))
	switch len(row) {
	case 0:
		return 0, nil
	case 8:
		return binary.BigEndian.Uint64(row), nil
	}
	return 0, fmt.Errorf("%s: %d bytes, want 8", name, len(row))
}
