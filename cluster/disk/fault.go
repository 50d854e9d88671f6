package disk

import (
	"cmp"
	"fmt"
	"io/fs"
	"math"
	"slices"
	"strings"
	"syscall"
	"time"
)

// FaultKind is a type of disk fault.
type FaultKind uint8

// The fault kinds. Slow, Full and LostSync last until they are cleared; the others trigger once.
const (
	Slow      FaultKind = iota + 1 // an fsync takes N microseconds
	Full                           // N more bytes fit; a longer write stops at a sector boundary with ENOSPC
	SyncError                      // the next fsync of dirty data fails with EIO, and later ones do not retry it
	LostSync                       // fsync reports success but persists nothing
	Torn                           // the next power loss keeps earlier writes, but only N sectors of the last
	Misdirect                      // the next write goes to offset N
)

// Fault is a fault injected into one file, a class of files or the whole disk.
type Fault struct {
	Kind      FaultKind
	File      string // a file name, "wal" or "snap" for all files of that type, or "" for all files
	N         int64  // see FaultKind; for Torn, -1 means half of the sectors
	Persisted bool   // SyncError only: the data reaches stable storage despite the error
}

// String describes the fault.
func (f *Fault) String() string {
	file := cmp.Or(f.File, "every file")
	switch f.Kind {
	case Slow:
		return fmt.Sprintf("an fsync of %s takes %v", file, time.Duration(f.N)*time.Microsecond)
	case Full:
		return fmt.Sprintf("full: room for %d bytes in %s", f.N, file)
	case SyncError:
		return fmt.Sprintf("the next fsync of %s fails with EIO", file)
	case LostSync:
		return fmt.Sprintf("an fsync of %s reports success but persists nothing", file)
	case Torn:
		return fmt.Sprintf("the next power loss tears the last write to %s", file)
	case Misdirect:
		return fmt.Sprintf("the next write to %s lands at offset %d", file, f.N)
	}
	return fmt.Sprintf("fault %d of %s", f.Kind, file)
}

// covers reports whether the fault applies to the named file.
func (f *Fault) covers(name string) bool {
	switch f.File {
	case "", name:
		return true
	case "wal":
		return strings.HasSuffix(name, ".wal") || strings.HasSuffix(name, ".tmp") // .tmp is a segment being created
	case "snap":
		return strings.HasSuffix(name, ".snap") || strings.HasSuffix(name, ".snap.db") ||
			strings.HasPrefix(name, "tmp") // a database being received
	}
	return false
}

func byKindAndFile(a, b Fault) int {
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), strings.Compare(a.File, b.File))
}

// Inject adds a fault, replacing any existing one with the same kind and file.
func (d *Disk) Inject(f Fault) {
	next := slices.DeleteFunc(slices.Clone(d.faults), func(g Fault) bool { return byKindAndFile(f, g) == 0 })
	d.faults = append(next, f)
	slices.SortFunc(d.faults, byKindAndFile)
}

// ClearFaults removes the faults whose File is file, or all faults if file is "". It does not undo their effects.
func (d *Disk) ClearFaults(file string) {
	d.faults = slices.DeleteFunc(slices.Clone(d.faults), func(f Fault) bool { return file == "" || f.File == file })
}

// ClearFault is like ClearFaults, but removes only faults of the given kind.
func (d *Disk) ClearFault(kind FaultKind, file string) {
	d.faults = slices.DeleteFunc(slices.Clone(d.faults), func(f Fault) bool {
		return f.Kind == kind && (file == "" || f.File == file)
	})
}

// Faults returns the active faults, sorted by kind and file.
func (d *Disk) Faults() []Fault { return slices.Clone(d.faults) }

// fault returns the index of the first fault of the given kind that applies to the named file, or -1.
func (d *Disk) fault(kind FaultKind, name string) int {
	return slices.IndexFunc(d.faults, func(f Fault) bool { return f.Kind == kind && f.covers(name) })
}

