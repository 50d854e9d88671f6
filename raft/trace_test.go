package raft_test

import (
	"testing"

	"etcdscope/raft"
)

// TestTraceIsBounded checks that trace events do not accumulate if the driver never calls TakeTrace.
func TestTraceIsBounded(t *testing.T) {
	node, err := raft.New(raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1}, raft.Persisted{
		Snapshot: raft.SnapshotMeta{Conf: raft.ConfState{Voters: []raft.ID{1, 2, 3}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	const campaigns = 100_000
	for range campaigns {
		node.Campaign()
		for rd, ok := node.Ready(); ok; rd, ok = node.Ready() {
			node.Durable(rd.Seq)
		}
	}
	if n := len(node.TakeTrace()); n == 0 || n >= campaigns {
		t.Errorf("%d trace events are buffered after %d campaigns", n, campaigns)
	}
}
