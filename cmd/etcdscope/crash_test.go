package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// panickyPipe simulates an internal bug: it panics at the end of its input, or after a number of bytes are written.
type fragile struct {
	io.Reader
	left int
}

func (f *fragile) Write(p []byte) (int, error) {
	if f.left -= len(p); f.left < 0 {
		panic("a fault in the program\nwith two lines")
	}
	return len(p), nil
}

func (f *fragile) Read(p []byte) (int, error) {
	n, err := f.Reader.Read(p)
	if err != nil {
		panic("a fault in the program")
	}
	return n, err
}

// TestPanicSavesSession checks that a panic prints no stack trace, and saves the session to a file that can be
// reopened.
func TestAPanicLosesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("script", []byte("run 1s\nput x precious\nrun 1s\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct {
		args []string
		in   string
	}{
		{[]string{"run", "script"}, ""},
		{[]string{"play", "script", "--plain"}, "status\n"},
		{[]string{"play", "--plain"}, "put x precious\n"},
	} {
		var errs bytes.Buffer
		broken := &fragile{Reader: strings.NewReader(c.in), left: 1 << 20}
		if c.in == "" {
			broken.left = 10
		}
		code := run(c.args, terminal{in: broken, out: broken, err: &errs, environ: []string{"LANG=C"}})
		told, file, found := strings.Cut(strings.TrimSpace(errs.String()), ": etcdscope play ")
		if code != exitFailed || !found || strings.Contains(told, "goroutine") || strings.Contains(told, "\n") {
			t.Fatalf("%q: exit code %d and\n%s", c.args, code, errs.String())
		}
		report, err := os.ReadFile(file)
		where, what := []byte("crash_test.go"), []byte("put x precious")
		if err != nil || !bytes.Contains(report, where) || !bytes.Contains(report, what) {
			t.Errorf("%d: %s does not say what was done, and where it failed: %v", i, file, err)
		}
		var out bytes.Buffer
		if code := run([]string{"run", filepath.Join(".", file)}, terminal{out: &out, err: &errs}); code != exitOK {
			t.Errorf("%d: the report is not opened: %s", i, errs.String())
		}
	}
}
