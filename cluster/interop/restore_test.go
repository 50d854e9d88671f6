package interop

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster/config"
)

// TestRestore restores one of our snapshots with etcdutl and with etcdscope. The results must have the same keys,
// revisions and hash, and a real etcd must start on both.
func TestRestore(t *testing.T) {
	for nodes, profile := range map[int]string{1: "paper", 3: "etcd"} {
		for _, bump := range []int{0, 1000} {
			t.Run(fmt.Sprintf("nodes=%d/bump=%d", nodes, bump), func(t *testing.T) {
				r := eventful(t, config.Config{Seed: 5, Nodes: nodes, Profile: profile}, nil)
				file := saved(t, r)
				revision := r.View().Members[0].Store.Revision
				theirs := restoredByEtcd(t, file, bumped(bump)...)
				ours := restoredByUs(t, r, file, nodes, bumped(bump)...)
				m := r.View().Members[0]
				if m.Store.Revision != revision+int64(bump) {
					t.Fatalf(
						"the snapshot was of revision %d, the restored member is at %d",
						revision,
						m.Store.Revision,
					)
				}
				sameText(t, "hashkv", etcdutl.run(t, "hashkv", dbOf(ours)), etcdutl.run(t, "hashkv", dbOf(theirs)))
				checkFiles(t, ours, m)
				compareWithEtcd(t, m, startEtcd(t, ours, nodes > 1))
				compareWithEtcd(t, m, startEtcd(t, theirs, false))
			})
		}
	}
}

// TestRestoreOfEtcd restores a running simulation from real etcd data, and compares its keys with etcdutl's.
func TestRestoreOfEtcd(t *testing.T) {
	for _, a := range archives {
		t.Run(a.file, func(t *testing.T) {
			dir := archived(t, a.file, a.root)
			r := begin(t, config.Config{Seed: 1, Nodes: 1})
			r.do("put x 1", "run 1s")
			theirs := restoredByEtcd(t, dbOf(dir), "--skip-hash-check")
			ours := restoredByUs(t, r, dir, 1)
			sameText(t, "hashkv", etcdutl.run(t, "hashkv", dbOf(ours)), etcdutl.run(t, "hashkv", dbOf(theirs)))
			checkFiles(t, ours, r.View().Members[0])
		})
	}
}

// saved saves a snapshot of n1, checks it with every tool and returns its path.
func saved(t *testing.T, r run) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "backup.db")
	r.do("snapshot save "+strconv.Quote(file)+" --via n1", "run 2s")
	readCopies(t, file)
	return file
}

// bumped returns the restore flags for a revision bump of n.
func bumped(n int) []string {
	if n == 0 {
		return nil
	}
	return []string{"--bump-revision", strconv.Itoa(n), "--mark-compacted"}
}

func restoredByEtcd(t *testing.T, file string, flags ...string) string {
	t.Helper()
	dir, peer := filepath.Join(t.TempDir(), "etcd"), "http://127.0.0.1:2380"
	args := []string{
		"snapshot", "restore", file, "--data-dir", dir, "--name", "n1",
		"--initial-cluster", "n1=" + peer, "--initial-advertise-peer-urls", peer,
	}
	etcdutl.run(t, append(args, flags...)...)
	return dir
}

func restoredByUs(t *testing.T, r run, file string, nodes int, flags ...string) string {
	t.Helper()
	command := fmt.Sprintf("snapshot restore %s --nodes %d ", strconv.Quote(file), nodes)
	r.do(command + strings.Join(flags, " "))
	r.awaitLeader()
	r.do("run 2s")
	r.fine()
	return exported(r, 1)
}
