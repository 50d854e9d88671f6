package lessons

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/session"
)

func TestTypedSnapshotsStayPrivate(t *testing.T) {
	l, _ := Find("control-plane")
	p, err := New(l, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer closePlayer(t, p)
	if err := p.Resume("save"); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "etcd.db")
	for _, line := range []string{
		"snapshot save " + shellwords.Quote(path), "run 20", "snapshot restore " + shellwords.Quote(path),
	} {
		call, err := command.Parse(line, 1, 1)
		if err == nil {
			_, err = p.Run(call)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the lesson wrote to the learner's file system: Stat returned %v", err)
	}
}
