package mvcc

import (
	"bytes"
	"encoding/binary"
	"fmt"

	bolt "go.etcd.io/bbolt"
)

// Commit writes the buffer and the consistent index in one bbolt transaction and empties the buffer. It does nothing if
// there is nothing to write. On error, the buffer is unchanged.
func (s *Store) Commit() error {
	for {
		if done, err := s.CommitStep(); done || err != nil {
			return err
		}
	}
}

// CommitStep runs one bbolt transaction of a Commit and reports whether the commit is complete. Normally one call
// completes the commit. Rules.SeparateBucketCommit and Rules.EarlyConsistentIndex split it into several transactions,
// and a crash between them leaves the file inconsistent.
func (s *Store) CommitStep() (done bool, err error) {
	if s.err != nil {
		return true, s.err
	}
	if s.buffer.len() == 0 && s.applied == s.saved {
		return true, nil
	}
	write, after := s.writeAll, s.committedAll
	switch {
	case s.rules.SeparateBucketCommit && len(s.buffer.rows) > 0 && len(s.buffer.changes) > 0:
		write, after = s.buffer.writeRows, func() { s.buffer.rows, s.buffer.entry.rows = nil, 0 }
	case s.rules.EarlyConsistentIndex && s.applied != s.saved:
		write, after = s.indexFirst()
	}
	if err := s.backend.write(write); err != nil {
		return true, s.fail(fmt.Errorf("mvcc: commit: %w", err))
	}
	after()
	s.markFile()
	s.view = nil
	return s.buffer.len() == 0 && s.applied == s.saved, nil
}

// indexFirst reproduces the data inconsistency bug of etcd 3.5.0. It commits the index of the latest entry without that
// entry's changes, as happened when the entry was still waiting for the batch lock.
func (s *Store) indexFirst() (write func(*rowWriter) error, after func()) {
	before, newest := s.buffer.split()
	write = func(w *rowWriter) error {
		if err := before.write(w); err != nil {
			return err
		}
		return s.writePosition(w)
	}
	return write, func() { s.buffer, s.saved, s.committed = newest, s.applied, s.revision }
}

// committedAll records that all in-memory changes are in the file.
func (s *Store) committedAll() {
	s.buffer.reset()
	s.saved, s.committed, s.view = s.applied, s.revision, nil
	s.markFile()
}

// writeAll writes the buffer and the consistent index in one transaction. With two transactions, a crash between them
// would cause an entry to be applied twice or not at all.
func (s *Store) writeAll(w *rowWriter) error {
	if err := s.buffer.write(w); err != nil {
		return err
	}
	return s.writePosition(w)
}

// write writes the buffer to the buckets. bbolt retains value slices until the transaction ends, so each row gets its
// own part of b.encoded.
func (b *buffer) write(w *rowWriter) error {
	var row [tombstoneBytes]byte
	b.encoded = b.encoded[:0]
	for i := range b.changes {
		c := &b.changes[i]
		if len(c.KV.Value) > maxScratch/16 { // growing the scratch space would copy it again and again
			b.encoded = make([]byte, 0, c.KV.MemoryBytes())
		}
		start := len(b.encoded)
		b.encoded = c.rowValue(b.encoded)
		if err := w.add(appendRowKey(row[:0], c.rev, c.Delete), b.encoded[start:]); err != nil {
			return err
		}
	}
	return b.writeRows(w)
}

// writeRows writes the rows of buckets other than the key bucket.
func (b *buffer) writeRows(w *rowWriter) error {
	for _, r := range b.rows {
		var err error
		if r.deleted {
			err = w.remove(string(r.bucket), []byte(r.key))
		} else {
			err = w.set(string(r.bucket), []byte(r.key), r.value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// writePosition writes the consistent index and its term.
func (s *Store) writePosition(w *rowWriter) error {
	if s.applied.index == 0 {
		return nil
	}
	index := binary.BigEndian.AppendUint64(nil, s.applied.index)
	if err := w.set(bucketMeta, []byte(metaConsistentIndex), index); err != nil {
		return err
	}
	return w.set(bucketMeta, []byte(metaTerm), binary.BigEndian.AppendUint64(nil, s.applied.term))
}

// Meta returns the value of key in the meta bucket. See [Store.Row].
func (s *Store) Meta(key string) (value []byte, ok bool, err error) { return s.Row(BucketMeta, key) }

// Row returns the value of key in a bucket, checking the buffer before the file. ok is false if the key does not exist.
func (s *Store) Row(bucket Bucket, key string) (value []byte, ok bool, err error) {
	if value, ok = s.buffer.row(bucket, key); ok {
		return value, true, nil
	}
	err = s.read(func(tx *bolt.Tx) error {
		row := tx.Bucket([]byte(bucket)).Get([]byte(key))
		value, ok = bytes.Clone(row), row != nil
		return nil
	})
	return value, ok, err
}

// Rows calls fn for every committed row of a bucket, in key order. The server uses it to load leases, members and
// alarms at startup. fn may retain the slices.
func (s *Store) Rows(bucket Bucket, fn func(key, value []byte) error) error {
	return s.read(func(tx *bolt.Tx) error {
		return tx.Bucket([]byte(bucket)).ForEach(func(k, v []byte) error {
			return fn(bytes.Clone(k), bytes.Clone(v))
		})
	})
}
