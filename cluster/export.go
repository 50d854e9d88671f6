package cluster

import (
	"errors"
	"io"
	"io/fs"
	"os"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// Export writes a member's data directory as it would be if the process were killed now: the WAL as written, and the
// backend as of its last commit. It creates member/wal and member/snap under dir, in the layout that etcd's tools
// expect, and fails if dir already contains member. The simulation is not affected.
func (c *Cluster) Export(id raft.ID, dir string) error {
	if id == raft.None || int(id) > len(c.members) {
		return c.errNoMember(id)
	}
	if !c.HasFiles(id) {
		return &errdefs.CommandError{Reason: errdefs.NoFiles, Member: id}
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	return errors.Join(c.ExportInto(id, root), root.Close())
}

// WriteSnapshot writes a snapshot, as "etcdctl snapshot save" would, of the running member with the highest applied
// index, and returns its revision. It works on a clone, so the simulation is not affected.
func (c *Cluster) WriteSnapshot(w io.Writer) (revision int64, err error) {
	clone, err := c.Clone()
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, clone.Close()) }()
	var best *server.Server
	for _, m := range clone.members {
		if m.Up() && !clone.foreign(m) && (best == nil || m.Raft().Applied > best.Raft().Applied) {
			best = m
		}
	}
	if best == nil {
		return 0, &errdefs.CommandError{Reason: errdefs.MemberDown, Member: 1}
	}
	b, err := best.Backup()
	if err != nil {
		return 0, err
	}
	_, err = b.WriteTo(w)
	return b.Revision, err
}

// HasFiles reports whether a member has a data directory.
func (c *Cluster) HasFiles(id raft.ID) bool { return c.member(id).HasFiles() }

// ExportInto is like Export, but writes into an open directory and requires the member to have files. On failure it
// removes what it wrote, so that a retry can succeed.
func (c *Cluster) ExportInto(id raft.ID, root *os.Root) error {
	err := root.Mkdir("member", 0o700)
	if errors.Is(err, fs.ErrExist) {
		return &errdefs.CommandError{Reason: errdefs.DirectoryExists, Text: root.Name()}
	}
	if err == nil {
		err = errors.Join(root.Mkdir("member/wal", 0o700), root.Mkdir("member/snap", 0o700))
	}
	for _, f := range c.member(id).Files() {
		if err == nil {
			err = writeNew(root, &f)
		}
	}
	if err != nil {
		return errors.Join(err, root.RemoveAll("member"))
	}
	return nil
}

// writeNew creates a file, and fails if it already exists.
func writeNew(root *os.Root, file *server.File) error {
	f, err := root.OpenFile(file.Path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	n, err := file.Write(f)
	if err == nil && file.Size > n {
		err = f.Truncate(file.Size)
	}
	return errors.Join(err, f.Close())
}
