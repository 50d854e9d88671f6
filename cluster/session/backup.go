package session

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/attachment"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/reply"
	"etcdscope/mvcc"
)

// backup is the destination of a pending "snapshot save" command. It remembers the Files that were in effect when the
// command was issued. Otherwise a script's snapshot that completes after the script has ended would be written to the
// user's real file system.
type backup struct {
	name    string
	files   *Files
	replace bool
}

// expectBackup records the destination file of the "snapshot save" command that was just issued. It is not called when
// a session is replayed or loaded, so replaying and loading write no files.
func (s *Session) expectBackup(name string) {
	if e := s.Event(s.pos); e != nil && e.Op != 0 {
		if s.backups == nil {
			s.backups = map[api.OpID]backup{}
		}
		s.backups[e.Op] = backup{name, s.options.Files.clone(), s.overwrite}
	}
}

// finishBackup writes the snapshot file if e completes a pending snapshot save.
func (s *Session) finishBackup(e *event.Event) error {
	file, ok := s.backups[e.Op]
	if !ok || e.Kind != event.ClientResponse {
		return nil
	}
	delete(s.backups, e.Op)
	for _, op := range s.View().Ops {
		if op.ID == e.Op && op.Backup != nil {
			return file.files.Write(file.name, file.replace, func(w io.Writer) error {
				_, err := op.Backup.WriteTo(w)
				return err
			})
		}
	}
	return nil // the stream failed; the event carries the error
}

// snapshotFile reads a file written by snapshot save, or the backend database of a real etcd. If name is a data
// directory, it reads the database inside.
func (s *Session) snapshotFile(name string) ([]byte, error) {
	data, err := s.options.Files.read(name, attachment.MaxSize)
	if errors.Is(err, errdefs.IsDirectory) {
		data, err = s.options.Files.read(filepath.Join(name, "member", "snap", "db"), attachment.MaxSize)
		if errors.Is(err, fs.ErrNotExist) {
			err = &errdefs.CommandError{Reason: errdefs.NotADatabase, Text: name}
		}
	}
	return data, err
}

// backupStatus implements etcdutl snapshot status.
func (s *Session) backupStatus(name string) (a reply.Result, err error) {
	data, err := s.snapshotFile(name)
	if err != nil {
		return a, err
	}
	dir, err := newSharedDir(s.options.Dir)
	if err != nil {
		return a, err
	}
	status, err := mvcc.ReadSnapshotStatus(dir.Path, data)
	if err != nil {
		err = fmt.Errorf("%s: %w", name, err)
	}
	a.Code, a.Snapshot = reply.Inspected, reply.Snapshot{
		Hash: status.Hash, Revision: status.Revision, Keys: status.TotalKey, Size: status.TotalSize,
		Version: status.Version,
	}
	return a, errors.Join(err, dir.release())
}

// restore issues a snapshot restore command with the file contents attached, so that replay does not need the files.
func (s *Session) restore(c control.Command) (a reply.Result, err error) {
	how := *command.RestoreOf(&c)
	how.Snapshot, how.PerMember = nil, slices.Clone(how.PerMember)
	if how.File != "" {
		if how.Snapshot, err = s.snapshotFile(how.File); err != nil {
			return a, err
		}
	}
	name := how.File
	for i := range how.PerMember {
		own := &how.PerMember[i]
		data, err := s.snapshotFile(own.File)
		if err != nil {
			return a, err
		}
		if name = cmp.Or(name, own.File); len(how.Snapshot)+len(data) > attachment.MaxSize {
			return a, &errdefs.CommandError{Reason: errdefs.FileTooLong, Text: own.File, N: attachment.MaxSize}
		}
		own.Size, how.Snapshot = len(data), append(how.Snapshot, data...)
	}
	c.Action = &command.Restore{Spec: &how}
	if err := s.Do(c); err != nil {
		return a, fmt.Errorf("%s: %w", name, err)
	}
	a = reply.Result{Code: reply.Restored, N: int64(s.View().Config.Nodes), Text: escape([]byte(name))}
	a.Snapshot.Revision = s.Event(s.pos).Numbers().Rev
	return a, nil
}
