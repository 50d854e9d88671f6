package interop

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// archives lists the archived data directories of real members, and their paths in the archives.
var archives = []struct{ file, root string }{
	{"etcd-3.7.3-datadir.tgz", "data"},
	{"single-v3.7.3.tar.gz", "single"},
	{"single-snapcount50-v3.7.3.tar.gz", "single"},
	{"single-v3.6.16.tar.gz", "s36"},
}

// archived unpacks an archive and returns its data directory.
func archived(t *testing.T, file, root string) string {
	t.Helper()
	dir := t.TempDir()
	unpack(t, filepath.Join("..", "..", "raft", "wal", "testdata", file), dir)
	return filepath.Join(dir, root)
}

// TestGoldenTools checks that etcd's dump tools agree with our readers on every real data directory, and with the
// golden files where they exist.
func TestGoldenTools(t *testing.T) {
	for _, a := range archives {
		t.Run(a.file, func(t *testing.T) {
			dir := archived(t, a.file, a.root)
			checkDumpLogs(t, dir)
			checkDumpDB(t, dbOf(dir))
			if a.file == "single-v3.7.3.tar.gz" {
				checkGoldenOutputs(t, dir)
			}
		})
	}
}

// checkGoldenOutputs compares the tools' output with that recorded when the directory was written.
func checkGoldenOutputs(t *testing.T, dir string) {
	t.Helper()
	for _, c := range []struct {
		file string
		out  string
	}{
		{"d-dump-logs.txt", dumpLogs.run(t, dir)},
		{"d-dump-logs-raw.txt", dumpLogs.run(t, "-raw", dir)},
		{"d-dumpdb-iter-key.txt", dumpDB.run(t, "iterate-bucket", dbOf(dir), "key", "--decode")},
		{"d-dumpdb-iter-lease.txt", dumpDB.run(t, "iterate-bucket", dbOf(dir), "lease", "--decode")},
		{"d-dumpdb-iter-meta.txt", dumpDB.run(t, "iterate-bucket", dbOf(dir), "meta", "--decode")},
		{"d-dumpdb-list-bucket.txt", dumpDB.run(t, "list-bucket", dbOf(dir))},
		{"d-utl-hashkv.txt", etcdutl.run(t, "hashkv", dbOf(dir))},
		{"d-bbolt-check.txt", bbolt.run(t, "check", dbOf(dir))},
	} {
		sameText(t, c.file, c.out, goldenOutput(t, c.file))
	}
}

// goldenOutput returns the standard output recorded in a file in testdata/golden.
func goldenOutput(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", "golden", file))
	check(t, err)
	_, out, _ := strings.Cut(string(data), "[stdout]\n")
	out, _, _ = strings.Cut(out, "[stderr]\n")
	return out
}
