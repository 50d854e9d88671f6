//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package tempdir

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// TestMain also acts as the child process of TestSweep, which creates a directory, prints its path and blocks.
func TestMain(m *testing.M) {
	if parent := os.Getenv("SCRATCH_PARENT"); parent != "" {
		d, err := New(parent)
		if err != nil {
			panic(err)
		}
		if _, err := os.Stdout.WriteString(d.Path + "\n"); err != nil {
			panic(err)
		}
		_, _ = io.Copy(io.Discard, os.Stdin) // blocks for as long as the parent keeps the pipe open
		_ = d.Remove()
		return
	}
	os.Exit(m.Run())
}

// TestSweep checks that sweep removes the directory of a killed process, and nothing else.
func TestSweep(t *testing.T) {
	parent, outside := t.TempDir(), t.TempDir()
	other := exec.Command(os.Args[0])
	other.Env = append(os.Environ(), "SCRATCH_PARENT="+parent)
	if _, err := other.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	out, err := other.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := other.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	theirs := line[:len(line)-1]
	mine, err := New(parent)
	if err != nil {
		t.Fatal(err)
	}
	foreign, link := filepath.Join(parent, "etcdscope-1"), filepath.Join(parent, prefix+"link")
	for _, err := range []error{
		os.WriteFile(filepath.Join(theirs, "db"), make([]byte, 9000), 0o600), os.Mkdir(foreign, 0o700),
		os.WriteFile(filepath.Join(outside, "file"), nil, 0o600), os.Symlink(outside, link),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	sweep(parent)
	if !exists(theirs) || !exists(mine.Path) {
		t.Fatal("the directory of a running process was removed")
	}
	_ = other.Process.Kill()
	_ = other.Wait() // the error only reports the kill
	sweep(parent)
	if exists(theirs) {
		t.Error("the directory of a killed program is still there")
	}
	if !exists(mine.Path) || !exists(foreign) || !exists(link) || !exists(filepath.Join(outside, "file")) {
		t.Error("something else was removed")
	}
	if err := mine.Remove(); err != nil || exists(mine.Path) {
		t.Errorf("it is still there: %v", err)
	}
}
