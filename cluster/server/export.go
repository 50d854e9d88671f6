package server

import (
	"io"
	"path"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
)

// HasFiles says whether the server has a data directory.
func (m *Server) HasFiles() bool { return m.backend != nil && len(m.disk.Names()) > 0 }

// Bytes is how much memory the files hold that clones do not share.
func (m *Server) Bytes() int64 {
	total := m.disk.Bytes()
	if m.backend != nil {
		total += m.backend.ImageBytes()
	}
	return total
}

// File is one of a data directory, as it would be found if the process died now.
type File struct {
	Path  string // in the directory, such as member/snap/db
	Size  int64  // with the zeros behind what Write writes; 0: there are none
	Write func(io.Writer) (int64, error)
}

// Files lists the data directory. The files on the disk are read when they are written.
func (m *Server) Files() (files []File) {
	for _, name := range m.disk.Names() {
		at := path.Join("member/snap", name)
		if strings.Contains(name, ".wal") {
			at = path.Join("member/wal", name)
		}
		size, _ := m.disk.Size(name) // Write finds what is wrong with it
		files = append(files, File{at, size, func(w io.Writer) (int64, error) {
			data, err := m.disk.ReadFile(name)
			if err != nil {
				return 0, err
			}
			n, err := w.Write(data)
			return int64(n), err
		}})
	}
	for i := range m.snapDBs {
		d := &m.snapDBs[i]
		files = append(files, File{path.Join("member/snap", d.name()), 0, d.file.WriteAsFound})
	}
	return append(files, File{"member/snap/db", 0, m.backend.WriteAsFound})
}

// sendBackup commits the backend and streams the file to a client (etcd Maintenance.Snapshot). A member that dies
// meanwhile breaks the stream.
func (m *Server) sendBackup(o *api.Request, e *event.Event) {
	b, err := m.Backup()
	if err != nil {
		e.Err = apierr.Message(err)
		m.host.Respond(o.ID, &api.Response{Err: e.Err}, e.ID)
		return
	}
	m.backups = append(slices.Clip(m.backups), o)
	m.host.Respond(o.ID, &api.Response{Rev: b.Revision, Result: api.Result{Backup: b}}, e.ID)
}

// Backup commits the backend and returns a copy of the file.
func (m *Server) Backup() (*api.Backup, error) {
	file, err := m.store.Snapshot()
	if err != nil {
		return nil, err
	}
	return &api.Backup{Revision: m.store.Revision(), Size: file.Size(), File: file}, nil
}
