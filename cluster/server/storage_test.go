package server

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

func openStorage(f *fixture) *storage {
	s := &storage{}
	s.inject(f.env, f.dir)
	_, err := s.open()
	must(f.t, err)
	return s
}

// saveSnapshots saves a snapshot, with a commit index that covers it, at each index from 1 to n.
func saveSnapshots(f *fixture, s *storage, n raft.Index) {
	for index := raft.Index(1); index <= n; index++ {
		_, err := s.save(nil, &raft.HardState{Term: 1, Commit: index}, []raft.Entry{{Term: 1, Index: index}})
		must(f.t, err)
		meta := raft.SnapshotMeta{Term: 1, Index: index, Conf: f.dir.initialConfState()}
		must(f.t, s.writeSnapshotFile(&raft.Snapshot{Meta: meta, Data: f.state.cluster.Encode()}))
		must(f.t, s.recordSnapshot(meta))
		must(f.t, s.release(index, 0))
	}
}

func TestStorageFallsBackToAReadableSnapshot(t *testing.T) {
	f := newFixture(t, config.Config{})
	saveSnapshots(f, openStorage(f), 2)
	equal(t, "snapshot index", openStorage(f).snapshotIndex, 2)
	must(t, f.dir.disk.FlipBit(snap.Name(raft.SnapshotMeta{Term: 1, Index: 2}), 20, 0))
	equal(t, "snapshot index after corruption", openStorage(f).snapshotIndex, 1)
}

func TestStoragePurgesOldSnapshots(t *testing.T) {
	f := newFixture(t, config.Config{})
	s := openStorage(f)
	saveSnapshots(f, s, snap.MaxFiles+2)
	f.takeTask(event.FilePurge)
	equal(t, "time of the purge", f.host.now, purgeFileInterval)
	equal(t, "second purge scheduled", f.hasTask(event.FilePurge), false)
	_, err := s.purge(newEvent())
	must(t, err)
	equal(t, "snapshot files", len(snap.List(f.dir.disk)), snap.MaxFiles)
}

func TestStorageRejectsAnotherMembersWAL(t *testing.T) {
	f := newFixture(t, config.Config{})
	s := openStorage(f)
	f.env.id = 2
	if _, err := s.open(); err == nil || !strings.Contains(err.Error(), "belongs to member 1") {
		t.Errorf("open() = %v, want an error that names the owner", err)
	}
}
