package mvcc

import (
	"errors"
	"fmt"
	"iter"
	"os"

	bolt "go.etcd.io/bbolt"
)

// ScanFile calls visit for every bucket of a db or snapshot file, in name order, with the bucket's rows in key order.
// It validates the file and opens a copy in dir, leaving the original untouched. Slices are valid only during visit.
// ErrDamaged means that the file is corrupt or was modified while being copied.
func ScanFile(dir, path string, visit func(bucket string, rows iter.Seq2[[]byte, []byte]) error) (err error) {
	data, err := readFile(path)
	if err != nil {
		return err
	}
	b, err := openAsIs(dir, data)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	return b.view(func(tx *bolt.Tx) error {
		return tx.ForEach(func(name []byte, bucket *bolt.Bucket) error {
			return visit(string(name), func(yield func(k, v []byte) bool) {
				c := bucket.Cursor()
				for k, v := c.First(); k != nil && yield(k, v); k, v = c.Next() {
				}
			})
		})
	})
}

// readFile reads a whole db file, ignoring the lock that a running member holds on it.
func readFile(path string) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Size() > maxFileBytes {
		return nil, fmt.Errorf("%s: want a regular file of at most %d bytes", path, int64(maxFileBytes))
	}
	return os.ReadFile(path)
}

// ParseRowKey decodes a key of the key bucket.
func ParseRowKey(b []byte) (rev Revision, tombstone bool, err error) { return parseRowKey(b) }
