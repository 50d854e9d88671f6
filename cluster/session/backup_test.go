package session

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// TestBackup saves a snapshot, inspects it, restores a cluster from it, and then saves and loads the session.
func TestBackup(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3, Seed: 1}, Options{})
	file := filepath.Join(t.TempDir(), "backup.db")
	exec := func(lines ...string) (out string) {
		for _, line := range lines {
			var err error
			if out, err = resultText(s.Exec(line)); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
		return out
	}
	exec("run until size(leaders()) == 1 max 5s", "put x 1", "put y 2", "del x", "run 500ms", "snapshot save "+file)
	if _, err := os.Stat(file); err == nil {
		t.Error("the file is there before the database has come")
	}
	exec("run 1s")
	if got := exec("snapshot status " + file); !strings.Contains(got, "revision 4, 1 keys") {
		t.Errorf("status: %s", got)
	}
	exec("snapshot restore "+file+" --nodes 5 --bump-revision 100 --mark-compacted", "run 3s")
	var saved bytes.Buffer
	if err := s.Save(&saved); err != nil {
		t.Fatal(err)
	}
	back, err := Load("saved", &saved, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := back.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, s := range []*Session{s, back} {
		for _, m := range s.View().Members {
			if kv, ok := m.Store.Get("y", 0); !ok || string(kv.Value) != "2" || m.Store.Revision != 104 {
				t.Errorf("n%d: y = %q (%v) at revision %d", m.ID, kv.Value, ok, m.Store.Revision)
			}
		}
		if n := len(s.View().Members); n != 5 {
			t.Errorf("%d members", n)
		}
		for _, v := range s.Violations() {
			t.Errorf("%s: %s", v.Name, i18n.Violation(i18n.English, &v))
		}
	}
	if s.StateHash() != back.StateHash() {
		t.Error("the saved session comes back in another state")
	}
}

// TestBrokenBackup checks that a crash during snapshot save leaves no file, and that a corrupt file is rejected.
func TestBrokenBackup(t *testing.T) {
	s := begin(t, config.Config{Nodes: 1, Seed: 1}, Options{})
	file := filepath.Join(t.TempDir(), "backup.db")
	for _, line := range []string{
		"run until size(leaders()) == 1 max 5s", "put x 1", "run 500ms", "snapshot save " + file, "run 20ms", "crash n1",
		"restart n1", "run 2s",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	if _, err := os.Stat(file); err == nil {
		t.Error("half a database was written")
	}
	if err := os.WriteFile(file, bytes.Repeat([]byte("x"), 9000), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{
		"snapshot status " + file, "snapshot restore " + file, "snapshot restore " + file + "no",
	} {
		out, err := s.Exec(line)
		if err == nil || !strings.Contains(errorText(err), file) {
			t.Errorf("%s: %v, %v", line, out, err)
		}
	}
	if s.View().Leader() == nil {
		t.Error("the session did not survive a rejected restore")
	}
}

// TestRestoreIsHistory checks that a restore can be sought across, undone and kept on a branch without its file, and
// that it replays identically from the middle.
func TestRestoreIsHistory(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3, Seed: 1}, Options{})
	file := filepath.Join(t.TempDir(), "backup.db")
	run := func(lines ...string) {
		t.Helper()
		for _, line := range lines {
			if _, err := s.Exec(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
	}
	run("run until size(leaders()) == 1 max 5s", "put x old", "run 500ms", "snapshot save "+file, "run 1s",
		"put x new", "run 1s")
	before := s.Pos()
	run("snapshot restore " + file + " --nodes 5")
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	moments := map[uint64]hashes{s.Pos(): now(s)}
	for range 60 {
		run("step")
		moments[s.Pos()] = now(s)
	}
	run("run 2s")
	after, end := s.Pos(), now(s)
	holds := func(value string, members int) {
		t.Helper()
		v := s.View()
		kv, _ := v.Members[0].Store.Get("x", 0)
		if string(kv.Value) != value || len(v.Members) != members || v.Config.Nodes != members {
			t.Errorf("event %d: x = %s on %d members, want %s on %d", s.Pos(), kv.Value, len(v.Members), value, members)
		}
	}
	holds("old", 5)
	for id := after; id > before; id-- {
		want, ok := moments[id]
		if !ok {
			continue
		}
		if seek(t, s, id); now(s) != want {
			t.Errorf("event %d differs after seeking back to it", id)
		}
	}
	seek(t, s, before)
	holds("new", 3)
	seek(t, s, after)
	run("undo", "run 2s")
	holds("new", 3)
	run("switch A")
	if seek(t, s, after); now(s) != end {
		t.Error("the branch with the restore differs")
	}
	holds("old", 5)
}
