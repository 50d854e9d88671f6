package server

import (
	"errors"
	"strconv"
	"strings"

	"etcdscope/cluster/attachment"
	"etcdscope/cluster/disk"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// DataDir is a data directory that is set aside, with what its server knows of it.
type DataDir struct {
	disk       *disk.Disk
	backend    *mvcc.Backend
	snapDBs    []snapDB
	origin     *Origin
	ran, joins bool
	torn       bool
	stopped    *stopped
}

// DetachDataDir leaves a server that is down without files, and returns its own.
func (m *Server) DetachDataDir() *DataDir {
	own := &DataDir{
		disk: m.disk, backend: m.backend, snapDBs: m.snapDBs, origin: m.origin,
		ran: m.ran, joins: m.joins, torn: m.torn, stopped: m.stopped,
	}
	m.disk = m.disk.Clone()
	m.disk.Wipe()
	m.backend, m.snapDBs, m.stopped, m.torn, m.dirty = nil, nil, nil, false, true
	return own
}

// FinishDataDirSwap ends a start on another data directory. If that was refused the server gets its own files back, as in etcd.
func (m *Server) FinishDataDirSwap(own *DataDir) error {
	if m.up {
		if own.backend == nil {
			return nil
		}
		return own.backend.Close()
	}
	err := m.Close()
	m.disk, m.backend, m.snapDBs, m.origin = own.disk, own.backend, own.snapDBs, own.origin
	m.ran, m.joins, m.torn, m.stopped, m.dirty = own.ran, own.joins, own.torn, own.stopped, true
	return err
}

// ImportFiles gives files to a server that has none. Its next start checks them, as on any disk.
func (m *Server) ImportFiles(files []attachment.DataFile) (err error) {
	m.ran, m.dirty = true, true
	for i := range files {
		err = errors.Join(err, m.takeFile(&files[i]))
	}
	if m.backend == nil && err == nil {
		m.backend, err = mvcc.NewBackend(m.dir)
	}
	return errors.Join(err, m.disk.SyncDir())
}

func (m *Server) takeFile(f *attachment.DataFile) error {
	index, inTransit := strings.CutSuffix(f.Name, ".snap.db")
	switch {
	case f.Name == mvcc.DeviceFile:
		backend, err := mvcc.AsFound(m.dir, f.Data)
		m.backend = backend
		return err
	case inTransit:
		n, err := strconv.ParseUint(index, 16, 64)
		if err != nil {
			return nil // no member looks at it
		}
		file, err := mvcc.AsFound(m.dir, f.Data)
		m.snapDBs = append(m.snapDBs, snapDB{index: raft.Index(n), file: file})
		return err
	}
	return errors.Join(m.disk.Create(f.Name), m.disk.WriteAt(f.Name, 0, f.Data), m.disk.Truncate(f.Name, f.Size),
		m.disk.SyncFile(f.Name))
}
