//go:build linux || darwin

// Package e2e_test runs the real binary on a pseudo-terminal, with a terminal emulator as its screen. It tests raw
// mode, resizing, suspension, colors and the terminal's state after exit.
//
// Tests wait for text to appear on the screen instead of sleeping. Start reading at screen_test.go.
package e2e_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	_ "etcdscope/tui" // invalidates the test cache when the TUI changes
	_ "etcdscope/tui/plain"
)

// program is the path of the etcdscope binary, and panicking that of a TUI with a key that panics. TestMain builds
// both.
var program, panicking string

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "etcdscope-e2e-")
	if err == nil {
		program, panicking = filepath.Join(dir, "etcdscope"), filepath.Join(dir, "panics")
		err = build(program, "etcdscope/cmd/etcdscope")
	}
	if err == nil {
		err = build(panicking, "etcdscope/cmd/etcdscope/e2e/testdata/panics")
	}
	code := 1
	if err == nil {
		code = m.Run()
	} else {
		fmt.Fprintln(os.Stderr, err)
	}
	if err := os.RemoveAll(dir); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	os.Exit(code)
}

// noteSources stats the program's own files so that go test invalidates cached results when they change. Its
// dependencies are covered by the blank imports above.
var noteSources = sync.OnceFunc(func() {
	for _, pattern := range []string{"../*.go", "testdata/panics/*.go", "../../../lessons/course/*"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			panic(err)
		}
		for _, file := range files {
			if _, err := os.Stat(file); err != nil {
				panic(err)
			}
		}
	}
})

func build(out, pkg string) error {
	if text, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", out, pkg).CombinedOutput(); err != nil {
		return fmt.Errorf("go build %s: %w\n%s", pkg, err, text)
	}
	return nil
}
