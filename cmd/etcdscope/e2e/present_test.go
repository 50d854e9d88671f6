//go:build linux || darwin

package e2e_test

import (
	"os"
	"path/filepath"
	"testing"
)

// TestPresent steps through a presentation, leaves and rejoins the script, and checks the notes in a second terminal.
func TestPresent(t *testing.T) {
	t.Parallel()
	const text = "# Begin\nrun until size(leaders()) == 1\nmark one \"It leads.\"\n" +
		"note \"Nobody else sees this sentence.\"\nwait 600\nmark two \"It still leads.\"\n"
	file := filepath.Join(t.TempDir(), "talk.txt")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	env := environment(t)
	talk := start(t, 80, 24, env, program, "present", file)
	talk.expect("1/3")
	notes := start(t, 100, 30, env, program, "present", "--notes", "--ascii")
	notes.expect("1/3")
	const next, back = "\x1b[6~", "\x1b[5~"
	talk.send(next) // setup commands are not shown
	talk.expect("2/3", "It leads.")
	notes.expect("Nobody else sees this sentence.")
	talk.send("x")
	talk.expect("WHAT IF?")
	notes.expect("PgDn")
	talk.send(back)
	talk.expectGone("WHAT IF?")
	talk.expect("2/3", "It leads.")
	talk.send(next) // plays ten minutes of virtual time
	talk.expectGone("It leads.")
	talk.send(next)
	talk.expect("3/3", "It still leads.")
	notes.expect("It still leads.")
	talk.send("qq")
	if code := talk.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	talk.restored()
	notes.expectGone("It still leads.")
	notes.send("q")
	notes.wait()
	notes.restored()
}
