package session

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"etcdscope/cluster/errdefs"
)

// Files resolves the file names used by the save, load, export and snapshot commands. A nil *Files uses the real file
// system, as for commands that the user types.
//
// Scripts are untrusted, so every path that a script writes to is mapped into a private directory. A script can read
// the files it wrote and those in its own directory.
type Files struct {
	own       string
	scriptDir string
	ended     bool // whether the script has ended
}

// NewFiles returns the Files for a script located in scriptDir. The script's output goes to the directory own, which
// must be empty and private, and which the caller must remove.
func NewFiles(own, scriptDir string) *Files { return &Files{own: own, scriptDir: scriptDir} }

// EndScript switches to the real file system for later commands. The files that the script wrote remain readable.
func (f *Files) EndScript() { f.ended = true }

// RunScripted calls the given function, which executes commands that the user did not write, such as those of a lesson.
// Files written by these commands go to the session's private directory and are deleted with it. Commands that the user
// types later can still read those files.
func (s *Session) RunScripted(do func() error) error {
	was := s.options.Files
	if was.private() {
		return do()
	}
	own := s.scriptedDir()
	if err := os.MkdirAll(own, 0o700); err != nil {
		return err
	}
	s.options.Files = NewFiles(own, own)
	defer func() { s.options.Files = cmp.Or(was, &Files{own: own, scriptDir: own, ended: true}) }()
	return do()
}

// scriptedDir returns the directory for the files of RunScripted. Clones of s have the same one.
func (s *Session) scriptedDir() string { return filepath.Join(s.dir.Path, "files") }

// RunIsolated is like RunScripted, for trying out commands on a throwaway session. They see copies of the files that
// RunScripted has written, and what they write is deleted when do returns, so the original of a clone is unaffected.
func (s *Session) RunIsolated(do func() error) (err error) {
	own, err := os.MkdirTemp(s.dir.Path, "isolated")
	if err != nil {
		return err
	}
	was := s.options.Files
	defer func() {
		s.options.Files, s.backups = was, nil
		err = errors.Join(err, os.RemoveAll(own))
	}()
	if _, missing := os.Stat(s.scriptedDir()); missing == nil {
		if err := os.CopyFS(own, os.DirFS(s.scriptedDir())); err != nil {
			return err
		}
	}
	s.options.Files = NewFiles(own, own)
	return do()
}

// clone returns a copy that is not affected by a later EndScript.
func (f *Files) clone() *Files {
	if f == nil {
		return nil
	}
	now := *f
	return &now
}

func (f *Files) private() bool { return f != nil && !f.ended }

// openRoot opens a directory as an os.Root. A local name cannot escape the working directory, even through symlinks.
func (f *Files) openRoot(name string, create bool) (*os.Root, error) {
	from := "."
	switch {
	case f.private():
		rooted := path.Clean("/" + filepath.ToSlash(name[len(filepath.VolumeName(name)):]))
		from, name = f.own, "."+rooted
	case !filepath.IsLocal(name):
		if create {
			if err := os.MkdirAll(name, 0o700); err != nil {
				return nil, err
			}
		}
		return openDir(os.Stat, os.OpenRoot, name)
	}
	root, err := os.OpenRoot(from)
	if err != nil {
		return nil, err
	}
	if create {
		err = root.MkdirAll(name, 0o700)
	}
	var dir *os.Root
	if err == nil {
		dir, err = openDir(root.Stat, root.OpenRoot, name)
	}
	return dir, errors.Join(err, root.Close())
}

// openDir opens name only if it is a directory, because opening a pipe can block forever.
func openDir(
	stat func(string) (fs.FileInfo, error), open func(string) (*os.Root, error), name string,
) (*os.Root, error) {
	switch info, err := stat(name); {
	case err != nil:
		return nil, err
	case !info.IsDir():
		return nil, &fs.PathError{Op: "open", Path: name, Err: syscall.ENOTDIR}
	}
	return open(name)
}

// Write atomically creates a file with the output of fill. It overwrites an existing file only if replace is true or a
// script is running, and never overwrites anything but a regular file. Only the owner can read the file, because
// sessions and snapshots contain values and password hashes.
func (f *Files) Write(name string, replace bool, fill func(io.Writer) error) error {
	return f.write(name, replace, 0o600, fill)
}

