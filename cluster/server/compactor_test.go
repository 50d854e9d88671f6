package server

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

func TestPhysicalCompactionRespondsAfterTheLastBatch(t *testing.T) {
	f, c := newFixture(t, config.Config{Flags: config.Flags{CompactionBatchLimit: 2}}), &compactor{}
	c.inject(f.env, f.state, f.lock, f.proposer)
	for range 6 {
		f.put("k", "v")
	}
	f.proposer.register(proposal{Request: request(1, nil), id: 7})
	resp := c.applyCompaction(&pb.CompactionRequest{Revision: 7, Physical: true}, 7, newEvent())
	equal(t, "immediate response", resp, nil)

	f.lock.committing = true
	f.takeTask(event.CompactBatch)
	equal(t, "step while the backend is locked", c.step(newEvent()), false)
	f.lock.committing = false
	batches := 0
	for ; f.hasTask(event.CompactBatch); batches++ {
		equal(t, "client is waiting", c.isWaiting(1), true)
		f.takeTask(event.CompactBatch)
		c.step(newEvent())
	}
	if batches < 3 {
		t.Errorf("six revisions were processed in %d batches of two", batches)
	}
	equal(t, "compacted revision", f.response(1).Compacted, 7)
}
