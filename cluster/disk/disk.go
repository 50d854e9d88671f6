// Package disk simulates a disk that distinguishes written data, in the page cache, from synced data, on stable
// storage.
//
// It does not read a clock or access real files. The caller models the duration of an fsync by calling BeginSync when
// it starts and CompleteSync when it ends.
//
// Start reading at Disk, then sync.go (durability), poweroff.go (power loss), fault.go (fault injection), file.go
// (copy-on-write storage) and directory.go.
package disk

import (
	"fmt"
	"io/fs"
	"slices"
)

// Disk is one member's data directory. It implements wal.Disk. Clones share data copy-on-write. A Disk is not safe for
// concurrent use, but a disk and its clone may be used by different goroutines.
type Disk struct {
	files   []file  // indexed by slot; a slot is free if !used
	names   []entry // the current directory; never modified in place
	durable []entry // the directory as of the last SyncDir; never modified in place
	owner   *owner  // identifies the chunks that this disk may modify in place
	seq     uint64  // number of the next sync point; new writes are tagged with it
	floor   uint64  // sync points below this number predate a crash and are ignored
	own     int64   // bytes of chunks allocated since the last Clone
	faults  []Fault // sorted by kind and file; never modified in place
	viewed  bool    // whether a result of Files may refer to chunks that this disk owns
}

// entry is a directory entry, which maps a name to a slot in Disk.files.
type entry struct {
	name string
	slot int
}

// New returns an empty disk.
func New() *Disk { return &Disk{owner: new(owner), seq: 1, floor: 1} }

// File describes one file.
type File struct {
	Name            string
	Size            int64 // file size, including preallocated zeros
	Written, Synced int64 // length of the data in the page cache, and of its durable prefix

	chunks []*chunk // shared with the disk, which only appends to them
}

// Read returns a copy of the n bytes at off as they were when Files was called. Bytes outside the file's data are zero,
// as are those of a File that was not returned by Files.
func (f *File) Read(off, n int64) []byte {
	out := make([]byte, max(n, 0))
	if off >= 0 {
		content := file{chunks: f.chunks}
		copy(out, content.read(off, min(off+n, f.Written)))
	}
	return out
}

// Files returns an immutable description of all files, sorted by name. It does not copy their content.
func (d *Disk) Files() []File {
	d.viewed = true
	out := make([]File, 0, len(d.names))
	for _, e := range d.names {
		f := &d.files[e.slot]
		out = append(out, File{Name: e.name, Size: f.size, Written: f.extent, Synced: f.synced(), chunks: f.chunks})
	}
	return out
}

// Clone returns an independent, copy-on-write copy of the disk. It costs a few hundred bytes per file, regardless of
// file size.
func (d *Disk) Clone() *Disk {
	c := *d
	d.owner, c.owner = new(owner), new(owner)
	d.own, c.own = 0, 0
	c.files = slices.Clone(d.files)
	for i := range c.files {
		c.files[i].undo = slices.Clone(c.files[i].undo)
	}
	return &c
}

// Bytes returns the approximate memory that is not shared with any clone, namely the chunks allocated since the last
// Clone. Just before a Clone, this is the additional memory that the clone will retain.
func (d *Disk) Bytes() int64 { return d.own }

// DataBytes returns the total length of the data in all files, excluding preallocated zeros.
func (d *Disk) DataBytes() (sum int64) {
	for _, e := range d.names {
		sum += d.files[e.slot].extent
	}
	return sum
}

// WriteAt writes p to the page cache, extending the file if necessary. If the disk is full, it writes what fits and
// returns ENOSPC.
func (d *Disk) WriteAt(name string, off int64, p []byte) error {
	f, err := d.find("write", name)
	if err != nil {
		return err
	}
	if off < 0 {
		return &fs.PathError{Op: "write", Path: name, Err: fmt.Errorf("negative offset %d: %w", off, fs.ErrInvalid)}
	}
	if len(d.faults) > 0 {
		var fits int64
		if fits, err = d.Reserve(name, int64(len(p))); err != nil { // file systems allocate whole sectors
			fits = max(0, fits-(off+fits)%sectorBytes)
		}
		p = p[:fits]
	}
	if len(p) == 0 {
		return err
	}
	if len(d.faults) > 0 {
		off = d.WriteOffset(name, off, f.size-int64(len(p)))
	}
	f.recordUndo(d.seq, off, int64(len(p)))
	d.write(f, off, p)
	return err
}

// Truncate changes the size of a file. Extending it adds zeros, which use no memory, and fails with ENOSPC if the disk
// is full.
func (d *Disk) Truncate(name string, size int64) error {
	f, err := d.find("truncate", name)
	if err != nil {
		return err
	}
	if size < 0 {
		return &fs.PathError{Op: "truncate", Path: name, Err: fmt.Errorf("negative size %d: %w", size, fs.ErrInvalid)}
	}
	if size == f.size {
		return nil
	}
	if _, err := d.Reserve(name, size-f.size); err != nil {
		return err
	}
	f.recordUndo(d.seq, size, max(0, f.extent-size))
	d.zero(f, size, f.extent)
	f.size, f.extent = size, min(f.extent, size)
	return nil
}

// ReadFile returns the current content of a file, including unsynced data. To save memory, it omits the preallocated
// zeros after the last write.
func (d *Disk) ReadFile(name string) ([]byte, error) {
	f, err := d.find("read", name)
	if err != nil {
		return nil, err
	}
	return f.read(0, f.extent), nil
}

// Size returns the size of a file, including preallocated zeros.
func (d *Disk) Size(name string) (int64, error) {
	f, err := d.find("stat", name)
	if err != nil {
		return 0, err
	}
	return f.size, nil
}
