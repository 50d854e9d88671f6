package mvcc

import (
	"bytes"
	"errors"

	bolt "go.etcd.io/bbolt"
)

// DefragBatch is the number of rows that etcd copies in one defragmentation transaction.
const DefragBatch = 10_000

// ErrDefragmenting is returned by writes during a defragmentation. In etcd, writers block instead.
var ErrDefragmenting = errors.New("mvcc: the db file is being defragmented")

// defrag is the state of a defragmentation in progress.
type defrag struct {
	target *Backend // the partial copy; nil if the file is rewritten in place
	bucket int      // index into buckets of the next row to copy
	from   []byte   // key of the next row
	rows   []dbRow  // rows still to be written back when rewriting in place; immutable
}

// dbRow is a row of any bucket.
type dbRow struct {
	bucket     string
	key, value []byte
}

func (d *defrag) clone() (*defrag, error) {
	if d == nil {
		return nil, nil
	}
	c := *d
	if d.target != nil {
		var err error
		if c.target, err = d.target.Clone(); err != nil {
			return nil, err
		}
	}
	return &c, nil
}

// DefragStep runs one step of a defragmentation, which releases free pages. The first step commits the buffer. Each
// step copies limit rows (DefragBatch if limit is 0) to a new file, and the last one replaces the old file. Writes fail
// until then, and a crash leaves the old file intact. If the copy cannot be written, the old file is kept and Err
// remains nil.
func (s *Store) DefragStep(limit int) (done bool, err error) {
	if s.backend.defrag == nil {
		if err := s.Commit(); err != nil {
			return true, err
		}
	}
	s.view = nil
	done, err = s.backend.defragStep(limit, s.rules.DefragInPlace)
	if s.rules.DefragInPlace || errors.Is(err, ErrDamaged) {
		return done, s.fail(err)
	}
	return done, err
}

// Defragmenting reports whether a defragmentation is in progress.
func (b *Backend) Defragmenting() bool { return b.defrag != nil }

// DefragStep is like Store.DefragStep, for a backend that no store is using (etcdutl defrag).
func (b *Backend) DefragStep(limit int) (done bool, err error) { return b.defragStep(limit, false) }

func (b *Backend) defragStep(limit int, inPlace bool) (done bool, err error) {
	if limit <= 0 {
		limit = DefragBatch
	}
	if b.closed {
		return true, errClosed
	}
	if b.defrag == nil {
		if inPlace {
			return false, b.empty()
		}
		b.defrag = &defrag{target: &Backend{dir: b.dir, bare: true, device: b.device}}
	}
	if b.defrag.target == nil {
		return b.writeBack(limit)
	}
	rows, err := b.nextRows(b.defrag, limit)
	if err == nil {
		err = b.defrag.target.writeRows(func(w *rowWriter) error { return w.copy(rows) })
	}
	if err != nil {
		return true, errors.Join(err, b.abandonDefrag())
	}
	if len(rows) < limit {
		return true, b.replaceWith(b.defrag.target)
	}
	return false, nil
}

// nextRows reads up to limit rows and advances d past them.
func (b *Backend) nextRows(d *defrag, limit int) (rows []dbRow, err error) {
	err = b.view(func(tx *bolt.Tx) error {
		for ; d.bucket < len(buckets); d.bucket, d.from = d.bucket+1, nil {
			name := buckets[d.bucket]
			source := tx.Bucket([]byte(name))
			if source == nil {
				continue
			}
			c := source.Cursor()
			for k, v := c.Seek(d.from); k != nil; k, v = c.Next() {
				if len(rows) == limit {
					d.from = bytes.Clone(k)
					return nil
				}
				rows = append(rows, dbRow{name, bytes.Clone(k), bytes.Clone(v)})
			}
		}
		return nil
	})
	return rows, err
}

// copy inserts rows that are not yet in the file.
func (w *rowWriter) copy(rows []dbRow) error {
	for _, r := range rows {
		b, err := w.bucket(r.bucket)
		if err != nil {
			return err
		}
		b.FillPercent = fillPercent
		w.rows.add(b.at, 1)
		w.put(r.key, r.value)
		if err := b.Put(r.key, r.value); err != nil {
			return err
		}
	}
	return nil
}

// replaceWith replaces the file with its copy c. etcd does this with a rename.
func (b *Backend) replaceWith(c *Backend) error {
	if _, err := b.captureImage(); err != nil {
		return err
	}
	before, err := b.state(), errors.Join(b.release(), c.closeReadTx())
	b.defrag = nil
	switch {
	case c.durable == nil:
		b.durable = nil
	case b.durable == nil:
		// The copy has not reached stable storage, so a power loss brings back the old file.
		b.durable = &before
	}
	b.image, b.fresh, b.dirty, b.db, b.path = c.image, c.fresh, c.dirty, c.db, c.path
	b.used, b.counts, b.high = c.used, c.counts, pagesFor(c.used)
	return err
}

// empty starts an in-place defragmentation by moving all rows from the file to memory.
func (b *Backend) empty() error {
	d := &defrag{}
	rows, err := b.nextRows(d, int(^uint(0)>>1))
	if err != nil {
		return err
	}
	err = b.writeRows(func(w *rowWriter) error {
		for _, r := range rows {
			if err := w.remove(r.bucket, r.key); err != nil {
				return err
			}
		}
		return nil
	})
	d.rows, b.defrag = rows, d
	return err
}

// writeBack runs one step of an in-place defragmentation.
func (b *Backend) writeBack(limit int) (done bool, err error) {
	d := b.defrag
	n := min(limit, len(d.rows))
	if err := b.writeRows(func(w *rowWriter) error { return w.copy(d.rows[:n]) }); err != nil {
		return true, err
	}
	if d.rows = d.rows[n:]; len(d.rows) > 0 {
		return false, nil
	}
	b.defrag, b.high = nil, pagesFor(b.used)
	return true, nil
}

// abandonDefrag removes the partial copy of an unfinished defragmentation, as etcd does at startup.
func (b *Backend) abandonDefrag() error {
	d := b.defrag
	b.defrag = nil
	if d == nil || d.target == nil {
		return nil
	}
	return d.target.Close()
}
