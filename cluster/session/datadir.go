package session

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"etcdscope/cluster/attachment"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
)

// restartOn issues a command that starts a member from another data directory. The directory's contents are attached to
// the command, so that the session can be replayed without the directory.
func (s *Session) restartOn(c control.Command) (a reply.Result, err error) {
	data := *command.DataDir(&c)
	dir, err := s.options.Files.directory(data.Name)
	if err != nil {
		return a, pathError(errdefs.CannotRead, data.Name, err)
	}
	data.Archive, err = attachment.PackDir(dir.FS())
	err = errors.Join(err, dir.Close())
	if errors.Is(err, fs.ErrNotExist) {
		return a, &errdefs.CommandError{Reason: errdefs.NotADataDir, Text: data.Name}
	}
	if err != nil {
		return a, fmt.Errorf("%s: %w", data.Name, err)
	}
	if err := s.Do(command.WithDataDir(c, &data)); err != nil {
		return a, fmt.Errorf("%s: %w", data.Name, err)
	}
	return s.commandResult(), nil
}

// directory opens a directory for reading. It looks for the name in the same places as Files.read.
func (f *Files) directory(name string) (dir *os.Root, err error) {
	err = fs.ErrNotExist
	if !f.private() {
		dir, err = openDir(os.Stat, os.OpenRoot, name)
	}
	if f != nil && errors.Is(err, fs.ErrNotExist) {
		dir, err = (&Files{own: f.own}).openRoot(name, false)
	}
	if !f.private() || !errors.Is(err, fs.ErrNotExist) {
		return dir, err
	}
	scriptDir, err := os.OpenRoot(f.scriptDir)
	if err != nil {
		return nil, err
	}
	dir, err = openDir(scriptDir.Stat, scriptDir.OpenRoot, name)
	return dir, errors.Join(err, scriptDir.Close())
}
