package server

import (
	"errors"
	"io"
	"path"
	"strconv"
	"strings"

	"etcdscope/cluster/attachment"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

// File is a file in a data directory, in the state in which a crash would leave it.
type File struct {
	Path  string                         // relative to the data directory, such as member/snap/db
	Size  int64                          // length including preallocated zeros, or 0 if Write produces the whole file
	Write func(io.Writer) (int64, error) // writes the contents and returns their length
}

// Files lists the files in the data directory. Their contents are not read until File.Write is called.
func (s *Server) Files() (files []File) {
	d := &s.dir
	for _, name := range d.disk.Names() {
		dir := "member/snap"
		if strings.Contains(name, ".wal") {
			dir = "member/wal"
		}
		size, _ := d.disk.Size(name) // Write reports any error
		files = append(files, File{path.Join(dir, name), size, func(w io.Writer) (int64, error) {
			data, err := d.disk.ReadFile(name)
			if err != nil {
				return 0, err
			}
			n, err := w.Write(data)
			return int64(n), err
		}})
	}
	for _, received := range d.snapDBs {
		files = append(files, File{path.Join("member/snap", snap.DBName(received.index)), 0, received.db.WriteRaw})
	}
	return append(files, File{"member/snap/db", 0, d.backend.WriteRaw})
}

// ImportFiles fills the data directory of a member that has none. The files are not validated until the next start.
func (s *Server) ImportFiles(files []attachment.DataFile) (err error) {
	d := &s.dir
	d.used, s.dirty = true, true
	for i := range files {
		err = errors.Join(err, d.importFile(&files[i]))
	}
	if d.backend == nil && err == nil {
		d.backend, err = mvcc.NewBackend(d.path)
	}
	return errors.Join(err, d.disk.SyncDir())
}

func (d *DataDir) importFile(f *attachment.DataFile) (err error) {
	hexIndex, isSnapDB := strings.CutSuffix(f.Name, ".snap.db")
	switch {
	case f.Name == mvcc.DeviceFile:
		d.backend, err = mvcc.OpenUntrusted(d.path, f.Data)
		return err
	case isSnapDB:
		index, err := strconv.ParseUint(hexIndex, 16, 64)
		if err != nil {
			return nil // a member would never open a file with this name
		}
		db, err := mvcc.OpenUntrusted(d.path, f.Data)
		d.snapDBs = append(d.snapDBs, snapDB{raft.Index(index), db})
		return err
	}
	return errors.Join(
		d.disk.Create(f.Name), d.disk.WriteAt(f.Name, 0, f.Data), d.disk.Truncate(f.Name, f.Size), d.disk.SyncFile(f.Name),
	)
}
