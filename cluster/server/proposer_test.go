package server

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

func TestProposerRespondsWhenTriggered(t *testing.T) {
	f := newFixture(t, config.Config{})
	f.proposer.proposeOrWait(proposal{Request: request(1, putBody("k", "v")), id: 7, data: []byte("x")}, newEvent())
	equal(t, "proposals", f.raft.proposals, [][]byte{[]byte("x")})
	f.proposer.trigger(8, &api.Response{Rev: 2}, newEvent())
	f.wantNoResponse(1)
	f.proposer.trigger(7, &api.Response{Rev: 3}, newEvent())
	f.proposer.trigger(7, &api.Response{Rev: 4}, newEvent())
	equal(t, "revision", f.response(1).Rev, 3)
}

func TestProposerWaitsForALeader(t *testing.T) {
	f := newFixture(t, config.Config{})
	f.raft.view.Lead = raft.None
	f.proposer.proposeOrWait(proposal{Request: request(1, nil), data: []byte("kept")}, newEvent())
	f.proposer.proposeOrWait(proposal{Request: request(2, nil), data: []byte("canceled")}, newEvent())
	f.proposer.waitForLeader(proposal{Request: request(3, nil)}, newEvent())
	f.proposer.cancel(2)
	f.proposer.retryAwaitingLeader(newEvent())
	equal(t, "proposals without a leader", f.raft.proposals, nil)

	f.raft.view.Lead = 2
	f.proposer.retryAwaitingLeader(newEvent())
	equal(t, "proposals", f.raft.proposals, [][]byte{[]byte("kept")})
	equal(t, "resubmitted requests", f.handled, []api.OpID{3})
}

func TestProposerLimits(t *testing.T) {
	f := newFixture(t, config.Config{Flags: config.Flags{MaxRequestBytes: 100}})
	marshal := func(size int) error {
		r := &pb.InternalRaftRequest{Put: &pb.PutRequest{Value: make([]byte, size)}}
		_, err := f.proposer.marshal(r, 1, auth.Info{})
		return err
	}
	equal(t, "large request", marshal(100), errRequestTooLarge)
	f.raft.view.Commit = maxGapBetweenApplyAndCommitIndex
	equal(t, "at the maximum gap", marshal(1), nil)
	f.raft.view.Commit++
	equal(t, "beyond the maximum gap", marshal(1), apierr.ErrTooManyRequests)
}

func TestProposerReportsNoSpaceAfterTheAlarm(t *testing.T) {
	f := newFixture(t, config.Config{})
	f.proposer.rejectNoSpace(proposal{Request: request(1, putBody("k", "v"))})
	alarm := f.proposed()
	equal(t, "alarm", alarm.Alarm.Alarm, pb.AlarmType_NOSPACE)
	f.wantNoResponse(1)
	f.proposer.trigger(alarm.Header.ID, &api.Response{}, newEvent())
	equal(t, "error", f.response(1).Err, apierr.ErrNoSpace.Error())
}
