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

// Export writes a member's data directory as it would be found if its process died now: the WAL as written, the
// database as of its last commit. dir must not exist or be empty; what real etcd tools expect is made in it
// (member/wal, member/snap). Nothing in the world changes.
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

// WriteSnapshot writes what etcdctl snapshot save would of the running member that has applied most, and returns its
// revision. Nothing in the world changes: a copy of it commits the file.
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

// HasFiles says whether a member has a data directory.
func (c *Cluster) HasFiles(id raft.ID) bool { return c.member(id).HasFiles() }

// ExportInto is Export of a member that has files, into an open directory. It leaves nothing behind when it fails: half
// a data directory would be in the way of the next one.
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

// writeNew makes a file that must not exist.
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
