package server

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

func TestBatchTxCommitsOnTheInterval(t *testing.T) {
	f, b := newFixture(t, config.Config{}), &batchTx{}
	b.inject(f.env, f.state, f.dir, f.lock)
	b.schedule(newEvent())
	equal(t, "empty batch scheduled", f.hasTask(event.BatchStart), false)

	for _, key := range []string{"a", "b"} {
		f.put(key, "v")
		b.schedule(newEvent())
	}
	f.takeTask(event.BatchStart)
	equal(t, "start of the commit", f.host.now, f.env.config.Timing.BatchInterval)
	equal(t, "second commit scheduled", f.hasTask(event.BatchStart), false)
	b.startCommit(newEvent())
	equal(t, "lock held", f.lock.held(), true)
	f.takeTask(event.BatchDone)
	equal(t, "unlocked", b.finishCommit(newEvent()) && !f.lock.held(), true)
	equal(t, "pending writes", f.state.kv.Pending(), 0)
}

func TestBatchTxForcedCommitStartsImmediately(t *testing.T) {
	f, b := newFixture(t, config.Config{}), &batchTx{}
	b.inject(f.env, f.state, f.dir, f.lock)
	f.put("k", "v")
	b.forceCommit()
	b.schedule(newEvent())
	f.takeTask(event.BatchStart)
	equal(t, "start of the commit", f.host.now, 0)
}
