package etcdscope_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// mostLines is how large a package may be, so that a newcomer can read all of it.
const mostLines = 5500

// TestPackagesStaySmall counts what people wrote, without tests. It reads folders and does not ask the go command,
// which leaves out the files for other systems, and other modules.
func TestPackagesStaySmall(t *testing.T) {
	lines := map[string]int{}
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != "." && (d.Name()[0] == '.' || d.Name() == "testdata" || d.Name() == "node_modules"):
			return filepath.SkipDir
		case !d.IsDir() && strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go"):
			lines[filepath.Dir(path)] += writtenLines(t, path)
		}
		return nil
	})
	if err != nil || lines["raft"] == 0 {
		t.Fatalf("%d packages were counted, and raft has %d lines: %v", len(lines), lines["raft"], err)
	}
	for _, dir := range slices.Sorted(maps.Keys(lines)) {
		if lines[dir] > mostLines {
			t.Errorf("%s has %d lines: want at most %d; give one of its ideas a package", dir, lines[dir], mostLines)
		}
	}
}

// writtenLines is how many lines a file of Go has; one that is generated has none.
func writtenLines(t *testing.T, path string) int {
	t.Helper()
	text := read(t, path)
	f, err := parser.ParseFile(token.NewFileSet(), path, text, parser.PackageClauseOnly|parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	if ast.IsGenerated(f) {
		return 0
	}
	return strings.Count(text, "\n")
}
