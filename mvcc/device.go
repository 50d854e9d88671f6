package mvcc

import (
	"errors"

	bolt "go.etcd.io/bbolt"
)

// DeviceFile is the name under which a device knows the db file.
const DeviceFile = "db"

// Device is the disk that a db file lies on; cluster/disk is one. Without a device no commit fails.
type Device interface {
	// HasWriteFault says whether anything may go wrong with a commit.
	HasWriteFault(name string) bool
	// Reserve finds room for n bytes, or says how many fit.
	Reserve(name string, n int64) (fits int64, err error)
	// WriteOffset is where a write for off lands, at most at last.
	WriteOffset(name string, off, last int64) int64
	// Sync is an fsync: whether the bytes become durable, and the error that the caller sees.
	Sync(name string) (durable bool, err error)
}

// On puts the file on a device.
func (b *Backend) On(d Device) {
	b.device = d
	if b.defrag != nil && b.defrag.target != nil {
		b.defrag.target.device = d
	}
}

// fileState is a file at the end of a commit.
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

// Lost says whether a power cut would take back commits that were reported as durable.
func (b *Backend) Lost() bool { return b.platter != nil }

// Poweroff takes back the commits that a lying disk did not keep. The store over the file must be dropped before.
func (b *Backend) Poweroff() error {
	if b.platter == nil {
		return nil
	}
	err := b.release()
	b.setState(*b.platter)
	b.platter = nil
	return err
}

// writeRows writes rows in one transaction. If the device lets it fail, the file is what an interrupted commit leaves,
// and the store over it must be dropped, as etcd's process ends.
func (b *Backend) writeRows(fn func(*rowWriter) error) error {
	if b.device == nil || !b.device.HasWriteFault(DeviceFile) {
		_, err := b.writeWhole(fn)
		if err == nil {
			b.platter = nil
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
	case syncErr != nil: // bbolt syncs its pages before it writes the meta page: that is still the old one
		return b.interrupt(before, func(int, int) bool { return durable }, errors.Join(syncErr, err))
	case durable:
		b.platter = nil
	case b.platter == nil:
		b.platter = &before
	}
	return err
}

// tryWrite commits and returns the state before the commit.
func (b *Backend) tryWrite(fn func(*rowWriter) error) (before fileState, written int64, err error) {
	if err := b.materialise(); err != nil {
		return before, 0, err
	}
	if _, err := b.snap(); err != nil {
		return before, 0, err
	}
	before = b.state()
	if written, err = b.writeWhole(fn); err != nil {
		return before, 0, err
	}
	_, err = b.snap()
	return before, written, err
}

// interrupt leaves the file as a commit that ended early does: only those of its n pages were written that keep
// selects, and the meta page was not.
func (b *Backend) interrupt(before fileState, keep func(i, n int) bool, cause error) error {
	m := crashImage(before.image, b.image, keep, false)
	err := b.release()
	b.setState(fileState{m, before.used, before.high, before.rows, before.mark})
	return errors.Join(cause, err)
}

// commitBytes estimates what a commit of that many bytes of rows writes: leaves, root and meta page. It counts rows,
// because bbolt's pages are not the same in every run.
func commitBytes(written int64) int64 { return ((written+rowsInPage-1)/rowsInPage + 2) * pageBytes }

// CommitTorn is a Commit during which the power goes: only those of its n pages reach the platter that keep selects,
// and the meta page does not. The store must be dropped afterwards.
func (s *Store) CommitTorn(keep func(i, n int) bool) error {
	b := s.backend
	if b.defrag != nil || b.Lost() || s.Pending() == 0 && s.applied == s.saved {
		return nil
	}
	before, _, err := b.tryWrite(s.writeAll)
	if err != nil {
		return err
	}
	return b.interrupt(before, keep, nil)
}

// writeWhole writes rows in one transaction, counts them, and returns how many bytes it wrote.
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
