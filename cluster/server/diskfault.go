package server

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// diskFaultKinds maps each disk fault command to the persistent fault that it injects. Commands with only a one-time
// effect map to 0.
var diskFaultKinds = [...]disk.FaultKind{
	fault.DiskFill:       disk.Full,
	fault.DiskFsyncError: disk.SyncError,
	fault.DiskLoseFsync:  disk.LostSync,
	fault.DiskTear:       disk.Torn,
	fault.DiskMisdirect:  disk.Misdirect,
	fault.DiskFlip:       0,
	fault.DiskRepair:     0,
}

// ValidateDiskFault returns an error if spec names a file that the member does not have, or an offset beyond its end.
func (s *Server) ValidateDiskFault(spec *fault.DiskSpec) error {
	name, size := s.dir.findFile(spec.File)
	kinds := []string{"wal", snapFiles, mvcc.DeviceFile} // valid even before such a file exists
	if name == "" && spec.File != "" && !slices.Contains(kinds, spec.File) {
		known := append(kinds, s.dir.disk.Names()...)
		return &errdefs.CommandError{Reason: errdefs.NoSuchFile, Member: s.id, Text: spec.File, Alternatives: known}
	}
	if spec.Verb != fault.DiskFlip {
		return nil
	}
	if name == "" {
		return &errdefs.CommandError{Reason: errdefs.NothingToFlip, Member: s.id}
	}
	if spec.N >= size {
		return &errdefs.CommandError{Reason: errdefs.OffsetBeyondEOF, Member: s.id, N: spec.N, Limit: size, Text: name}
	}
	return nil
}

// InjectDiskFault injects or repairs the fault in spec, which must have passed ValidateDiskFault. An error is recorded
// in e.
func (s *Server) InjectDiskFault(spec fault.DiskSpec, e *event.Event) {
	s.dirty = true
	d := &s.dir
	spec.File = d.expandName(spec.File)
	var err error
	switch name, _ := d.findFile(spec.File); {
	case spec.Verb == fault.DiskRepair:
		d.disk.ClearFaults(spec.File)
	case spec.Verb != fault.DiskFlip:
		d.disk.Inject(disk.Fault{Kind: diskFaultKinds[spec.Verb], File: spec.File, N: spec.N, Persisted: spec.Persisted})
	case name == mvcc.DeviceFile:
		err = d.backend.FlipBit(spec.N, uint(spec.Bit))
	default:
		err = d.disk.FlipBit(name, spec.N, uint(spec.Bit))
	}
	if err != nil {
		e.Err = err.Error()
	}
}

// RepairDiskFault removes the disk fault of type t that was injected for file, or for the whole disk if file is empty.
func (s *Server) RepairDiskFault(t *fault.Type, file string) {
	s.dirty = true
	d := s.dir.disk
	all := d.Faults()
	d.ClearFaults("")
	for _, f := range all {
		if state.DiskFaultType(f.Kind) != t || f.File != file {
			d.Inject(f)
		}
	}
}

// SlowDisk adds delay to every fsync of file, or of all files if file is empty. A delay of 0 removes the fault.
func (s *Server) SlowDisk(file string, delay clock.Time) {
	s.dirty = true
	if file = s.dir.expandName(file); delay == 0 {
		s.dir.disk.ClearFault(disk.Slow, file)
	} else {
		s.dir.disk.Inject(disk.Fault{Kind: disk.Slow, File: file, N: int64(delay)})
	}
}

// findFile resolves a file name, or an extension such as "wal" to the latest such file. It returns the full name and
// the number of bytes written, or "" if there is no match.
func (d *DataDir) findFile(pattern string) (name string, size int64) {
	if pattern == mvcc.DeviceFile {
		if d.backend == nil {
			return "", 0
		}
		return mvcc.DeviceFile, d.backend.Size()
	}
	pattern = d.expandName(pattern)
	for _, f := range d.disk.Files() {
		if f.Name == pattern || pattern != "" && strings.HasSuffix(f.Name, "."+pattern) {
			name, size = f.Name, f.Written
		}
	}
	return name, size
}

// expandName expands an abbreviated file name such as 0-0.wal. Other names are returned unchanged.
func (d *DataDir) expandName(short string) string {
	for _, name := range d.disk.Names() {
		if disk.ShortName(name) == short {
			return name
		}
	}
	return short
}
