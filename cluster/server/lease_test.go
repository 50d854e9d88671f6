package server

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// newLeases returns the lease components of a leader whose inbox and apply queue are empty.
func newLeases(f *fixture) (*leaseServer, *leaseExpirer) {
	l, x := &leaseServer{}, &leaseExpirer{}
	x.inject(f.env, f.raft, f.state, f.proposer, &raftTransport{}, nil)
	l.inject(f.env, f.raft, f.state, f.proposer, x, &applyLoop{})
	l.promote(newEvent())
	return l, x
}

func grant(l *leaseServer, id int64) {
	l.applyGrant(&pb.LeaseGrantRequest{ID: id, TTL: 10}, newEvent())
}

func keepAlive(op api.OpID, id lease.ID) *api.Request {
	return request(op, &api.LeaseKeepAlive{LeaseRef: api.LeaseRef{ID: id}})
}

func TestLeaseServerRoutesRenewals(t *testing.T) {
	f := newFixture(t, config.Config{})
	l, _ := newLeases(f)
	grant(l, 5)
	l.route(keepAlive(1, 5), newEvent())
	equal(t, "TTL from the leader", f.response(1).Lease.TTL, 10)

	f.raft.inactive = true
	l.route(keepAlive(2, 5), newEvent())
	f.wantNoResponse(2)
	equal(t, "retry at an inactive leader", f.host.peerTasks[1][0].Kind, event.PeerResponse)

	f.raft.view.Lead = 2
	l.route(keepAlive(3, 5), newEvent())
	equal(t, "request forwarded by a follower", f.host.peerTasks[2][0].Op, 3)
}

func TestLateRenewalWaitsForTheRevocation(t *testing.T) {
	f := newFixture(t, config.Config{})
	l, _ := newLeases(f)
	grant(l, 5)
	f.host.now = 60 * clock.Second
	l.route(keepAlive(1, 5), newEvent())
	l.serveCaughtUp(newEvent())
	f.wantNoResponse(1)
	l.applyRevoke(5, newEvent())
	equal(t, "TTL", f.response(1).Lease.TTL, 0)
}

func TestTimeToLiveWaitsForCommittedEntries(t *testing.T) {
	f := newFixture(t, config.Config{})
	l, _ := newLeases(f)
	l.backlog = &applyLoop{committed: []raft.Entry{{Index: 3}}}
	l.route(request(1, &api.LeaseTimeToLive{LeaseRef: api.LeaseRef{ID: 5}}), newEvent())
	f.wantNoResponse(1)
	grant(l, 5)
	f.state.applied = 3
	l.serveCaughtUp(newEvent())
	equal(t, "granted TTL", f.response(1).Lease.GrantedTTL, 10)
}
