package frame

import (
	"slices"
	"testing"
)

// TestLongWordsBreakAtPunctuation checks that commands, flags and metric names stay readable when they are longer than
// a line.
func TestLongWordsBreakAtPunctuation(t *testing.T) {
	for text, want := range map[string][]string{
		"watch etcd_disk_wal_fsync_duration_seconds": {"watch", "etcd_disk_wal_", "fsync_duration_", "seconds"},
		"put x --write-out=table":                    {"put x", "--write-out=", "table"},
		"a word withoutanyseaminit":                  {"a word", "withoutanyseami", "nit"},
	} {
		if got := Wrap(text, 15); !slices.Equal(got, want) {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}
