package bbolt

import (
	"errors"
	"io"
	"time"
	"unsafe"

	"go.etcd.io/bbolt/internal/common"
)

// Locking is unnecessary, because files are in memory and private to the page.

func flock(*DB, bool, time.Duration) error { return nil }
func funlock(*DB) error                    { return nil }
func mlock(*DB, int) error                 { return nil }
func munlock(*DB, int) error               { return nil }

// mmap emulates a memory mapping with a copy of the file. Writes go to both.
func mmap(db *DB, size int) error {
	b := make([]byte, size)
	if _, err := db.file.ReadAt(b, 0); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	db.dataref, db.datasz = b, size
	db.data = (*[common.MaxMapSize]byte)(unsafe.Pointer(&b[0]))
	db.ops.writeAt = func(p []byte, at int64) (int, error) {
		if at < int64(len(db.dataref)) {
			copy(db.dataref[at:], p)
		}
		return db.file.WriteAt(p, at)
	}
	return nil
}

func munmap(db *DB) error {
	db.dataref, db.data, db.datasz = nil, nil, 0
	return nil
}
