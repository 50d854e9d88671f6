package mvcc

import (
	"bytes"
	"fmt"

	bolt "go.etcd.io/bbolt"
)

// load reads the version at rev into kv.
func (s *Store) load(kv *KeyValue, rev Revision) error {
	kvs := [1]KeyValue{*kv}
	err := s.loadAll(kvs[:], []Revision{rev})
	*kv = kvs[0]
	return err
}

// loadAll reads the versions at revs into kvs, checking the buffer before the file.
func (s *Store) loadAll(kvs []KeyValue, revs []Revision) error {
	missing := 0
	for i, rev := range revs {
		if p, pending := s.buffer.get(rev); pending {
			kvs[i] = *p
		} else {
			missing++
		}
	}
	if missing == 0 {
		return nil
	}
	return s.read(func(*bolt.Tx) error {
		r := rowReader{cursor: s.backend.rows(), left: missing}
		for i, rev := range revs {
			if _, pending := s.buffer.get(rev); pending {
				continue
			}
			if err := r.read(&kvs[i], rev); err != nil {
				return err
			}
		}
		return nil
	})
}

// rowReader reads puts from the key bucket. Consecutive revisions are adjacent, so it tries the next row before
// seeking.
type rowReader struct {
	cursor *bolt.Cursor
	placed bool
	left   int // number of rows still to read, used to size the arena
	arena  arena
}

// read reads the put at rev into kv.
func (r *rowReader) read(kv *KeyValue, rev Revision) error {
	var row [tombstoneBytes]byte
	want := appendRowKey(row[:0], rev, false)
	var k, v []byte
	if r.placed {
		k, v = r.cursor.Next()
	}
	if !bytes.Equal(k, want) {
		k, v = r.cursor.Seek(want)
		r.placed = true
	}
	if !bytes.Equal(k, want) {
		return fmt.Errorf("%w: no row for revision %v of key %q", ErrDamaged, rev, kv.Key)
	}
	got, err := parseRowCopy(k, v, &r.arena, r.left*min(len(v), minInterned))
	if err != nil {
		return fmt.Errorf("%w: revision %v: %w", ErrDamaged, rev, err)
	}
	*kv = got.KV
	r.left--
	return nil
}

// arena copies rows into shared allocations, because bbolt's slices are invalid after the transaction ends.
type arena []byte

// arenaMax limits the memory that one retained row can pin.
const arenaMax = 64 << 10

// keep returns a copy of b. more is an estimate of the bytes still to be copied, including b.
func (a *arena) keep(b []byte, more int) []byte {
	if len(b) == 0 {
		return nil
	}
	if cap(*a)-len(*a) < len(b) {
		*a = make([]byte, 0, max(len(b), min(more, arenaMax)))
	}
	start := len(*a)
	*a = append(*a, b...)
	return (*a)[start:len(*a):len(*a)]
}

// rows calls fn for every row at or after from, first in the file and then in the buffer. fn must not retain its
// arguments.
func (s *Store) rows(from Revision, fn func(row, value []byte) error) error {
	err := s.read(func(tx *bolt.Tx) error {
		c := tx.Bucket([]byte(bucketKey)).Cursor()
		for k, v := c.Seek(appendRowKey(nil, from, false)); k != nil; k, v = c.Next() {
			if err := fn(k, v); err != nil {
				return err
			}
		}
		return nil
	})
	var row, value []byte
	for i := s.buffer.from(from); err == nil && i < len(s.buffer.changes); i++ {
		c := &s.buffer.changes[i]
		row, value = appendRowKey(row[:0], c.rev, c.Delete), c.rowValue(value[:0])
		err = fn(row, value)
	}
	return err
}

// History returns the changes to [key, end) in revisions from through to, in order, or ErrCompacted if from has been
// compacted. It reads the backend and the buffer. Unsynced watchers use it to catch up.
func (s *Store) History(key, end []byte, from, to int64) ([]Event, error) {
	from = max(from, 0)
	if from < s.compacted {
		return nil, ErrCompacted
	}
	if from > to || from > s.revision {
		return nil, nil
	}
	var events []Event
	if from <= s.committed {
		err := s.read(func(tx *bolt.Tx) error {
			var err error
			events, err = s.historyRows(tx.Bucket([]byte(bucketKey)), key, end, from, to)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	for i := s.buffer.from(Revision{Main: from}); i < len(s.buffer.changes); i++ {
		c := &s.buffer.changes[i]
		if c.rev.Main > to {
			break
		}
		if inRange(c.KV.Key, key, end) {
			events = append(events, c.Event)
		}
	}
	return events, nil
}

// historyRows returns the committed part of History, skipping rows that await deletion.
func (s *Store) historyRows(rows *bolt.Bucket, key, end []byte, from, to int64) (events []Event, err error) {
	c := rows.Cursor()
	for k, v := c.Seek(appendRowKey(nil, Revision{Main: from}, false)); k != nil; k, v = c.Next() {
		ch, err := parseRow(k, v)
		if err != nil {
			return nil, fmt.Errorf("%w: key bucket: %w", ErrDamaged, err)
		}
		if ch.rev.Main > to {
			break
		}
		if !inRange(ch.KV.Key, key, end) || s.awaitsDeletion(ch.rev) {
			continue
		}
		if ch, err = parseRowCopy(k, v, new(arena), min(len(v), minInterned)); err != nil {
			return nil, err
		}
		events = append(events, ch.Event)
	}
	return events, nil
}
