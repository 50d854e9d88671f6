package server

import (
	"bytes"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// restoringServer replaces n1 of a cluster that holds the key k with a member that is being restored from its backup.
func restoringServer(t *testing.T) (*testCluster, *Server) {
	c := newTestCluster(t, config.Config{})
	c.put("k", "v")
	old := c.servers[1]
	backup, err := old.Backup()
	must(t, err)
	var file bytes.Buffer
	_, err = backup.File.WriteSnapshot(&file)
	must(t, err)
	for id := raft.ID(1); id <= 3; id++ {
		c.servers[id].Crash(0)
	}
	c.queue = clock.Queue[func(*event.Event)]{}

	s := New(1, old.host, old.config, t.TempDir(), &Origin{Restore: &control.Restore{Snapshot: file.Bytes()}, EventID: 1})
	t.Cleanup(func() { must(t, s.Close()) })
	c.servers[1] = s
	s.Replace(old, c.nextEvent())
	equal(t, "DownReason", s.DownReason(), state.DownRestoring)
	return c, s
}

func TestRestoreCreatesANewCluster(t *testing.T) {
	c, s := restoringServer(t)
	c.runUntil("the member starts", s.Up)
	equal(t, "revision", s.Store().Revision(), 2)
	equal(t, "snapshot index", s.storage.snapshotIndex, 3)
	equal(t, "same cluster ID as before", s.ClusterID() == c.servers[2].ClusterID(), false)
}

func TestInterruptedRestoreIsReported(t *testing.T) {
	c, s := restoringServer(t)
	c.runUntil("the database is complete", func() bool { return s.restore.next == 2 })
	s.Crash(0)
	s.Start(0)
	equal(t, "DownReason", s.DownReason(), "the restore did not finish (there is no WAL): wipe n1 and restart it")

	s.Wipe(c.nextEvent())
	s.Start(0)
	c.runUntil("the member starts", s.Up)
}
