package server

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// diskFaults are the faults that stay on the disk, by the verb that asks for them; 0: the verb acts at once.
var diskFaults = [...]disk.FaultKind{
	fault.DiskFill:       disk.Full,
	fault.DiskFsyncError: disk.SyncError,
	fault.DiskLoseFsync:  disk.LostSync,
	fault.DiskTear:       disk.Torn,
	fault.DiskMisdirect:  disk.Misdirect,
	fault.DiskFlip:       0,
	fault.DiskRepair:     0,
}

// snapFiles is the word for all snapshot files.
const snapFiles = "snap"

// unsynced is the disk under a db file that is never synced.
type unsynced struct{ *disk.Disk }

// Faulty is true: a commit may be lost.
func (unsynced) Faulty(string) bool { return true }

// Sync keeps nothing.
func (unsynced) Sync(string) (durable bool, err error) { return false, nil }

// mount puts the db file on the member's disk.
func (m *Server) mount() {
	if m.config.On(config.RuleFsync) {
		m.backend.On(m.disk)
		return
	}
	m.backend.On(unsynced{m.disk})
}

// ValidateDiskFault refuses files that the server does not have, and offsets outside of them.
func (m *Server) ValidateDiskFault(d *fault.DiskSpec) error {
	name, size := m.file(d.File)
	sorts := []string{"wal", snapFiles, mvcc.DeviceFile} // of files that will come, if there are none yet
	if name == "" && d.File != "" && !slices.Contains(sorts, d.File) {
		known := append(sorts, m.disk.Names()...)
		return &errdefs.CommandError{Reason: errdefs.NoSuchFile, Member: m.id, Text: d.File, Known: known}
	}
	if d.Verb != fault.DiskFlip {
		return nil
	}
	if name == "" {
		return &errdefs.CommandError{Reason: errdefs.NothingToFlip, Member: m.id}
	}
	if d.N >= size {
		return &errdefs.CommandError{Reason: errdefs.OffsetBeyondEOF, Member: m.id, N: d.N, Of: size, Text: name}
	}
	return nil
}

// file finds the file that a word means, the newest of its sort, and how many bytes of data it holds. The name is
// empty if there is none.
func (m *Server) file(word string) (name string, size int64) {
	if word == mvcc.DeviceFile {
		if m.backend == nil {
			return "", 0
		}
		return mvcc.DeviceFile, m.backend.Size()
	}
	word = m.fullName(word)
	for _, f := range m.disk.Files() {
		if f.Name == word || word != "" && strings.HasSuffix(f.Name, "."+word) {
			name, size = f.Name, f.Written
		}
	}
	return name, size
}

// fullName is the name of the file whose short name word is, such as 0-0.wal; else it is word.
func (m *Server) fullName(word string) string {
	for _, name := range m.disk.Names() {
		if disk.ShortName(name) == word {
			return name
		}
	}
	return word
}

// SlowDisk lets each fsync of a file take longer; with 0 it is as fast as before. No name means all files.
func (m *Server) SlowDisk(file string, by clock.Time) {
	m.dirty = true
	if file = m.fullName(file); by == 0 {
		m.disk.Mend(disk.Slow, file)
	} else {
		m.disk.Break(disk.Fault{Kind: disk.Slow, File: file, N: int64(by)})
	}
}

// InjectDiskFault does to a file what d says; CheckFile has accepted d.
func (m *Server) InjectDiskFault(d fault.DiskSpec, e *event.Event) {
	m.dirty = true
	d.File = m.fullName(d.File)
	var err error
	name, _ := m.file(d.File)
	switch {
	case d.Verb == fault.DiskRepair:
		m.disk.Repair(d.File)
	case d.Verb != fault.DiskFlip:
		m.disk.Break(disk.Fault{Kind: diskFaults[d.Verb], File: d.File, N: d.N, Kept: d.Persisted})
	case name == mvcc.DeviceFile:
		err = m.backend.FlipBit(d.N, uint(d.Bit))
	default:
		err = m.disk.FlipBit(name, d.N, uint(d.Bit))
	}
	if err != nil {
		e.Err = err.Error()
	}
}

// Wipe deletes the data directory of a server that is down.
func (m *Server) Wipe(e *event.Event) {
	m.disk.Wipe()
	m.torn, m.snapDBs, m.stopped, m.dirty = false, nil, nil, true
	if m.backend == nil {
		return
	}
	err := m.backend.Close()
	if err == nil && m.NeedsRestore() {
		m.backend, m.down = nil, state.DownNotStarted
	} else if err == nil {
		m.backend, err = mvcc.NewBackend(m.dir)
	}
	if err != nil {
		e.Err = err.Error()
	}
}

// formatAgain gives a member that was wiped an empty data directory.
func (m *Server) formatAgain() error {
	if err := m.backend.Close(); err != nil {
		return err
	}
	m.backend = nil
	return m.format()
}

// fsyncTime is how long an fsync of a file takes.
func (m *Server) fsyncTime(file string) clock.Time {
	return clock.Time(m.disk.SyncTime(file, int64(m.config.Timing.Fsync)))
}

// tail is the file that the WAL writes.
func (m *Server) tail() string {
	name, _ := m.wal.Tail()
	return name
}

// fsyncFailed is what a member does when its disk says EIO: it stops. With the rule off it syncs again, which
// succeeds, because the page cache takes what it could not write for clean.
func (m *Server) fsyncFailed(e *event.Event, err error) bool {
	e.Err, e.DiskFailed = err.Error(), true
	if m.config.On(config.StopOnFsyncError) {
		m.kill("WAL: "+err.Error(), e.ID)
		return true
	}
	m.mark = m.disk.Begin()
	m.afterSync(m.tail(), event.Task{Kind: event.FsyncDone, Cause: e.ID, Op: e.Op})
	return true
}
