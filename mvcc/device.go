package mvcc

import (
	"errors"

	bolt "go.etcd.io/bbolt"
)

// DeviceFile is the name of the db file in calls to a Device.
const DeviceFile = "db"

// Device simulates the disk that holds a db file, in order to inject faults into commits. Package cluster/disk
// implements it.
type Device interface {
	// HasWriteFault reports whether a fault may affect writes to the file.
	HasWriteFault(name string) bool
	// Reserve reserves space for n bytes. If there is not enough, it returns the number that fit and an error.
	Reserve(name string, n int64) (fits int64, err error)
	// WriteOffset returns the offset, at most last, that a write intended for off actually goes to.
	WriteOffset(name string, off, last int64) int64
	// Sync simulates fsync. It reports whether the data became durable, and the error that the caller sees.
	Sync(name string) (durable bool, err error)
}

// SetDevice sets the device that holds the file.
func (b *Backend) SetDevice(d Device) {
	b.device = d
	if b.defrag != nil && b.defrag.target != nil {
		b.defrag.target.device = d
	}
}

// fileState is the state of a file after a commit.
type fileState struct {
	image      *image
	used, high int64
	rows       rowCounts
	mark       fileMark
}

func (b *Backend) state() fileState { return fileState{b.image, b.used, b.high, b.counts, b.mark} }

func (b *Backend) setState(s fileState) {
	b.image, b.used, b.high, b.counts, b.mark = s.image, s.used, s.high, s.rows, s.mark
}

// HasLostCommits reports whether a power loss would revert commits that were reported as durable.
func (b *Backend) HasLostCommits() bool { return b.durable != nil }

// Poweroff simulates a power loss by reverting commits whose fsync was lost. The caller must first discard the Store
// that uses the backend.
func (b *Backend) Poweroff() error {
	if b.durable == nil {
		return nil
	}
	err := b.release()
	b.setState(*b.durable)
	b.durable = nil
	return err
}

// writeRows runs fn in one transaction, subject to the device's faults. If the device fails, the file is left as after
// an interrupted commit and the Store must be discarded. etcd exits in that case.
func (b *Backend) writeRows(fn func(*rowWriter) error) error {
	if b.device == nil || !b.device.HasWriteFault(DeviceFile) {
		_, err := b.writeWhole(fn)
		if err == nil {
			b.durable = nil
		}
		return err
	}
	before, written, err := b.tryWrite(fn)
	if err != nil {
		return err
	}
	n := commitBytes(written)
	fits, err := b.device.Reserve(DeviceFile, n)
	if err != nil {
		return b.interrupt(before, func(i, of int) bool { return int64(i)*n < fits*int64(of) }, err)
	}
	if at := b.device.WriteOffset(DeviceFile, -1, b.image.size()-imagePage); at >= 0 {
		b.image = misdirected(before.image, b.image, int(at/imagePage))
		err = b.release()
	}
	durable, syncErr := b.device.Sync(DeviceFile)
	switch {
	case syncErr != nil: // bbolt syncs data pages first, so the meta page is still the old one
		return b.interrupt(before, func(int, int) bool { return durable }, errors.Join(syncErr, err))
	case durable:
		b.durable = nil
	case b.durable == nil:
		b.durable = &before
	}
	return err
}

// tryWrite commits fn and returns the previous state of the file.
func (b *Backend) tryWrite(fn func(*rowWriter) error) (before fileState, written int64, err error) {
	if err := b.ensureOpen(); err != nil {
		return before, 0, err
	}
	if _, err := b.captureImage(); err != nil {
		return before, 0, err
	}
	before = b.state()
	if written, err = b.writeWhole(fn); err != nil {
		return before, 0, err
	}
	_, err = b.captureImage()
	return before, written, err
}

// interrupt turns the last commit into a partial one: of its n pages, only those that keep selects are written, and the
// meta page is not.
func (b *Backend) interrupt(before fileState, keep func(i, n int) bool, cause error) error {
	m := crashImage(before.image, b.image, keep, false)
	err := b.release()
	b.setState(fileState{m, before.used, before.high, before.rows, before.mark})
	return errors.Join(cause, err)
}

// commitBytes estimates the bytes that a commit writes to disk (leaves, root and meta page) from the size of its rows.
// bbolt's actual page count is not used, because it varies between runs.
func commitBytes(written int64) int64 { return ((written+rowsInPage-1)/rowsInPage + 2) * pageBytes }

// CommitTorn simulates a power loss during Commit. Of the commit's n pages, only those that keep selects reach stable
// storage, and the meta page does not. The store must be discarded afterwards.
func (s *Store) CommitTorn(keep func(i, n int) bool) error {
	b := s.backend
	if b.defrag != nil || b.HasLostCommits() || s.Pending() == 0 && s.applied == s.saved {
		return nil
	}
	before, _, err := b.tryWrite(s.writeAll)
	if err != nil {
		return err
	}
	return b.interrupt(before, keep, nil)
}

// writeWhole runs fn in one fault-free transaction, updates the row counts, and returns the number of bytes written.
func (b *Backend) writeWhole(fn func(*rowWriter) error) (written int64, err error) {
	var w rowWriter
	err = b.update(func(tx *bolt.Tx) error {
		w = rowWriter{tx: tx}
		return fn(&w)
	})
	if err == nil {
		b.count(w.bytes, &w.rows)
	}
	return w.written, err
}
