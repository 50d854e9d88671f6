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
type panickyPipe struct {
	io.Reader
	left int
}

func (f *panickyPipe) Write(p []byte) (int, error) {
	if f.left -= len(p); f.left < 0 {
		panic("a fault in the program\nwith two lines")
	}
	return len(p), nil
}

func (f *panickyPipe) Read(p []byte) (int, error) {
	n, err := f.Reader.Read(p)
	if err != nil {
		panic("a fault in the program")
	}
	return n, err
}

// TestPanicSavesSession checks that a panic prints no stack trace, and saves the session to a file that can be
// reopened.
func TestPanicSavesSession(t *testing.T) {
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
		broken := &panickyPipe{Reader: strings.NewReader(c.in), left: 1 << 20}
		if c.in == "" {
			broken.left = 10
		}
		code := run(c.args, terminal{in: broken, out: broken, err: &errs, environ: []string{"LANG=C"}})
		message, file, found := strings.Cut(strings.TrimSpace(errs.String()), ": etcdscope play ")
		if code != exitFailed || !found || strings.Contains(message, "goroutine") || strings.Contains(message, "\n") {
			t.Fatalf("%q: exit code %d and\n%s", c.args, code, errs.String())
		}
		report, err := os.ReadFile(file)
		where, what := []byte("crash_test.go"), []byte("put x precious")
		if err != nil || !bytes.Contains(report, where) || !bytes.Contains(report, what) {
			t.Errorf("%d: %s lacks the commands or the stack trace: %v", i, file, err)
		}
		var out bytes.Buffer
		if code := run([]string{"run", filepath.Join(".", file)}, terminal{out: &out, err: &errs}); code != exitOK {
			t.Errorf("%d: cannot open the report: %s", i, errs.String())
		}
	}
}
