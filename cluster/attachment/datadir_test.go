package attachment

import (
	"archive/tar"
	"bytes"
	"strconv"
	"testing"
)

// packed returns an archive of files that claim the given sizes but store no data.
func packed(t *testing.T, sizes map[string]int64) *DataDir {
	t.Helper()
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, name := range []string{"db", "1.snap.db", "0.wal", "../x"} {
		if size, ok := sizes[name]; ok {
			h := &tar.Header{Name: name, Format: tar.FormatPAX, PAXRecords: map[string]string{
				sizeRecord: strconv.FormatInt(size, 10),
			}}
			if err := w.WriteHeader(h); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return &DataDir{Archive: out.Bytes()}
}

// TestFilesEnforcesLimits checks that a tiny archive cannot make Files allocate a large amount of memory.
func TestFilesEnforcesLimits(t *testing.T) {
	for _, c := range []struct {
		sizes map[string]int64
		good  bool
	}{
		{map[string]int64{"db": 4096, "0.wal": 64_000_000}, true},
		{map[string]int64{"db": MaxSize, "1.snap.db": MaxSize}, false},
		{map[string]int64{"0.wal": maxDataSize + 1}, false},
		{map[string]int64{"db": -1}, false},
		{map[string]int64{"../x": 1}, false},
		{nil, false},
	} {
		if _, err := packed(t, c.sizes).Files(); (err == nil) != c.good {
			t.Errorf("%v: %v", c.sizes, err)
		}
	}
}
