package invariant

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// TestEveryKindIsReported finds violation kinds that no check reports.
func TestEveryKindIsReported(t *testing.T) {
	files, _ := filepath.Glob("*.go")
	reported := map[string]bool{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, call := range regexp.MustCompile(`c\.violate\(\s*(\w+),`).FindAllSubmatch(text, -1) {
			reported[string(call[1])] = true
		}
	}
	if len(reported) != int(Panicked) {
		t.Errorf("the checks report %d of %d kinds", len(reported), Panicked)
	}
}
