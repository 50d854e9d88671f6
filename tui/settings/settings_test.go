package settings

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"etcdscope/lessons"
)

// TestLoadSettingsToleratesUnknownInput loads files from other versions and files that are not settings at all.
func TestLoadSettingsToleratesUnknownInput(t *testing.T) {
	for text, want := range map[string]string{
		"lang zh": "zh", "size 3\nlang zh\r\nlang fr\n": "zh", "lang": "", "lang \x1b[31m\n": "",
		strings.Repeat("x", 1<<20) + "\nlang zh": "", "\x00\xff\nlang en\n": "en",
	} {
		path := filepath.Join(t.TempDir(), "settings")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		got := ""
		if lang := LoadSettings(path).Lang; lang != nil {
			got = lang.Tag()
		}
		if got != want {
			t.Errorf("%.20q gives %q, want %q", text, got, want)
		}
	}
}

// TestTwoWindows checks that when two processes make progress in the same lessons, the one that saves last does not
// undo the other's progress.
func TestTwoWindows(t *testing.T) {
	const header = "etcdscope progress 1\n"
	path := filepath.Join(t.TempDir(), "progress")
	write := func(text string) {
		t.Helper()
		if err := os.WriteFile(path, []byte(header+text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	saved := func(p *lessons.Progress, want string) {
		t.Helper()
		err := SaveProgress(path, p)
		text, unread := os.ReadFile(path)
		if err = errors.Join(err, unread); err != nil || string(text) != header+want {
			t.Fatalf("%v; saved\n%swant\n%s", err, text, want)
		}
	}
	write("lesson network-cut begun two\nanswer network-cut one \"a\"\n" +
		"lesson election done\ncard election review-1 1 2026-12-23\n")
	here := LoadProgress(path)
	there := "lesson election done\ncard election review-1 3 2027-01-05\n" +
		"lesson network-cut begun four\nanswer network-cut one \"a\"\nanswer network-cut two \"b\"\nmedal election gold\n"
	write(there)
	saved(here, there)

	l := here.Lessons["network-cut"] // this process now makes progress too
	l.NextStep, l.Answers["two"] = "five", "a"
	here.Lessons["network-cut"] = l
	there = strings.Replace(there, "review-1 3 2027-01-05", "review-1 1 2027-01-06", 1)
	write(there)
	both := strings.NewReplacer("begun four", "begun five", `two "b"`, `two "a"`).Replace(there)
	saved(here, both)
	write(strings.Replace(both, "begun five", "done", 1))
	saved(here, strings.Replace(both, "begun five", "done", 1))
}

// TestProgressIsNeverLost saves over a file written by another process, and over one that this version cannot parse.
func TestProgressIsNeverLost(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress")
	write := func(text string) {
		t.Helper()
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	ours := LoadProgress(path)
	write("etcdscope progress 1\nlesson network-cut done\n")
	if err := SaveProgress(path, ours); err != nil || !LoadProgress(path).Lessons["network-cut"].Done {
		t.Fatalf("the other process's progress was lost: %v", err)
	}
	write("etcdscope progress 9\nlesson election splendid\n")
	if err := SaveProgress(path, ours); err != nil {
		t.Fatal(err)
	}
	old, err := os.ReadFile(path + ".old")
	if err != nil || !strings.Contains(string(old), "splendid") {
		t.Fatalf("the file of a later version is gone: %v %q", err, old)
	}
}
