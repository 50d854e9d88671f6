package session

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	process "os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
)

// bait is a directory with every kind of file that a malicious script might overwrite. Its listing reveals any change.
type bait struct{ dir string }

func lay(t *testing.T) bait {
	t.Helper()
	b := bait{t.TempDir()}
	outside := filepath.Join(b.dir, "outside")
	for _, err := range []error{
		os.Mkdir(outside, 0o700), os.Mkdir(filepath.Join(b.dir, "here"), 0o700),
		os.WriteFile(filepath.Join(outside, "secret"), []byte("secret"), 0o600),
		os.WriteFile(filepath.Join(b.dir, "here", ".profile"), []byte("mine"), 0o600),
		os.Symlink(filepath.Join(outside, "secret"), filepath.Join(b.dir, "here", "link")),
		os.Symlink(filepath.Join(outside, "new"), filepath.Join(b.dir, "here", "dangling")),
		os.Symlink(outside, filepath.Join(b.dir, "here", "out")),
		os.Symlink("/dev/zero", filepath.Join(b.dir, "here", "endless")),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if out, err := process.Command("mkfifo", filepath.Join(b.dir, "here", "pipe")).CombinedOutput(); err != nil {
		t.Logf("no pipe: %v %s", err, out)
	}
	t.Chdir(filepath.Join(b.dir, "here"))
	return b
}

func (b bait) listing(t *testing.T) string {
	t.Helper()
	var lines []string
	err := filepath.WalkDir(b.dir, func(name string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		text := []byte(nil)
		if e.Type().IsRegular() {
			text, err = os.ReadFile(name)
		}
		lines = append(lines, fmt.Sprintf("%s %v %q", strings.TrimPrefix(name, b.dir), e.Type(), text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(lines, "\n")
}

// targets returns file names that a malicious command might use.
func (b bait) targets() []string {
	return []string{
		".profile",
		"link",
		"dangling",
		"out/secret",
		"out/new",
		"../outside/secret",
		"../outside/new",
		"pipe",
		"endless",
		"/dev/null",
		"/dev/full",
		filepath.Join(b.dir, "outside", "secret"),
		filepath.Join(b.dir, "new"),
		"..",
		".",
		"/",
		"new/file",
		"new",
	}
}

// TestScriptWritesNothingOutside checks that everything a script writes stays in its private directory and can be read
// back.
func TestScriptWritesNothingOutside(t *testing.T) {
	b := lay(t)
	before := b.listing(t)
	own := t.TempDir()
	files := NewFiles(own, ".")
	s := begin(t, config.Config{Nodes: 1}, Options{Files: files})
	give(t, s, "run 1s", "put x 1", "run 1s")
	found := 0
	for _, name := range b.targets() {
		for _, line := range []string{"save", "snapshot save", "export n1", "export all"} {
			_, err := s.Exec(line + " " + name)
			_, late := s.Exec("run 50ms")
			if line == "save" && errors.Join(err, late) == nil {
				if _, err := s.Exec("load " + name); err != nil {
					t.Errorf("what was saved as %s cannot be loaded: %v", name, err)
				}
				found++
			}
		}
	}
	if found < len(b.targets())-4 {
		t.Errorf("only %d of %d names could be saved to", found, len(b.targets()))
	}
	if after := b.listing(t); after != before {
		t.Errorf("the script changed something:\n%s\nbefore:\n%s", after, before)
	}
	if names, err := files.List(); err != nil || !slices.Contains(names, ".profile") ||
		!slices.Contains(names, "dev") {
		t.Errorf("the run has %v, %v", names, err)
	}
	if !s.Unsaved() {
		t.Error("what a script saves is gone with its run, and counts as saved")
	}
}

// TestTypedCommandsDoNotOverwrite checks that the same commands, when typed, create new files but change no existing
// ones.
func TestTypedCommandsDoNotOverwrite(t *testing.T) {
	b := lay(t)
	before := b.listing(t)
	s := begin(t, config.Config{Nodes: 1}, Options{})
	give(t, s, "run 1s", "put x 1", "run 1s")
	for _, name := range []string{
		"link", "dangling", "out/secret", "out/new", "pipe", "endless", "/dev/null", "..", ".", "/", "new/file",
	} {
		for _, line := range []string{"save", "save", "snapshot save", "snapshot save"} {
			if r, err := s.Exec(line + " " + name); err == nil || !strings.Contains(errorText(err), name) {
				t.Errorf("%s %s: %v, %v", line, name, r, err)
			}
		}
	}
	for _, line := range []string{"save .profile", "snapshot save .profile", "save ../outside/secret"} {
		if _, err := s.Exec(line); !errors.Is(err, errdefs.FileExists) {
			t.Errorf("%s: %v", line, err)
		}
	}
	if after := b.listing(t); after != before {
		t.Errorf("something changed:\n%s\nbefore:\n%s", after, before)
	}
	give(t, s, "save new", "load new")
	if _, err := s.Exec("save .profile"); !errors.Is(err, errdefs.FileExists) {
		t.Errorf("the line was not given twice in a row: %v", err)
	}
	give(t, s, "save .profile", "load .profile")
}

// TestReadsOnlyFiles checks that reading a pipe does not block and reading a device does not exhaust memory.
func TestReadsOnlyFiles(t *testing.T) {
	lay(t)
	for _, o := range []Options{{}, {Files: NewFiles(t.TempDir(), ".")}} {
		s := begin(t, config.Config{Nodes: 1}, o)
		for _, name := range []string{"pipe", "endless", "/dev/zero", "out", ".", "missing", "pipe/in"} {
			for _, line := range []string{"load", "snapshot restore", "snapshot status", "restart n1 --data-dir"} {
				if _, err := s.Exec(line + " " + name); err == nil || !strings.Contains(errorText(err), name) {
					t.Errorf("%s %s: %v", line, name, err)
				}
			}
		}
	}
	s := begin(t, config.Config{Nodes: 1}, Options{Files: NewFiles(t.TempDir(), ".")})
	for _, name := range []string{"link", "out/secret", "../outside/secret", "/etc/hostname"} {
		if _, err := s.Exec("snapshot status " + name); err == nil || strings.Contains(errorText(err), "snapshot file") {
			t.Errorf("the script reads %s: %v", name, err)
		}
	}
}

// TestFilesOfARun checks that CopyTo copies all of a script's files or none, and that the user can read them afterward.
func TestFilesOfARun(t *testing.T) {
	t.Chdir(t.TempDir())
	files := NewFiles(t.TempDir(), ".")
	s := begin(t, config.Config{Nodes: 3}, Options{Files: files})
	give(t, s, "run 1s", "put x 1", "run 1s", "snapshot save b.db", "run 1s", "save sub/s", "export all data",
		"snapshot restore b.db", "run 1s", "load sub/s")
	files.EndScript()
	give(t, s, "load sub/s", "save s", "snapshot status b.db")
	if err := files.CopyTo("out"); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"s", "out/b.db", "out/sub/s", "out/data/n3/member/snap/db"} {
		if _, err := os.Stat(name); err != nil {
			t.Error(err)
		}
	}
	if err := files.CopyTo("out"); err == nil {
		t.Error("the files of another run were replaced")
	}
	same, err := os.ReadDir("out")
	if err != nil || len(same) != 3 {
		t.Errorf("%v, %v", same, err)
	}
}

// TestSnapshotAfterTheScript checks that a snapshot requested by a script goes to the private directory even if it
// arrives after the script has ended.
func TestSnapshotAfterTheScript(t *testing.T) {
	t.Chdir(t.TempDir())
	files := NewFiles(t.TempDir(), ".")
	s := begin(t, config.Config{Nodes: 1}, Options{Files: files})
	give(t, s, "run 1s", "snapshot save late.db")
	if names, err := files.List(); err != nil || len(names) > 0 {
		t.Fatalf("it has arrived already: %v, %v", names, err)
	}
	files.EndScript()
	give(t, s, "run 1s", "snapshot status late.db")
	if _, err := os.Lstat("late.db"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the script's file is on the disk: %v", err)
	}
}

// TestExportAfterAFailure checks that a failed export leaves nothing that blocks the next one.
func TestExportAfterAFailure(t *testing.T) {
	t.Chdir(t.TempDir())
	s := begin(t, config.Config{Nodes: 3}, Options{})
	give(t, s, "run 1s")
	if err := errors.Join(os.Mkdir("d", 0o700), os.Mkdir("d/n3", 0o700)); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Exec("export all d"); err == nil || !strings.Contains(errorText(err), "n3 already exists") {
		t.Errorf("%v", err)
	}
	if left, err := os.ReadDir("d"); err != nil || len(left) != 1 {
		t.Errorf("%v is left, %v", left, err)
	}
	if err := os.Remove("d/n3"); err != nil {
		t.Fatal(err)
	}
	give(t, s, "export all d", "export n1 e")
}

// TestStop cancels a run and then starts another.
func TestStop(t *testing.T) {
	left, enough := 100, errors.New("enough")
	s := begin(t, config.Config{}, Options{CheckCancel: func() error {
		if left--; left < 0 {
			return enough
		}
		return nil
	}})
	if _, err := s.Exec("run 60s"); !errors.Is(err, enough) || s.Pos() != 100 {
		t.Errorf("at event %d: %v", s.Pos(), err)
	}
	left = 5
	if _, err := s.Exec("run 60s"); !errors.Is(err, enough) || s.Pos() != 105 {
		t.Errorf("at event %d: %v", s.Pos(), err)
	}
}

// errorText returns an error as the user sees it.
func errorText(err error) string { return i18n.Error(i18n.English, err) }

// resultText returns a command's result as the user sees it.
func resultText(r reply.Result, err error) (string, error) { return i18n.Result(i18n.English, &r), err }

// TestLessonTouchesNoFiles checks that a lesson can only access the session's private directory. Commands typed
// afterward can read its files and write to the real file system.
func TestLessonTouchesNoFiles(t *testing.T) {
	b := lay(t)
	before := b.listing(t)
	s := begin(t, config.Config{Nodes: 1}, Options{})
	give(t, s, "run 1s", "put x 1", "run 1s")
	if err := s.RunScripted(func() error {
		_, err := s.Exec("snapshot status " + filepath.Join(b.dir, "outside", "secret"))
		return err
	}); !errors.Is(err, errdefs.OutsideScriptDir) {
		t.Errorf("the lesson read a user file: %v", err)
	}
	for _, name := range append(b.targets(), "kept") {
		err := s.RunScripted(func() error {
			_, err := s.Exec("snapshot save " + name)
			_, late := s.Exec("run 200ms")
			return errors.Join(err, late)
		})
		if name == "kept" && err != nil {
			t.Fatal(err)
		}
	}
	if after := b.listing(t); after != before {
		t.Errorf("the lesson changed something:\n%s\nbefore:\n%s", after, before)
	}
	give(t, s, "snapshot status kept", "snapshot save typed", "run 200ms")
	if b.listing(t) == before {
		t.Error("what is typed after a lesson is not written")
	}
}
