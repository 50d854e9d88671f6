package session

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/scopetest/effort"
)

func must(t *testing.T, s *Session, line string) {
	t.Helper()
	if _, err := s.Exec(line); err != nil {
		t.Fatalf("%s: %v", line, errorText(err))
	}
}

// oldCopy runs until n3 has started from a copy of its data directory that lacks an acknowledged write.
func oldCopy(t *testing.T, damage func(dir string)) *Session {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "old")
	s := begin(t, config.Config{Nodes: 3, Seed: 7, Profile: config.ProfileEtcd}, Options{})
	for _, line := range []string{
		"run until size(leaders()) == 1 and commit(all) >= 1", "put x 1", "run 500ms", "export n3 " + dir, "put x 2",
		"run 500ms", "crash n3",
	} {
		must(t, s, line)
	}
	damage(dir)
	must(t, s, "restart n3 --data-dir "+dir)
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	return s
}

// TestOldCopyIsSaved saves and shares a run in which a member started from a stale data directory, and loads it after
// the directory is deleted. In both, the member exits because it lost entries that it had acknowledged.
func TestOldCopyIsSaved(t *testing.T) {
	s := oldCopy(t, func(string) {})
	must(t, s, "run 1s")
	must(t, s, `expect not up(n3) and violated(raft_contract)`)
	var file bytes.Buffer
	if err := s.Save(&file); err != nil {
		t.Fatal(err)
	}
	loaded, err := Load("x", &file, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer loaded.Close()
	if loaded.EventHash() != s.EventHash() {
		t.Error("a loaded session differs")
	}
	code, err := s.ShareCode()
	if err != nil {
		t.Fatal(err)
	}
	opened, err := OpenShareCode(code, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer opened.Close()
	if opened.EventHash() != s.EventHash() {
		t.Error("a shared session differs")
	}
	must(t, s, "undo")
	must(t, s, "expect last(n3) == 0 or not up(n3)")
}

// TestCorruptCopy flips bytes at intervals in the copied files. The member must start or report an error, and the run
// must continue.
func TestCorruptCopy(t *testing.T) {
	for _, name := range []string{"member/snap/db", "member/wal/0000000000000000-0000000000000000.wal"} {
		for _, at := range effort.Sample([]int{0, 9, 40, 200, 700, 4097, 8200, 12400, 20500}, 5) {
			s := oldCopy(t, func(dir string) {
				path := filepath.Join(dir, name)
				data, err := os.ReadFile(path)
				if err != nil {
					t.Fatal(err)
				}
				if at < len(data) {
					data[at] ^= 0x55
				}
				if err := os.WriteFile(path, data, 0o600); err != nil {
					t.Fatal(err)
				}
			})
			must(t, s, "run 1s")
			must(t, s, "expect size(leaders()) == 1")
		}
	}
}
