package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// TestScenarioEncodings checks that byte order marks, line endings and tabs do not change the meaning of a scenario.
func TestScenarioEncodings(t *testing.T) {
	hash := regexp.MustCompile(`event hash .*`)
	var want string
	for name, text := range map[string]string{
		"plain":             "run until size(leaders()) == 1\nput x 1\n",
		"byte order mark":   "\ufeffrun until size(leaders()) == 1\nput x 1\n",
		"CRLF":              "run until size(leaders()) == 1\r\nput x 1\r\n",
		"no newline at end": "run until size(leaders()) == 1\nput x 1",
		"tabs":              "\trun\tuntil size(leaders()) == 1\t\n\t\n\tput\tx\t1\t\n",
	} {
		file := filepath.Join(t.TempDir(), "scenario.txt")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		code := run([]string{"run", file, "--max", "1s"}, terminal{out: &out, err: &out})
		if want == "" {
			want = hash.FindString(out.String())
		}
		if got := hash.FindString(out.String()); code != exitOK || got == "" || got != want {
			t.Errorf("%s: exit code %d, %q, want %q:\n%s", name, code, got, want, out.String())
		}
	}
}
