package frame

import (
	"strings"
	"testing"
)

// TestColumns formats a table with wide characters, a control byte and a cell that spans columns.
func TestColumns(t *testing.T) {
	got := Columns([][]string{
		{"ENDPOINT", "HASH", "REV"},
		{"n1", "42", "7"},
		{"n2", "connection refused, and more"},
		{"值\x1b", "1", ""},
	})
	want := []string{
		"ENDPOINT  HASH  REV",
		"n1        42    7",
		"n2        connection refused, and more",
		`值\x1b    1`,
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if Columns(nil) == nil || len(Columns(nil)) != 0 {
		t.Error("Columns(nil) must return an empty, non-nil slice")
	}
}
