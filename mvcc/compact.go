package mvcc

import (
	"fmt"
	"slices"

	bolt "go.etcd.io/bbolt"
)

// CompactBatch is the number of rows that etcd scans in one compaction batch.
const CompactBatch = 1000

// compaction is a compaction that has been applied to the index, but whose rows are still in the file.
type compaction struct {
	rev, prev int64     // revisions of this compaction and of the previous one
	kept      revisions // revisions up to rev that survive
	next      Revision  // first revision of the next batch
	sum       kvHasher
	hashed    bool // whether to record sum; false if the previous compaction was unfinished
}

// Compact discards the history before rev. Reads below rev fail immediately, and CompactStep deletes the rows later.
// Compact commits the scheduled revision, so that the compaction resumes after a restart. It returns ErrCompacted,
// ErrFutureRev or a backend error.
func (s *Store) Compact(rev int64) error {
	switch {
	case s.txn.store != nil:
		panic("mvcc: compaction inside a transaction")
	case rev <= s.compacted:
		return ErrCompacted
	case rev > s.revision:
		return ErrFutureRev
	}
	mark := appendRowKey(nil, Revision{Main: rev}, false)
	if s.rules.EarlyFinishedCompactRev {
		s.SetMeta(metaFinishedCompact, mark)
	}
	if !s.rules.NoScheduledCompactRev {
		s.SetMeta(metaScheduledCompact, mark)
		if err := s.Commit(); err != nil {
			return err
		}
	}
	prev, complete := s.compacted, s.finished == s.compacted
	s.compacted = rev
	s.startCompaction(compaction{rev: rev, prev: prev, hashed: complete})
	return nil
}

// startCompaction removes old revisions from the index and the history, and queues the deletion of their rows.
func (s *Store) startCompaction(c compaction) {
	c.kept = s.index.compact(c.rev, s.rules)
	c.sum = newKVHasher(c.prev, c.rev, len(c.kept) > 0)
	s.noteRemoved(&c)
	history, dropped := s.history.compact(c.rev, c.kept)
	s.history, s.digest = history, s.digest-dropped
	s.compactions = append(slices.Clip(s.compactions), c)
	s.view, s.viewIndex = nil, nil
}

// Compacting reports whether any compaction still has rows to delete.
func (s *Store) Compacting() bool { return len(s.compactions) > 0 }

// CompactStep scans the next limit rows (CompactBatch if limit is 0) and deletes the compacted ones in one bbolt
// transaction, which also commits the buffer. done reports whether all compactions are finished.
func (s *Store) CompactStep(limit int) (done bool, err error) {
	if s.err != nil || len(s.compactions) == 0 {
		return true, s.err
	}
	if limit <= 0 {
		limit = CompactBatch
	}
	c, last := s.compactions[0], false
	err = s.backend.write(func(w *rowWriter) error {
		if err := s.writeAll(w); err != nil {
			return err
		}
		rows, err := c.batch(w, limit)
		if err != nil {
			return err
		}
		if last = rows < limit; last {
			mark := appendRowKey(nil, Revision{Main: c.rev}, false)
			return w.set(bucketMeta, []byte(metaFinishedCompact), mark)
		}
		return nil
	})
	if err != nil {
		return true, s.fail(fmt.Errorf("mvcc: compaction at %d: %w", c.rev, err))
	}
	s.committedAll()
	rest := s.compactions[1:]
	if last {
		s.finishCompaction(&c)
		s.compactions = rest
	} else {
		s.compactions = append([]compaction{c}, rest...)
	}
	return len(s.compactions) == 0, nil
}

func (s *Store) finishCompaction(c *compaction) {
	s.finished = c.rev
	if c.hashed {
		s.keepHash(RevisionHash{Hash: c.sum.crc, CompactRevision: c.prev, Revision: c.rev})
	}
}

// batch scans and hashes up to limit rows, deletes those that are compacted, and returns the number scanned.
func (c *compaction) batch(w *rowWriter, limit int) (rows int, err error) {
	b, err := w.bucket(bucketKey)
	if err != nil {
		return 0, err
	}
	kept := c.kept.from(c.next)
	toDelete := make([][]byte, 0, min(limit, CompactBatch))
	for k, v := b.cursor.Seek(appendRowKey(nil, c.next, false)); k != nil && rows < limit; k, v = b.cursor.Next() {
		rev, tombstone, err := parseRowKey(k)
		if err != nil {
			return rows, fmt.Errorf("%w: key bucket: %w", ErrDamaged, err)
		}
		if rev.Main > c.rev {
			break
		}
		rows++
		c.next = Revision{rev.Main, rev.Sub + 1}
		stays := kept.advanceTo(rev)
		c.sum.row(rev, tombstone, stays, k, v)
		if !stays {
			toDelete = append(toDelete, k) // k is valid until the transaction ends
		}
	}
	return rows, w.removeAll(toDelete)
}

// awaitsDeletion reports whether an unfinished compaction will delete the row at rev.
func (s *Store) awaitsDeletion(rev Revision) bool {
	for i := range s.compactions {
		c := &s.compactions[i]
		if rev.Main > c.rev {
			continue
		}
		if !c.kept.has(rev) {
			return true
		}
	}
	return false
}

// RowCount returns the number of committed rows in the key bucket, including those that await deletion.
func (s *Store) RowCount() (rows int, err error) {
	err = s.read(func(tx *bolt.Tx) error {
		rows = tx.Bucket([]byte(bucketKey)).Stats().KeyN
		return nil
	})
	return rows, err
}
