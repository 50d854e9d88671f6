package mvcc

import (
	"hash/crc32"
	"slices"

	bolt "go.etcd.io/bbolt"
)

// hashesKept is the number of compaction hashes that a member retains for corruption checks.
const hashesKept = 10

// RevisionHash is etcd's hash of the key bucket from CompactRevision to Revision.
type RevisionHash struct {
	Hash                      uint32
	CompactRevision, Revision int64 // CompactRevision is -1 if there was no earlier compaction
}

// kvHasher computes etcd's hash of the key bucket.
type kvHasher struct {
	crc           uint32
	compacted, to int64
	anyKept       bool // whether the set of kept revisions is non-empty
}

func newKVHasher(compacted, to int64, anyKept bool) kvHasher {
	return kvHasher{crc32.Update(0, castagnoli, []byte(bucketKey)), compacted, to, anyKept}
}

// row adds a row to the hash, following etcd's kvHasher. At or below the compacted revision only kept rows count,
// unless the set of kept revisions is empty. A tombstone at the compacted revision is skipped, because older etcd
// versions deleted it.
func (h *kvHasher) row(at Revision, tombstone, kept bool, row, value []byte) {
	if at.Main > h.to || (tombstone && at.Main == h.compacted) {
		return
	}
	if at.Main <= h.compacted && h.anyKept && !kept {
		return
	}
	h.crc = crc32.Update(h.crc, castagnoli, row)
	h.crc = crc32.Update(h.crc, castagnoli, value)
}

// HashKV returns etcd's hash of the key bucket up to rev, or up to the current revision if rev is 0. It is equal on all
// members with the same compacted revision. compactRev is -1 if the store has never been compacted.
//
// Instead of committing first as etcd does, it includes the buffer and skips rows that await deletion, which gives the
// same result. It returns ErrCompacted, ErrFutureRev or a backend error.
func (s *Store) HashKV(rev int64) (hash uint32, compactRev int64, err error) {
	switch {
	case rev > s.revision:
		return 0, 0, ErrFutureRev
	case rev <= 0:
		rev = s.revision
	case rev < s.compacted:
		return 0, 0, ErrCompacted
	}
	// Use the same set of surviving revisions as etcd, so that the hashes match.
	kept := s.index.keep(rev)
	sum := newKVHasher(s.compacted, rev, len(kept) > 0)
	err = s.rows(Revision{}, func(row, value []byte) error {
		at, tombstone, err := parseRowKey(row)
		if err == nil && !s.awaitsDeletion(at) {
			sum.row(at, tombstone, kept.advanceTo(at), row, value)
		}
		return err
	})
	if err != nil {
		return 0, 0, err
	}
	return sum.crc, s.compacted, nil
}

// HashByRev serves a peer's corruption check. It returns the hash recorded by a compaction at rev if there is one, and
// the result of HashKV otherwise.
func (s *Store) HashByRev(rev int64) (RevisionHash, error) {
	for _, h := range s.hashes {
		if rev == h.Revision {
			return h, nil
		}
	}
	if rev == 0 {
		rev = s.revision
	}
	hash, compacted, err := s.HashKV(rev)
	return RevisionHash{Hash: hash, CompactRevision: compacted, Revision: rev}, err
}

// Hashes returns the hashes of the last ten compactions, oldest first. They are lost on restart, and an interrupted
// compaction has none.
func (s *Store) Hashes() []RevisionHash { return slices.Clone(s.hashes) }

// Hash implements etcd's Maintenance.Hash. It covers every row in the file except the meta rows that differ between
// members or versions.
func (b *Backend) Hash() (crc uint32, err error) {
	own := []string{metaConsistentIndex, metaTerm, metaStorageVersion}
	err = b.view(func(tx *bolt.Tx) error {
		return tx.ForEach(func(name []byte, bucket *bolt.Bucket) error {
			crc = crc32.Update(crc, castagnoli, name)
			return bucket.ForEach(func(k, v []byte) error {
				if string(name) == bucketMeta && slices.Contains(own, string(k)) {
					return nil
				}
				crc = crc32.Update(crc, castagnoli, k)
				crc = crc32.Update(crc, castagnoli, v)
				return nil
			})
		})
	})
	return crc, err
}

// keepHash records the hash of a compaction. It copies the list, which clones share.
func (s *Store) keepHash(h RevisionHash) {
	s.hashes = append(slices.Clip(s.hashes), h)
	slices.SortFunc(s.hashes, func(a, b RevisionHash) int { return int(a.Revision - b.Revision) })
	s.hashes = s.hashes[max(0, len(s.hashes)-hashesKept):]
}
