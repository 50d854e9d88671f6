package dump

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// Options selects the content and format of the output.
type Options struct {
	JSON       bool     // print one JSON object per line
	Raw        bool     // also print the raw bytes
	StartIndex uint64   // skip WAL records that precede this entry index
	Types      []string // WAL record types to print; empty means all
	Buckets    []string // database buckets to print; empty means all
	Limit      int      // maximum number of records, or of rows per bucket; 0 means no limit
}

// CorruptError reports that the files are corrupt. Whatever could be read has been printed.
type CorruptError struct{ error }

// Unwrap returns the first corruption found.
func (d CorruptError) Unwrap() error { return d.error }

// Locations to search, relative to the path given by the user.
var (
	walDirs  = []string{"", "member/wal", "wal"}
	snapDirs = []string{"member/snap", "snap", "../snap"}
	dbFiles  = []string{"", "member/snap/db", "snap/db", "db", "../db", "../snap/db"}
)

// findWAL returns the directory that contains the WAL segments.
func findWAL(path string) (string, error) {
	if err := exists(path); err != nil {
		return "", err
	}
	for _, sub := range walDirs {
		dir := filepath.Join(path, sub)
		if d, err := wal.OpenDir(dir); err == nil && wal.Exist(d) {
			return dir, nil
		}
	}
	advice := "specify a data directory (one with member/wal in it) or the directory of the .wal files"
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		advice = "a WAL is a directory of .wal files; if this is a database, use etcdscope dump db"
	} else if _, err := findDB(path); err == nil {
		advice = "for the database here, use etcdscope dump db"
	}
	return "", fmt.Errorf("%s: no WAL found: %s", path, advice)
}

// findDB returns the path of the database file.
func findDB(path string) (string, error) {
	if err := exists(path); err != nil {
		return "", err
	}
	if d, err := wal.OpenDir(filepath.Dir(path)); err == nil && slices.Contains(snap.List(d), filepath.Base(path)) {
		if _, err := snap.Read(d, filepath.Base(path)); err == nil {
			return "", fmt.Errorf("%s: a .snap file contains the membership but no keys: use etcdscope dump wal", path)
		}
	}
	for _, sub := range dbFiles {
		file := filepath.Join(path, sub)
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file, nil
		}
	}
	advice := "specify a data directory (one with member/snap/db in it), the file itself, or a snapshot"
	if d, err := wal.OpenDir(path); err == nil && wal.Exist(d) {
		advice = "for the .wal files here, use etcdscope dump wal"
	}
	return "", fmt.Errorf("%s: no database found: %s", path, advice)
}

// exists returns a readable error if path cannot be accessed.
func exists(path string) error {
	_, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%s: no such file or directory", path)
	case err != nil:
		return err
	}
	return nil
}
