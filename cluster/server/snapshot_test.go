package server

import (
	"strconv"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/raft"
)

var frequentSnapshots = config.Config{Flags: config.Flags{SnapshotCount: 3, SnapshotCatchUpEntries: 1}}

func (c *testCluster) putMany(n int) {
	for i := range n {
		c.put("k", strconv.Itoa(i))
	}
}

func TestSnapshotterSavesAndCompacts(t *testing.T) {
	c := newTestCluster(t, frequentSnapshots)
	c.putMany(10)
	s := c.servers[1]
	c.runUntil("a snapshot is recorded", func() bool { return s.storage.snapshotIndex > 0 })
	if saved := raft.Index(s.state.kv.SavedIndex()); saved < s.storage.snapshotIndex {
		t.Errorf("the backend at index %d is older than the snapshot at %d", saved, s.storage.snapshotIndex)
	}
	// First is the index after the last compacted entry, so this leaves one entry for catching up.
	equal(t, "first log index", s.Raft().First, s.snapshots.memoryIndex)
}

// laggingFollower restarts n3 after the leader has compacted the entries that it lacks.
func laggingFollower(t *testing.T) (*testCluster, *Server) {
	c := newTestCluster(t, frequentSnapshots)
	s := c.servers[3]
	s.Crash(0)
	c.putMany(10)
	s.Start(0)
	c.runUntil("n3 is about to install a snapshot", func() bool { return s.snapshots.installing })
	return c, s
}

func TestSnapshotterInstallsTheLeadersDatabase(t *testing.T) {
	c, s := laggingFollower(t)
	equal(t, "received databases", len(s.dir.snapDBs), 1)
	equal(t, "value", c.get(3, "k"), "9")
	equal(t, "received databases afterwards", len(s.dir.snapDBs), 0)
}

func TestRestartFinishesAnInterruptedInstall(t *testing.T) {
	c, s := laggingFollower(t)
	s.Poweroff(c.nextEvent())
	s.Start(0)
	equal(t, "DownReason", s.DownReason(), "")
	equal(t, "revision right after the start", s.Store().Revision(), c.servers[1].Store().Revision())
}
