package server

import (
	"fmt"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

func newChecker(f *fixture) *corruptionChecker {
	c := &corruptionChecker{}
	c.inject(f.env, f.raft, f.state, f.lock, f.proposer)
	f.put("k", "v")
	return c
}

// respondWithHash delivers a peer's response, which has the local hash plus delta.
func respondWithHash(f *fixture, c *corruptionChecker, from raft.ID, delta uint32) {
	hash, err := f.state.kv.HashByRev(0)
	must(f.t, err)
	hash.Hash += delta
	resp := &api.Response{Rev: hash.Revision, Count: hash.Revision}
	resp.Hash = hash
	equal(f.t, "response accepted", c.receiveHash(&event.Task{From: from, Response: resp}, newEvent()), true)
}

func TestPeriodicCheckRaisesTheAlarmAfterItsReadIndex(t *testing.T) {
	f := newFixture(t, config.Config{Flags: config.Flags{CorruptCheckTime: 60 * clock.Second}})
	c := newChecker(f)
	c.start(0)
	c.onTimer(f.takeTask(event.CorruptCheck), newEvent())
	respondWithHash(f, c, 3, 1)
	equal(t, "ReadIndex requests while n2 is silent", f.raft.readIndexes, nil)
	timeout := f.host.tasks[len(f.host.tasks)-1].Value
	c.onTimer(&timeout, newEvent())

	c.confirm(f.raft.readState(4))
	c.advance(periodicCheck, newEvent())
	equal(t, "proposals before the read index is applied", f.raft.proposals, nil)
	f.state.applied = 4
	c.advance(periodicCheck, newEvent())
	alarm := f.proposed().Alarm
	equal(t, "alarm", alarm.Alarm, pb.AlarmType_CORRUPT)
	equal(t, "member", alarm.MemberID, 3)
}

func TestInitialCheck(t *testing.T) {
	for _, delta := range []uint32{0, 1} {
		f := newFixture(t, config.Config{})
		c := newChecker(f)
		must(t, c.startInitialCheck(0))
		respondWithHash(f, c, 2, 0)
		respondWithHash(f, c, 3, delta)
		equal(t, "check failed", c.finishInitialCheck(newEvent()) != nil, delta != 0)
	}
}

func TestCompactHashCheckBlamesTheMinority(t *testing.T) {
	for _, tt := range []struct {
		hashes []uint32 // of n1, n2 and so on, in a cluster of three
		want   []raft.ID
	}{
		{[]uint32{7, 7, 7}, nil},
		{[]uint32{7}, nil},
		{[]uint32{7, 7, 8}, []raft.ID{3}},
		{[]uint32{8, 7, 7}, []raft.ID{1}},
		{[]uint32{7, 8}, []raft.ID{raft.None}},
		{[]uint32{7, 8, 9}, []raft.ID{raft.None}},
	} {
		check := hashCheck{local: mvcc.RevisionHash{Hash: tt.hashes[0]}}
		for i, hash := range tt.hashes[1:] {
			check.peers = append(check.peers, peerHash{member: raft.ID(i + 2), hash: mvcc.RevisionHash{Hash: hash}})
		}
		equal(t, fmt.Sprint("minority of ", tt.hashes), check.minority(1, 3), tt.want)
	}
}
