package engine

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// published creates a site with four engines and one unrelated file, each of 100 bytes.
func published(t *testing.T) string {
	t.Helper()
	dir, files := t.TempDir(), fstest.MapFS{}
	for _, name := range []string{"play/new", "play-9/old", "play-10/old", "play-11/old", "play-ground/notes"} {
		files[name] = &fstest.MapFile{Data: make([]byte, 100)}
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

func listed(t *testing.T, dir string) string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join(dir, "*", "*"))
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(filepath.ToSlash(strings.Join(all, " ")), filepath.ToSlash(dir)+"/", "")
}

// TestKeep checks that a new build replaces only its own version.
func TestKeep(t *testing.T) {
	dir := published(t)
	if err := Keep(dir, "11"); err != nil {
		t.Fatal(err)
	}
	if got := listed(t, dir); got != "play/new play-10/old play-11/new play-9/old play-ground/notes" {
		t.Error(got)
	}
}

// TestPrune checks that the oldest engines are removed first, and only if that meets the limit.
func TestPrune(t *testing.T) {
	const all = "play/new play-10/old play-11/old play-9/old play-ground/notes"
	for maxBytes, want := range map[int64]string{
		500: all, 299: all,
		499: "play/new play-10/old play-11/old play-ground/notes",
		300: "play/new play-11/old play-ground/notes",
	} {
		dir := published(t)
		removed, err := Prune(dir, "11", maxBytes)
		got := listed(t, dir)
		if got != want || (err != nil) != (maxBytes < 300) || len(removed)+len(strings.Fields(got)) != 5 {
			t.Errorf("with %d bytes: %s without %v (%v)", maxBytes, got, removed, err)
		}
	}
}