// TakeFault returns the fault of the given kind that applies to the named file, and removes it if it is a one-shot
// fault. Other packages use it for files that are not stored on this disk, such as the backend database.
func (d *Disk) TakeFault(kind FaultKind, name string) (Fault, bool) {
	i := d.fault(kind, name)
	if i < 0 {
		return Fault{}, false
	}
	f := d.faults[i]
	switch kind {
	case SyncError, Torn, Misdirect:
		d.faults = slices.Delete(slices.Clone(d.faults), i, i+1)
	}
	return f, true
}

// SyncTime returns the duration of an fsync of the named file in microseconds, which is usual unless the disk is slow.
func (d *Disk) SyncTime(name string, usual int64) int64 {
	if f, ok := d.TakeFault(Slow, name); ok {
		return f.N
	}
	return usual
}

// Reserve allocates space for n bytes of the named file. If they do not fit, it returns the number that do and ENOSPC.
func (d *Disk) Reserve(name string, n int64) (int64, error) {
	i := d.fault(Full, name)
	if i < 0 || n <= 0 {
		return n, nil
	}
	fits := min(n, d.faults[i].N)
	d.faults = slices.Clone(d.faults)
	d.faults[i].N -= fits
	if fits < n {
		return fits, &fs.PathError{Op: "write", Path: name, Err: syscall.ENOSPC}
	}
	return fits, nil
}

// HasWriteFault reports whether a fault can make a write or an fsync of the named file fail or lose data.
func (d *Disk) HasWriteFault(name string) bool {
	return slices.ContainsFunc(
		d.faults,
		func(f Fault) bool { return f.Kind != Slow && f.Kind != Torn && f.covers(name) },
	)
}

// WriteOffset returns the offset that a write to off actually goes to. A Misdirect fault changes it to at most last.
func (d *Disk) WriteOffset(name string, off, last int64) int64 {
	if f, ok := d.TakeFault(Misdirect, name); ok {
		return max(0, min(f.N, last))
	}
	return off
}

// Sync determines the outcome of an fsync of a dirty file: whether the data becomes durable, and the error that
// the caller sees. After an error the page cache treats the data as clean, so later fsyncs do not write it.
func (d *Disk) Sync(name string) (durable bool, err error) {
	if len(d.faults) == 0 {
		return true, nil
	}
	if f, ok := d.TakeFault(SyncError, name); ok {
		return f.Persisted, &fs.PathError{Op: "sync", Path: name, Err: syscall.EIO}
	}
	return d.fault(LostSync, name) < 0, nil
}

// never is a sync point that is never reached. It tags data that no fsync will write, because the page cache treats the
// data as clean after a failed fsync.
const never = math.MaxUint64

// markClean marks the k oldest changes as clean although they are not durable. Later writes are considered lost too,
// because a log cannot be read past a hole.
func (f *file) markClean(k int) {
	for i := range f.undo[:k] {
		f.undo[i].seq = never
	}
}

// FlipBit inverts one bit of a file. If the byte is durable, stable storage is corrupted; otherwise only the page cache
// is.
func (d *Disk) FlipBit(name string, off int64, bit uint) error {
	f, err := d.find("flip", name)
	if err != nil {
		return err
	}
	if off < 0 || off >= f.extent {
		err := fmt.Errorf("offset %d is outside the %d bytes of data: %w", off, f.extent, fs.ErrInvalid)
		return &fs.PathError{Op: "flip", Path: name, Err: err}
	}
	if !f.durableAt(off) {
		f.recordUndo(d.seq, off, 1)
	}
	d.write(f, off, []byte{f.read(off, off+1)[0] ^ 1<<(bit%8)})
	return nil
}

// durableAt reports whether the current value of the byte at off is on stable storage.
func (f *file) durableAt(off int64) bool {
	return !slices.ContainsFunc(f.undo, func(u undo) bool { return off >= u.off && off < u.off+u.n || off >= u.extent })
}

// Wipe durably deletes all files. Faults remain active.
func (d *Disk) Wipe() {
	d.names, d.durable, d.floor = nil, nil, d.seq
	d.collect()
}
