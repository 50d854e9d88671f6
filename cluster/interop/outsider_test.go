package interop

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestScopetestFromOutside follows the README's instructions for an external module, and runs the test in
// docs/programs.md.
func TestScopetestFromOutside(t *testing.T) {
	checkout, err := filepath.Abs("../..")
	check(t, err)
	found := func(file, pattern string) string {
		text, err := os.ReadFile(filepath.Join(checkout, file))
		check(t, err)
		m := regexp.MustCompile(pattern).FindSubmatch(text)
		if m == nil {
			t.Fatalf("%s has nothing like %s", file, pattern)
		}
		return string(m[1])
	}
	dir := t.TempDir()
	example := found("docs/programs.md", "(?s)```go\n(package .*?)```")
	check(t, os.WriteFile(filepath.Join(dir, "lease_test.go"), []byte(example), 0o600))
	replace := strings.Fields(found("README.md", "`go (mod edit [^`]*-replace etcdscope=)[^`]*`") + checkout)
	for _, args := range [][]string{{"mod", "init", "example.com/seats"}, replace, {"mod", "tidy"}, {"test", "-v", "."}} {
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil || args[0] == "test" && !strings.Contains(string(out), "--- PASS") {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
}
