package mvcc

import (
	"bytes"
	"fmt"
	"slices"

	bolt "go.etcd.io/bbolt"
)

// fillPercent is the page fill factor of the key bucket. It is high because rows are only appended.
const fillPercent = 0.9

// rowWriter writes rows in one bbolt transaction and tracks their number and size.
type rowWriter struct {
	tx      *bolt.Tx
	key     *bolt.Bucket // the key bucket, set by the first call to add
	open    []openBucket // buckets used so far
	bytes   int64        // net change in the total size of rows
	rows    rowCounts    // net change in the number of rows per bucket
	written int64        // total size of the rows written
}

// openBucket is a bucket with a reusable cursor. bbolt's Get would allocate a new cursor on every call.
type openBucket struct {
	*bolt.Bucket
	name   string
	at     int // index into buckets
	cursor *bolt.Cursor
}

// rowBytes returns the space that a row occupies in a bbolt page.
func rowBytes(key, value []byte) int64 { return int64(elementBytes + len(key) + len(value)) }

func (w *rowWriter) bucket(name string) (openBucket, error) {
	for i := range w.open {
		if w.open[i].name == name {
			return w.open[i], nil
		}
	}
	b := w.tx.Bucket([]byte(name))
	if b == nil {
		return openBucket{}, fmt.Errorf("there is no bucket %q", name)
	}
	o := openBucket{b, name, slices.Index(buckets[:], name), b.Cursor()}
	w.open = append(w.open, o)
	return o, nil
}

// add inserts a new row into the key bucket.
func (w *rowWriter) add(row, value []byte) error {
	if w.key == nil {
		b, err := w.bucket(bucketKey)
		if err != nil {
			return err
		}
		b.FillPercent = fillPercent
		w.key = b.Bucket
	}
	w.rows[keyBucketAt]++
	w.put(row, value)
	return w.key.Put(row, value)
}

// set inserts or overwrites a row.
func (w *rowWriter) set(bucket string, key, value []byte) error {
	b, err := w.bucket(bucket)
	if err != nil {
		return err
	}
	if k, old := b.cursor.Seek(key); bytes.Equal(k, key) {
		w.bytes -= rowBytes(key, old)
	} else {
		w.rows.add(b.at, 1)
	}
	w.put(key, value)
	return b.Put(key, value)
}

func (w *rowWriter) put(key, value []byte) {
	w.bytes += rowBytes(key, value)
	w.written += rowBytes(key, value)
}

// remove deletes a row, if it exists.
func (w *rowWriter) remove(bucket string, key []byte) error {
	b, err := w.bucket(bucket)
	if err != nil {
		return err
	}
	k, old := b.cursor.Seek(key)
	if !bytes.Equal(k, key) {
		return nil
	}
	w.bytes -= rowBytes(key, old)
	w.rows.add(b.at, -1)
	return b.cursor.Delete()
}

// removeAll deletes rows from the key bucket. They must exist and be sorted. It iterates backwards, which keeps bbolt's
// cursor valid after each deletion.
func (w *rowWriter) removeAll(rows [][]byte) error {
	b, err := w.bucket(bucketKey)
	if err != nil || len(rows) == 0 {
		return err
	}
	left, pages := len(rows)-1, w.pagesRead()
	k, old := b.cursor.Seek(rows[left])
	for k != nil {
		if bytes.Equal(k, rows[left]) {
			w.bytes -= rowBytes(k, old)
			w.rows[keyBucketAt]--
			if err := b.cursor.Delete(); err != nil || left == 0 {
				return err
			}
			left--
			if n := w.pagesRead(); n != pages { // seek again so that the cursor caches the new node
				pages = n
				k, old = b.cursor.Seek(rows[left])
				continue
			}
		}
		k, old = b.cursor.Prev()
	}
	return fmt.Errorf("%w: key bucket: row %x is gone", ErrDamaged, rows[left])
}

// pagesRead returns the number of pages that bbolt has loaded into nodes for modification.
func (w *rowWriter) pagesRead() int64 {
	stats := w.tx.Stats()
	return stats.GetNodeCount()
}

// write is like writeRows, but returns ErrDefragmenting during a defragmentation.
func (b *Backend) write(fn func(*rowWriter) error) error {
	if b.defrag != nil {
		return ErrDefragmenting
	}
	return b.writeRows(fn)
}
