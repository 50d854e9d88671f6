package server

import (
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

func startAutoCompactor(f *fixture) (runOnce func()) {
	c := &autoCompactor{}
	c.inject(f.env, f.raft, f.state, f.proposer)
	c.start(0)
	return func() {
		f.takeTask(event.AutoCompact)
		c.run(newEvent())
	}
}

func TestAutoCompactorByRevision(t *testing.T) {
	f := newFixture(t, config.Config{
		Flags: config.Flags{AutoCompactionMode: config.ModeRevision, AutoCompactionRetention: 2},
	})
	runOnce := startAutoCompactor(f)
	for range 4 {
		f.put("k", "v")
	}
	f.raft.view.Lead = 2
	runOnce()
	equal(t, "proposals of a follower", f.raft.proposals, nil)
	f.raft.view.Lead = 1
	runOnce()
	runOnce() // the revision is unchanged
	equal(t, "compaction revision", f.proposed().Compaction.Revision, 3)
}

func TestAutoCompactorKeepsTheRetentionPeriod(t *testing.T) {
	const retention = 10 * clock.Second
	f := newFixture(t, config.Config{Flags: config.Flags{AutoCompactionRetention: int64(retention)}})
	f.put("k", "old")
	runOnce := startAutoCompactor(f)
	for f.host.now < retention {
		equal(t, "proposals during the retention period", f.raft.proposals, nil)
		f.put("k", "recent")
		runOnce()
	}
	equal(t, "compaction revision", f.proposed().Compaction.Revision, 2)
}
