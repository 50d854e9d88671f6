package interop

import (
	"bytes"
	"errors"
	"path/filepath"
	"syscall"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/disk"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// TestWALCrashImages checks that etcd and etcdscope recover the same log, whichever of the unsynced sectors survive a
// power loss.
func TestWALCrashImages(t *testing.T) {
	const images = 4 // per log, for 300 logs
	segmentSize(t, 8<<10)
	dir := filepath.Join(t.TempDir(), "wal")
	seen := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		d := disk.New()
		size := rapid.SampledFrom([]int64{1000, 8 << 10}).Draw(t, "segment")
		w, err := wal.Create(d, walMember, wal.Options{SegmentSize: size})
		check(t, err)
		m := &memberLog{writers: []logWriter{oursWriter{w}}, straight: true}
		for range rapid.IntRange(0, 10).Draw(t, "synced steps") {
			m.append(t)
			if rapid.IntRange(0, 5).Draw(t, "snapshot") == 0 {
				m.takeSnapshot(t)
			}
		}
		check(t, w.Sync())
		for range rapid.IntRange(1, 6).Draw(t, "unsynced steps") {
			m.append(t)
		}
		for range images {
			c := d.Clone()
			kept := rapid.SliceOfN(rapid.IntRange(0, 1), 1, 20).Draw(t, "sectors")
			i := 0
			c.Poweroff(func(int) int { i++; return kept[i%len(kept)] })
			f := filesOf(t, c)
			difference, err := compare(t, dir, f)
			if err != nil {
				t.Fatal(err)
			}
			if _, ours := openOurs(t, f.disk(t), wal.Options{}); ours.class == rejected {
				t.Fatalf("we reject the WAL after a power loss: %v", ours)
			}
			seen[difference]++
		}
	})
	report(t, seen)
}

// TestWALFullDisk checks that etcd and etcdscope recover the same log after a partial write to a full disk.
func TestWALFullDisk(t *testing.T) {
	segmentSize(t, 8<<10)
	dir := filepath.Join(t.TempDir(), "wal")
	seen := map[string]int{}
	for room := range int64(1500) {
		d := disk.New()
		w, err := wal.Create(d, walMember, wal.Options{SegmentSize: 8 << 10})
		check(t, err)
		first := raft.Entry{Term: 1, Index: 1, Data: []byte("stored")}
		_, err = w.Save(&raft.HardState{Term: 1, Vote: 3, Commit: 1}, []raft.Entry{first})
		check(t, err)
		d.Inject(disk.Fault{Kind: disk.Full, N: room})
		next := []raft.Entry{
			{Term: 1, Index: 2, Data: make([]byte, 100)},
			{Term: 1, Index: 3, Data: bytes.Repeat([]byte("x"), 1500)},
		}
		if _, err := w.Save(nil, next); !errors.Is(err, syscall.ENOSPC) {
			t.Fatalf("room for %d bytes: %v", room, err)
		}
		d.ClearFaults("")
		f := filesOf(t, d)
		difference, err := compare(t, dir, f)
		if err != nil {
			t.Fatalf("room for %d bytes: %v", room, err)
		}
		if _, ours := openOurs(t, f.disk(t), wal.Options{}); ours.class == rejected {
			t.Fatalf("%d bytes free: we reject the WAL: %v", room, ours)
		}
		seen[difference]++
	}
	report(t, seen)
}

// TestWALTermGoesBack checks that both readers accept hard states with a decreasing term, which occur if the rule that
// persists the term is disabled.
func TestWALTermGoesBack(t *testing.T) {
	segmentSize(t, 8<<10)
	d := disk.New()
	w, err := wal.Create(d, walMember, wal.Options{SegmentSize: 8 << 10})
	check(t, err)
	for _, st := range []raft.HardState{{Term: 3, Vote: 2}, {Term: 1, Vote: 1}, {Commit: 1}} {
		_, err := w.Save(&st, []raft.Entry{{Term: 3, Index: 1}})
		check(t, err)
		check(t, w.Sync())
		difference, err := compare(t, filepath.Join(t.TempDir(), "wal"), filesOf(t, d))
		if err != nil || difference != "alike: intact" {
			t.Errorf("%+v: %s, %v", st, difference, err)
		}
	}
}
