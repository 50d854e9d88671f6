//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package tempdir

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// lockDir locks a directory. It returns errSwept if another process holds the lock or has just removed the directory.
func lockDir(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_DIRECTORY, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errSwept
	}
	if err != nil {
		return nil, err
	}
	switch err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); {
	case errors.Is(err, syscall.EWOULDBLOCK):
		return nil, errors.Join(errSwept, f.Close())
	case err != nil: // the file system does not support locks
		return nil, f.Close()
	}
	held, err := f.Stat()
	there, gone := os.Lstat(path)
	if err != nil || gone != nil || !os.SameFile(held, there) {
		return nil, errors.Join(errSwept, f.Close())
	}
	return f, nil
}

// ownedByUser reports whether a file belongs to the current user.
func ownedByUser(info fs.FileInfo) bool {
	s, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(s.Uid) == os.Getuid()
}

// ownedByOther reports whether a file belongs to another user.
func ownedByOther(info fs.FileInfo) bool { return !ownedByUser(info) }

// diskUsage returns the bytes allocated to a file. WAL segments are mostly sparse, so this can be far below their size.
func diskUsage(info fs.FileInfo) int64 {
	if s, ok := info.Sys().(*syscall.Stat_t); ok {
		return s.Blocks * 512
	}
	return info.Size()
}