// Publish is like Write, but leaves the permissions to the umask. It is for pictures and documents.
func (f *Files) Publish(name string, replace bool, fill func(io.Writer) error) error {
	return f.write(name, replace, 0o666, fill)
}

func (f *Files) write(name string, replace bool, perm fs.FileMode, fill func(io.Writer) error) error {
	if err := f.CheckWrite(name, replace); err != nil {
		return err
	}
	dir, err := f.openRoot(filepath.Dir(name), f.private())
	if err != nil {
		return pathError(errdefs.CannotWrite, name, err)
	}
	err = writeAtomically(dir, replace || f.private(), func(new *os.Root) error {
		file, err := new.OpenFile(filepath.Base(name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
		if err != nil {
			return err
		}
		return errors.Join(fill(file), file.Close())
	})
	return errors.Join(pathError(errdefs.CannotWrite, name, err), dir.Close())
}

// CheckWrite returns the error with which Write would reject name, or nil.
func (f *Files) CheckWrite(name string, replace bool) error {
	dir, err := f.openRoot(filepath.Dir(name), f.private())
	if err != nil {
		return pathError(errdefs.CannotWrite, name, err)
	}
	err = checkTarget(dir, filepath.Base(name), replace || f.private())
	var taken *errdefs.CommandError
	if errors.As(err, &taken) {
		taken.Text = name // report the full path
	}
	return errors.Join(pathError(errdefs.CannotWrite, name, err), dir.Close())
}

// writeAtomically calls fill to create files in a temporary directory, syncs them and renames them into dir.
func writeAtomically(dir *os.Root, replace bool, fill func(*os.Root) error) (err error) {
	temp, err := makeTemp(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, dir.RemoveAll(temp)) }()
	inner, err := dir.OpenRoot(temp)
	if err != nil {
		return err
	}
	if err := errors.Join(fill(inner), inner.Close()); err != nil {
		return err
	}
	if err := syncTree(dir, temp); err != nil {
		return err
	}
	made, err := fs.ReadDir(dir.FS(), temp)
	for _, e := range made {
		if taken := checkTarget(dir, e.Name(), replace); taken != nil {
			err = errors.Join(err, taken)
		}
	}
	for _, e := range made {
		if err == nil {
			err = dir.Rename(path.Join(temp, e.Name()), e.Name())
		}
	}
	return err
}

// makeTemp creates a temporary directory in dir. It tries several names, because another process may be using a name or
// may have left it behind.
func makeTemp(dir *os.Root) (string, error) {
	for n := 1; ; n++ {
		name := fmt.Sprintf(".etcdscope-%d", n)
		if err := dir.Mkdir(name, 0o700); !errors.Is(err, fs.ErrExist) {
			return name, err
		}
	}
}

// checkTarget returns an error unless name does not exist, or is a regular file and replace is true.
func checkTarget(dir *os.Root, name string, replace bool) error {
	info, err := dir.Lstat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return &errdefs.CommandError{Reason: errdefs.CannotReplace, Text: name}
	case !replace:
		return &errdefs.CommandError{Reason: errdefs.FileExists, Text: name}
	}
	return nil
}

// read returns the contents of a file of at most limit bytes. If no script is running, it looks in the real file system
// before the files that a script has written.
func (f *Files) read(name string, limit int64) ([]byte, error) {
	var data []byte
	err := fs.ErrNotExist
	if !f.private() {
		data, err = readRegular(os.OpenFile, name, limit)
	}
	if f != nil && errors.Is(err, fs.ErrNotExist) {
		data, err = f.readOwn(name, limit)
	}
	if f.private() && errors.Is(err, fs.ErrNotExist) {
		data, err = f.readScriptDir(name, limit)
	}
	return data, pathError(errdefs.CannotRead, name, err)
}

func (f *Files) readOwn(name string, limit int64) ([]byte, error) {
	dir, err := (&Files{own: f.own}).openRoot(filepath.Dir(name), false)
	if err != nil {
		return nil, err
	}
	data, err := readRegular(dir.OpenFile, filepath.Base(name), limit)
	return data, errors.Join(err, dir.Close())
}

