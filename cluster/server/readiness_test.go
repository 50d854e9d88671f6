package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

func newReadiness(f *fixture) *readiness {
	f.raft.view = raft.View{Lead: 2, Role: raft.Follower, Term: 1}
	r := &readiness{}
	r.inject(f.env, f.raft, f.state, f)
	return r
}

func TestRestartedMemberCatchesUpBeforeServing(t *testing.T) {
	f := newFixture(t, config.Config{})
	r := newReadiness(f)
	r.restarted = true
	equal(t, "request held", r.holdUntilServing(request(1, getBody("k")), newEvent()), true)
	r.advance(newEvent())
	r.confirm(f.raft.readState(5))
	r.advance(newEvent())
	equal(t, "served before catching up", f.handled, nil)

	f.state.applied = 5
	r.advance(newEvent())
	equal(t, "served", f.handled, []api.OpID{1})
	equal(t, "later request held", r.holdUntilServing(request(2, getBody("k")), newEvent()), false)
}

func TestAddedMemberPublishesItsName(t *testing.T) {
	f := newFixture(t, config.Config{})
	r := newReadiness(f)
	f.state.cluster.Put(mvcc.Member{ID: 1})
	r.publish(newEvent())
	r.publish(newEvent())
	f.proposed()
	f.host.now += f.env.config.Timing.Request
	r.publish(newEvent())
	retry := f.proposed()
	r.advance(newEvent())
	equal(t, "serving before the entry is applied", r.serving, false)

	newApplier(f)(retry)
	r.advance(newEvent())
	equal(t, "serving", r.serving, true)
}
