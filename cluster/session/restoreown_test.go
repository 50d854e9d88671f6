package session

import (
	"bytes"
	"path/filepath"
	"testing"

	"etcdscope/cluster/config"
)

// TestMembersFromDifferentFiles restores n2 from an older snapshot than the others. As in etcd, this goes undetected
// and the members respond differently. The saved run includes all snapshots.
func TestMembersFromDifferentFiles(t *testing.T) {
	old, young := filepath.Join(t.TempDir(), "old.db"), filepath.Join(t.TempDir(), "young.db")
	s := begin(t, config.Config{Nodes: 3, Seed: 7, Profile: config.ProfileEtcd}, Options{})
	for _, line := range []string{
		"run until size(leaders()) == 1 and commit(all) >= 1", "put x 1", "run 500ms", "snapshot save " + old, "run 500ms",
		"put x 2", "run 500ms", "snapshot save " + young, "run 500ms", "snapshot restore " + young + " n2=" + old, "run 3s",
		`expect kv(n1, x) == "2" and kv(n2, x) == "1" and kv(n3, x) == "2"`,
	} {
		must(t, s, line)
	}
	var file bytes.Buffer
	if err := s.Save(&file); err != nil {
		t.Fatal(err)
	}
	loaded, err := Load("x", &file, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer loaded.Close()
	if loaded.EventHash() != s.EventHash() || loaded.StateHash() != s.StateHash() {
		t.Error("a loaded session differs")
	}
	must(t, loaded, `expect kv(n2, x) == "1"`)
}
