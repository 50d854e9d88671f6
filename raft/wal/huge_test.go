package wal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestHugeFile checks that a file with one byte after a gigabyte of zeros is rejected instead of being loaded.
func TestHugeFile(t *testing.T) {
	path := t.TempDir()
	f, err := os.Create(filepath.Join(path, "huge.wal"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.WriteAt([]byte("x"), maxReadBytes); err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	d, err := OpenDir(path)
	if err != nil {
		t.Fatal(err)
	}
	data, err := d.ReadFile("huge.wal")
	if err == nil || !strings.Contains(err.Error(), "huge.wal holds 1073741825 bytes") {
		t.Errorf("%d bytes, %v", len(data), err)
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
}