func (f *Files) readScriptDir(name string, limit int64) ([]byte, error) {
	if !filepath.IsLocal(name) {
		return nil, &errdefs.CommandError{Reason: errdefs.OutsideScriptDir, Text: name}
	}
	dir, err := os.OpenRoot(f.scriptDir)
	if err != nil {
		return nil, err
	}
	data, err := readRegular(dir.OpenFile, name, limit)
	return data, errors.Join(err, dir.Close())
}

// readRegular reads name only if it is a regular file: a device can be endless and a pipe can block forever.
func readRegular(open func(string, int, fs.FileMode) (*os.File, error), name string, limit int64) ([]byte, error) {
	file, err := open(name, os.O_RDONLY|openNonblock, 0)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	var data []byte
	if err == nil && !info.Mode().IsRegular() {
		err = &errdefs.CommandError{Reason: errdefs.NotAFile, Text: name}
		if info.IsDir() {
			err = &errdefs.CommandError{Reason: errdefs.IsDirectory, Text: name}
		}
	}
	if err == nil {
		data, err = io.ReadAll(io.LimitReader(file, limit+1))
	}
	if err == nil && int64(len(data)) > limit {
		err = &errdefs.CommandError{Reason: errdefs.FileTooLong, Text: name, N: limit}
	}
	return data, errors.Join(err, file.Close())
}

// pathError rewrites a file system error to refer to the name that the user gave instead of an internal path.
func pathError(what errdefs.Reason, name string, err error) error {
	var at *fs.PathError
	var link *os.LinkError
	switch {
	case errors.As(err, &at):
		err = at.Err
	case errors.As(err, &link):
		err = link.Err
	default:
		return err
	}
	return fmt.Errorf("%w: %w", &errdefs.CommandError{Reason: what, Text: name}, err)
}

// List returns the top-level names of the files that the script has written.
func (f *Files) List() ([]string, error) {
	entries, err := os.ReadDir(f.own)
	names := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.Name()
	}
	return names, err
}

// CopyTo copies the files that the script has written into the named directory. It does not overwrite any file.
func (f *Files) CopyTo(name string) error {
	if err := os.MkdirAll(name, 0o700); err != nil {
		return err
	}
	dir, err := os.OpenRoot(name)
	if err != nil {
		return err
	}
	err = writeAtomically(dir, false, func(new *os.Root) error { return copyTree(new, os.DirFS(f.own)) })
	return errors.Join(err, dir.Close())
}

func copyTree(to *os.Root, from fs.FS) error {
	return fs.WalkDir(from, ".", func(name string, e fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case e.IsDir():
			return to.Mkdir(name, 0o700)
		}
		return copyFile(to, from, name)
	})
}

func copyFile(to *os.Root, from fs.FS, name string) error {
	in, err := from.Open(name)
	if err != nil {
		return err
	}
	out, err := to.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return errors.Join(err, in.Close())
	}
	return errors.Join(copySparse(out, in), in.Close(), out.Close())
}

// sparse is a file that can have holes.
type sparse interface {
	io.WriterAt
	Truncate(size int64) error
}

// copySparse copies in to out, skipping blocks of zeros, because WAL files are mostly preallocated space.
func copySparse(out sparse, in io.Reader) error {
	size := int64(0)
	for buf := make([]byte, 64<<10); ; {
		n, err := io.ReadFull(in, buf)
		if strings.Trim(string(buf[:n]), "\x00") != "" {
			if _, err := out.WriteAt(buf[:n], size); err != nil {
				return err
			}
		}
		size += int64(n)
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return out.Truncate(size)
		case err != nil:
			return err
		}
	}
}

// syncTree fsyncs all files and directories under dir.
func syncTree(root *os.Root, dir string) error {
	var dirs []string
	err := fs.WalkDir(root.FS(), dir, func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() {
			dirs = append(dirs, name)
			return nil
		}
		return errors.Join(err, syncName(root, name))
	})
	for _, name := range slices.Backward(dirs) { // sync children before their parents
		err = errors.Join(err, syncName(root, name))
	}
	return err
}

func syncName(root *os.Root, name string) error {
	f, err := root.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
