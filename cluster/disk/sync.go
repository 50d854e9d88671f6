package disk

import "slices"

// SyncPoint identifies the writes that preceded the start of an fsync.
type SyncPoint struct{ seq uint64 }

// undo is the undo record for one unsynced change to a file.
type undo struct {
	seq          uint64 // the first sync point that covers the change
	off, n       int64  // the changed range
	size, extent int64  // the file's size and extent before the change
	old          []byte // the previous content at off; the rest of the range was zeros
}

// recordUndo adds an undo record for an upcoming change of n bytes at off.
func (f *file) recordUndo(seq uint64, off, n int64) {
	if k := len(f.undo) - 1; k >= 0 && off >= f.extent && n > 0 {
		last := &f.undo[k]
		if last.seq == seq && last.n > 0 && len(last.old) == 0 && last.off+last.n == off {
			last.n += n // merge consecutive appends with no sync point between them
			return
		}
	}
	old := f.read(off, min(off+n, f.extent))
	f.undo = append(f.undo, undo{seq: seq, off: off, n: n, size: f.size, extent: f.extent, old: old})
}

// synced returns the length of the file's prefix that has no unsynced changes.
func (f *file) synced() int64 {
	n := f.extent
	for i := range f.undo {
		n = min(n, f.undo[i].off)
	}
	return n
}

// BeginSync starts an fsync of all files. The returned sync point covers exactly the data written so far.
func (d *Disk) BeginSync() SyncPoint {
	m := SyncPoint{d.seq}
	d.seq++
	return m
}

// CompleteSync makes the writes covered by m durable, even if the files have since been written, truncated or renamed.
// A sync point from before a crash is ignored. It does not sync the directory; see SyncDir. If the fsync fails, it
// returns EIO, and a retry would report success without writing the data.
func (d *Disk) CompleteSync(m SyncPoint) error {
	if m.seq < d.floor || m.seq >= d.seq {
		return nil
	}
	var first error
	for i := range d.files {
		f := &d.files[i]
		if len(f.undo) == 0 {
			continue
		}
		if err := d.flush(f, d.nameOf(i), m.seq); err != nil && first == nil {
			first = err
		}
	}
	return first
}

// flush syncs the changes of a file up to a sync point.
func (d *Disk) flush(f *file, name string, upTo uint64) error {
	k := 0
	for k < len(f.undo) && f.undo[k].seq <= upTo {
		k++
	}
	if k == 0 {
		return nil
	}
	durable, err := d.Sync(name)
	switch {
	case durable:
		f.markDurable(k)
	case err != nil:
		f.markClean(k)
	}
	return err
}

// markDurable makes the k oldest changes durable.
func (f *file) markDurable(k int) {
	n := copy(f.undo, f.undo[k:])
	clear(f.undo[n:])
	f.undo = f.undo[:n]
}

// SyncFile immediately makes the content and size of one file durable.
func (d *Disk) SyncFile(name string) error {
	f, err := d.find("sync", name)
	if err != nil {
		return err
	}
	return d.flush(f, name, d.seq)
}

// SyncDir immediately makes file creations, renames and removals durable. Without it a power loss reverts them, which
// is why etcd syncs the directory after it cuts a segment.
func (d *Disk) SyncDir() error {
	if slices.Equal(d.names, d.durable) {
		return nil
	}
	durable, err := d.Sync("")
	if durable {
		d.durable = d.names
		d.collect()
	}
	return err
}

// Crash simulates kill -9. Written data and directory changes remain in the page cache, but fsyncs in progress are
// abandoned, so the data becomes durable only with a later fsync.
func (d *Disk) Crash() { d.floor = d.seq }
