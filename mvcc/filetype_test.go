package mvcc

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	bolt "go.etcd.io/bbolt"
)

// TestFileTypes checks that the error for a file that is not a database names the type of the file.
func TestFileTypes(t *testing.T) {
	for name, want := range map[string]string{
		"../raft/wal/testdata/b3/0000000000000000-0000000000000000.wal": "a WAL segment",
		"../raft/snap/testdata/0000000000000002-0000000000000033.snap":  "a .snap file",
		"testdata/etcd-3.7.3-datadir.tgz":                               "a compressed file",
		"filetype.go":                                                   "a text file",
		os.Args[0]:                                                      "an unknown kind",
		os.DevNull:                                                      "empty",
		otherProgram(t):                                                 "the bbolt file of another program",
	} {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		_, opened := OpenBytes(t.TempDir(), data)
		_, status := ReadSnapshotStatus(t.TempDir(), data)
		for _, err := range []error{opened, status} {
			if !errors.Is(err, ErrNotEtcdDB) || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want something with %q", name, err, want)
			}
		}
	}
}

// otherProgram creates a bbolt file without etcd's buckets and returns its path.
func otherProgram(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "other.db")
	db, err := bolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bolt.Tx) error {
		_, err := tx.CreateBucket([]byte("settings"))
		return err
	})
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	return path
}
