package interop

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"testing"

	"etcdscope/cmd/etcdscope/dump"
)

// TestLogOfEtcd34 checks that etcd-dump-logs and our dump find the same v2 requests, and no corruption, in a WAL
// written by etcd 3.4.
func TestLogOfEtcd34(t *testing.T) {
	root := t.TempDir()
	unpack(t, "../../raft/wal/testdata/member-v3.4.tar.gz", root)
	dir := filepath.Join(root, "n3.etcd")
	theirs := map[string]string{}
	old := regexp.MustCompile(`(?m)^ *\d+\t *(\d+)\tnorm\tmethod=(\w+) path="([^"]*)"`)
	for _, m := range old.FindAllStringSubmatch(dumpLogs.run(t, dir), -1) {
		theirs[m[1]] = m[2] + " " + m[3]
	}
	var out bytes.Buffer
	behind := dump.Options{JSON: true, Types: []string{"entry"}, StartIndex: 8211} // start at the snapshot
	check(t, dump.WAL(&out, dir, behind))
	found := 0
	for d := json.NewDecoder(&out); d.More(); {
		var r struct {
			Index   uint64
			Request struct{ Etcd2 struct{ Method, Path string } }
		}
		check(t, d.Decode(&r))
		ours := r.Request.Etcd2
		if ours.Method == "" {
			continue
		}
		found++
		if got, want := ours.Method+" "+ours.Path, theirs[fmt.Sprint(r.Index)]; got != want {
			t.Errorf("entry %d is %q, and not %q", r.Index, got, want)
		}
	}
	if found == 0 || found != len(theirs) {
		t.Errorf("%d requests in the form of etcd 2, want %d", found, len(theirs))
	}
}
