package mvcc

import (
	"errors"
	"fmt"
	"runtime/debug"

	bolt "go.etcd.io/bbolt"
)

// readTx is a read transaction that stays open until the next write, like etcd's readTx. Beginning a transaction costs
// more than reading a row.
type readTx struct {
	tx   *bolt.Tx
	rows *bolt.Cursor // cursor over the key bucket
}

// view runs fn in a read transaction. Slices returned by bbolt are valid only until fn returns. fn must not write.
func (b *Backend) view(fn func(*bolt.Tx) error) error {
	if err := b.ensureOpen(); err != nil {
		return err
	}
	err := b.guard(func() error {
		if b.read.tx == nil {
			tx, err := b.db.Begin(false)
			if err != nil {
				return err
			}
			b.read.tx = tx
		}
		return fn(b.read.tx)
	})
	if err != nil {
		_ = b.closeReadTx() // err takes precedence
	}
	return err
}

// rows returns a cursor over the key bucket in the open read transaction.
func (b *Backend) rows() *bolt.Cursor {
	if b.read.rows == nil {
		b.read.rows = b.read.tx.Bucket([]byte(bucketKey)).Cursor()
	}
	return b.read.rows
}

// closeReadTx ends the read transaction, so that bbolt can reuse old pages and remap the file without blocking.
func (b *Backend) closeReadTx() error {
	tx := b.read.tx
	if b.read = (readTx{}); tx == nil {
		return nil
	}
	return b.guard(tx.Rollback)
}

// update runs fn in an atomic write transaction.
func (b *Backend) update(fn func(*bolt.Tx) error) error {
	if err := b.ensureOpen(); err != nil {
		return err
	}
	if err := b.closeReadTx(); err != nil {
		return err
	}
	b.dirty = true
	return b.guard(func() error { return b.db.Update(fn) })
}

// guard runs fn, which calls bbolt. After a panic bbolt may still hold its locks, so closing the file could deadlock.
// The backend instead abandons the handle and returns ErrDamaged from then on.
func (b *Backend) guard(fn func() error) error {
	err := guard(fn)
	if errors.Is(err, errBoltPanic) {
		b.broken, b.read, b.db, b.dirty = err, readTx{}, nil, false
	}
	return err
}

// errBoltPanic marks an error recovered from a bbolt panic.
var errBoltPanic = errors.New("bbolt panicked")

// guard converts a panic or memory fault in bbolt into an error.
func guard(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: %w: %v", ErrDamaged, errBoltPanic, r)
		}
	}()
	return fn()
}
