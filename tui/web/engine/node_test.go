//go:build node

package engine

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// TestMemoryInTheBrowserBuild runs the tests of the memory budget under js/wasm, with the browser's replacements for
// bbolt's memory mapping. It needs Node.js, and is run by ".ci/run full memory".
func TestMemoryInTheBrowserBuild(t *testing.T) {
	root, err := goCommand(".", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		t.Fatal(err)
	}
	replacements, err := overlay(root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	goroot, err := goCommand(root, "env", "GOROOT")
	if err != nil {
		t.Fatal(err)
	}
	c := exec.Command("go", "test", "-overlay="+replacements, "-vet=off", "-count=1", "-timeout=40m", "-v",
		"-exec="+filepath.Join(goroot, "lib", "wasm", "go_js_wasm_exec"),
		"-run=^(Fuzz.*Memory|TestBombsAreRefused|TestLessonBomb)$", "./cluster/session", "./lessons")
	c.Dir, c.Env = root, append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := c.CombinedOutput()
	if t.Logf("%s", out); err != nil {
		t.Error(err)
	}
}
