package tempdir

import (
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// TestConcurrentNewAndSweep checks that a concurrent sweep never removes a directory that New has returned.
func TestConcurrentNewAndSweep(t *testing.T) {
	parent := t.TempDir()
	var all sync.WaitGroup
	for range 8 {
		all.Go(func() {
			for range 100 {
				d, err := New(parent)
				if err != nil {
					t.Error(err)
					return
				}
				sweep(parent)
				if !exists(d.Path) {
					t.Error("a directory in use was removed")
				}
				if err := d.Remove(); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
}

// TestDiskUsage checks that holes in sparse files are not counted.
func TestDiskUsage(t *testing.T) {
	d, err := New("")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(d.Path, "log")
	if err := os.WriteFile(file, make([]byte, 100_000), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(file, 64_000_000); err != nil {
		t.Fatal(err)
	}
	if n := d.DiskUsage(); n < 100_000 || n > 1_000_000 {
		t.Errorf("%d bytes", n)
	}
	if err := d.Remove(); err != nil {
		t.Error(err)
	}
}

// TestFind checks that Find returns only files in directories that are still in use.
func TestFind(t *testing.T) {
	const name = "etcdscope-find-test"
	d, err := New("")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(d.Path, name)
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if all := Find(name); !slices.Contains(all, path) {
		t.Errorf("found %v, not %s", all, path)
	}
	if err := d.Remove(); err != nil {
		t.Fatal(err)
	}
	if all := Find(name); slices.Contains(all, path) {
		t.Errorf("found %s, which is gone", path)
	}
}
