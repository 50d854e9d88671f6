package interop

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	etcdwal "go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// payload256 is the data of an entry.
var payload256 = bytes.Repeat([]byte{'x'}, 256)

// walSaveBound keeps the WAL within one segment, so that no cut is measured. A 256-byte entry takes about 320 bytes.
const walSaveBound = 150_000

// newWALBench creates a WAL and returns functions that save one entry with a hard state, and close it. Both
// implementations write to a preallocated file with one system call, without fsync.
var newWALBench = map[string]func(b *testing.B, dir string) (save func(raft.Index), closeWAL func()){
	"etcdscope": func(b *testing.B, dir string) (func(raft.Index), func()) {
		check(b, os.MkdirAll(dir, 0o700))
		d, err := wal.OpenDir(dir)
		check(b, err)
		w, err := wal.Create(d, walMember, wal.Options{})
		check(b, err)
		entries := make([]raft.Entry, 1)
		return func(i raft.Index) {
			entries[0] = raft.Entry{Term: 1, Index: i, Data: payload256}
			if _, err := w.Save(&raft.HardState{Term: 1, Vote: 1, Commit: i - 1}, entries); err != nil {
				b.Fatal(err)
			}
		}, func() { check(b, d.Close()) }
	},
	"etcd": func(b *testing.B, dir string) (func(raft.Index), func()) {
		w := createEtcd(b, dir)
		st := toState(&raft.HardState{Term: 1, Vote: 1})
		entries := toEntries([]raft.Entry{{Term: 1, Data: payload256}})
		return func(i raft.Index) {
			*entries[0].Index, *st.Commit = uint64(i), uint64(i-1)
			check(b, w.Save(st, entries))
		}, func() { check(b, w.Close()) }
	},
}

// impls lists the implementations in the order in which they run.
var impls = []string{"etcdscope", "etcd"}

// BenchmarkWALSave saves a 256-byte entry and a hard state, as a member does for each proposal. The arguments are
// reused between calls.
func BenchmarkWALSave(b *testing.B) {
	for _, impl := range impls {
		b.Run("impl="+impl, func(b *testing.B) {
			dir := filepath.Join(b.TempDir(), "wal")
			save, closeWAL := newWALBench[impl](b, dir)
			i := raft.Index(0)
			clock := measure(b)
			for b.Loop() {
				if i == walSaveBound {
					clock.pause()
					closeWAL()
					check(b, os.RemoveAll(dir))
					save, closeWAL = newWALBench[impl](b, dir)
					i = 0
					clock.resume()
				}
				i++
				save(i)
			}
			clock.report()
			closeWAL()
		})
	}
}

// BenchmarkWALRead reads 100,000 entries from the same segment file. Ours also prepares the WAL for appending; etcd
// only reads it.
func BenchmarkWALRead(b *testing.B) {
	const entries = 100_000
	dir := filepath.Join(b.TempDir(), "wal")
	save, closeWAL := newWALBench["etcdscope"](b, dir)
	for i := range raft.Index(entries) {
		save(i + 1)
	}
	closeWAL()
	read := map[string]func() int{
		"etcdscope": func() int {
			d, err := wal.OpenDir(dir)
			check(b, err)
			_, out := openOurs(b, d, wal.Options{})
			check(b, d.Close())
			return len(out.entries)
		},
		"etcd": func() int {
			w, err := etcdwal.OpenForRead(silent, dir, &walpb.Snapshot{})
			check(b, err)
			_, _, out, err := w.ReadAll()
			check(b, err)
			_ = w.Close() // ReadAll has closed the files, so Close returns an error
			return len(out)
		},
	}
	for _, impl := range impls {
		b.Run("impl="+impl, func(b *testing.B) {
			clock := measure(b)
			for b.Loop() {
				if n := read[impl](); n != entries {
					b.Fatalf("%d entries", n)
				}
			}
			clock.report()
		})
	}
}
