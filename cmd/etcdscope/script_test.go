package main

import (
	"errors"
	"os/exec"
	"strconv"
	"strings"
	"unicode"

	"github.com/rogpeppe/go-internal/testscript"
)

// exits is a script command like exec that requires a specific exit code: "exits 2 etcdscope plya".
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM [ARGS]")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	got := 0
	var exit *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &exit) {
		got = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	if got != want {
		ts.Fatalf("%s: exit code %d, want %d", strings.Join(args[1:], " "), got, want)
	}
}

// isControl reports whether r is a control or format character other than a newline.
func isControl(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf) && r != '\n' }

// noEscape is a script command that fails if a file contains control characters.
func noEscape(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) == 0 {
		ts.Fatalf("usage: noescape stdout|stderr|FILE...")
	}
	for _, name := range args {
		text := ts.ReadFile(name)
		if at := strings.IndexFunc(text, isControl); at >= 0 {
			ts.Fatalf("%s has an escape code at byte %d: %.20q", name, at, text[at:])
		}
	}
}
