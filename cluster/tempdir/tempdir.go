// Package tempdir creates private temporary directories that are cleaned up even if their process is killed.
//
// Each directory is locked by the process that created it, and the operating system releases the lock when that process
// exits. A later process can therefore identify and remove stale directories without relying on process IDs.
package tempdir

import (
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// prefix starts the name of every directory. The process ID that follows it is informational only.
const prefix = "etcdscope-scratch-"

// memoryBacked is a tmpfs on most Linux systems.
const memoryBacked = "/dev/shm"

// Dir is a private temporary directory.
type Dir struct {
	Path string
	lock *os.File // nil if directories cannot be locked
}

// New creates a directory in parent. If parent is empty, it tries /dev/shm and then os.TempDir.
func New(parent string) (*Dir, error) {
	if parent != "" {
		return newIn(parent)
	}
	d, err := newIn(memoryBacked)
	if err != nil {
		d, err = newIn(os.TempDir())
	}
	return d, err
}

// errSwept means that another process mistook the new directory for a stale one before it was locked.
var errSwept = errors.New("removed by another process")

func newIn(parent string) (*Dir, error) {
	name := fmt.Sprintf("%s%d-*", prefix, os.Getpid()) //nolint:forbidigo // the PID never reaches the simulation
	for {
		path, err := os.MkdirTemp(parent, name)
		if err != nil {
			return nil, fmt.Errorf("private directory: %w", err)
		}
		lock, err := lockDir(path)
		if err == nil {
			return &Dir{path, lock}, nil
		}
		if !errors.Is(err, errSwept) {
			return nil, errors.Join(fmt.Errorf("private directory: %w", err), os.RemoveAll(path))
		}
	}
}

// Remove deletes the directory and its contents.
func (d *Dir) Remove() error {
	err := os.RemoveAll(d.Path)
	if d.lock != nil {
		err = errors.Join(err, d.lock.Close())
	}
	return err
}

// DiskUsage returns the number of bytes allocated to the files in the directory.
func (d *Dir) DiskUsage() int64 {
	sum := int64(0)
	_ = filepath.WalkDir(d.Path, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil // files may be removed concurrently
		}
		if info, err := e.Info(); err == nil {
			sum += diskUsage(info)
		}
		return nil
	})
	return sum
}

// Sweep removes the current user's directories whose processes have exited. It ignores errors.
func Sweep() {
	for _, parent := range []string{memoryBacked, os.TempDir()} {
		sweep(parent)
	}
}

func sweep(parent string) {
	for path, info := range directories(parent) {
		if !ownedByUser(info) {
			continue
		}
		if lock, err := lockDir(path); err == nil && lock != nil {
			_ = os.RemoveAll(path)
			_ = lock.Close()
		}
	}
}

// directories iterates over the directories in parent that were created by this package.
func directories(parent string) iter.Seq2[string, fs.FileInfo] {
	return func(yield func(string, fs.FileInfo) bool) {
		entries, _ := os.ReadDir(parent)
		for _, e := range entries {
			path := filepath.Join(parent, e.Name())
			if !e.IsDir() || !strings.HasPrefix(e.Name(), prefix) {
				continue
			}
			if info, err := os.Lstat(path); err == nil && !yield(path, info) {
				return
			}
		}
	}
}

// Find returns the paths of the files with the given name in the current user's directories, most recently modified
// directory first. It calls Sweep first.
func Find(name string) (paths []string) {
	Sweep()
	made := map[string]time.Time{}
	for _, parent := range []string{memoryBacked, os.TempDir()} {
		for dir, info := range directories(parent) {
			path := filepath.Join(dir, name)
			if file, err := os.Lstat(path); err == nil && !ownedByOther(info) && !ownedByOther(file) && file.Mode().IsRegular() {
				made[path] = info.ModTime()
				paths = append(paths, path)
			}
		}
	}
	slices.SortStableFunc(paths, func(a, b string) int { return made[b].Compare(made[a]) })
	return paths
}
