package suites

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// change is a patch to one file of a suite. Each replaced text must occur exactly once.
type change struct {
	module, file string
	replace      [][2]string
}

// build compiles a package's tests with the change applied. Overlays cannot modify the module cache, so it patches a
// copy of the module. It returns the paths of the test binary and of the copy.
func (c change) build(t *testing.T, pkg string, flags ...string) (program, module string) {
	t.Helper()
	dir := t.TempDir()
	module, program = filepath.Join(dir, "module"), filepath.Join(dir, "suite.test")
	goCommand(t, "mod", "download", c.module)
	check(t, os.CopyFS(module, os.DirFS(goCommand(t, "list", "-m", "-f", "{{.Dir}}", c.module))))
	file := filepath.Join(module, c.file)
	text := read(t, file)
	for _, r := range c.replace {
		if n := strings.Count(text, r[0]); n != 1 {
			t.Fatalf("%s has %q %d times, want once", c.file, r[0], n)
		}
		text = strings.Replace(text, r[0], r[1], 1)
	}
	check(t, os.WriteFile(file, []byte(text), 0o600))
	for _, name := range []string{"go.mod", "go.sum"} {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(read(t, name)), 0o600))
	}
	modfile := filepath.Join(dir, "go.mod")
	goCommand(t, "mod", "edit", "-replace", c.module+"="+module, modfile)
	args := append([]string{"test", "-c", "-vet=off", "-modfile", modfile, "-o", program}, flags...)
	goCommand(t, append(args, c.module+"/"+pkg)...)
	return program, module
}

// goCommand runs the go command and returns its output.
func goCommand(t *testing.T, args ...string) string {
	t.Helper()
	var complaints strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Stderr = &complaints
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, &complaints)
	}
	return strings.TrimSpace(string(out))
}

func read(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	check(t, err)
	return string(data)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
