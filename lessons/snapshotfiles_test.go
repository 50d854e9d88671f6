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
	"etcdscope/lessons/i18n"
)

// TestTrialRunsStayPrivate covers the places that run a lesson's lines out of the learner's sight. Repeating a command
// confirms it, so a lesson that reached the real file system could replace any file with content of its choice.
func TestTrialRunsStayPrivate(t *testing.T) {
	for name, try := range map[string]func(*testing.T, *Lesson){
		"rule check": func(_ *testing.T, l *Lesson) { l.violatedWithRule(0, &ExpectedViolation{Rule: "fsync"}) },
		"dead end":   checkDeadEnd,
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), ".profile")
			if err := os.WriteFile(path, []byte("mine"), 0o600); err != nil {
				t.Fatal(err)
			}
			save := Line{Text: "snapshot save " + shellwords.Quote(path)}
			try(t, &Lesson{Scene: Scene{Nodes: 3, Seed: 1, Leader: 1}, Steps: []Step{{
				ID: "trap", Do: i18n.Text("lesson-page.wrong-way"), Solution: []Line{save, save, {Text: "run 20"}},
				Goal: Goal{Conditions: []Line{{Text: "false"}}, Budget: -1},
			}}})
			if got, err := os.ReadFile(path); err != nil || string(got) != "mine" {
				t.Errorf("the lesson replaced the learner's file with %d bytes (error %v)", len(got), err)
			}
		})
	}
}

func checkDeadEnd(t *testing.T, l *Lesson) {
	t.Helper()
	p, err := New(l, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer closePlayer(t, p)
	if _, err := p.Exec("run 1"); err != nil {
		t.Fatal(err)
	}
	if stuck, err := p.IsDeadEnd(); !stuck || err != nil {
		t.Errorf("IsDeadEnd() = %t, %v; want true, nil", stuck, err)
	}
}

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
