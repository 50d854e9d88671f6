package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/raft"
)

func newClusterServer(f *fixture) *clusterServer {
	c := &clusterServer{}
	c.inject(f.env, f.raft, f.state, f.proposer)
	return c
}

// changeMembers submits a membership change and applies its entry.
func changeMembers(f *fixture, c *clusterServer, body api.Body) *api.Response {
	c.submit(proposal{Request: request(1, body), id: 7}, newEvent())
	typ, data := f.raft.confChanges[len(f.raft.confChanges)-1].Encode()
	id, resp := c.applyConfChange(&raft.Entry{Type: typ, Data: data}, newEvent())
	equal(f.t, "request ID", id, 7)
	return resp
}

func TestClusterServerProtectsTheQuorum(t *testing.T) {
	f := newFixture(t, config.Config{})
	c := newClusterServer(f)
	check := func(body api.Body) error { return c.checkChange(request(1, body)) }
	f.host.disconnected = []raft.ID{3}
	equal(t, "adding a member", check(&api.MemberAdd{ID: 4}), apierr.ErrUnhealthy)
	equal(t, "removing a healthy member", check(&api.MemberRemove{ID: 2}), apierr.ErrUnhealthy)
	equal(t, "removing the failed member", check(&api.MemberRemove{ID: 3}), nil)

	f.raft.view.Progress = []raft.Progress{{ID: 1, Match: 100}, {ID: 4, Match: 89}}
	equal(t, "promoting a lagging learner", check(&api.MemberPromote{ID: 4}), apierr.ErrLearnerNotReady)
	f.raft.view.Progress[1].Match++
	equal(t, "promoting a learner that is ready", check(&api.MemberPromote{ID: 4}), nil)
}

func TestClusterServerAppliesRemovals(t *testing.T) {
	f := newFixture(t, config.Config{})
	c := newClusterServer(f)
	equal(t, "remaining members", len(changeMembers(f, c, &api.MemberRemove{ID: 3}).Members), 2)
	equal(t, "n3 is rejected", c.rejectsPeer(3), true)
	equal(t, "notification of n3", f.host.peerTasks[3][0].Kind, event.MemberStop)
	equal(t, "own stop scheduled", f.hasTask(event.MemberStop), false)
	changeMembers(f, c, &api.MemberRemove{ID: 1})
	f.takeTask(event.MemberStop)
}

func TestInvalidConfChangeHasNoEffect(t *testing.T) {
	f := newFixture(t, config.Config{})
	resp := changeMembers(f, newClusterServer(f), &api.MemberUpdate{ID: 8})
	equal(t, "error", resp.Err, membership.ErrIDNotFound.Error())
	equal(t, "node passed to Raft", f.raft.applied[0].Changes[0].Node, raft.None)
}
