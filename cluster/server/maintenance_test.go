package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/raft"
)

func newMaintenanceServer(f *fixture) *maintenanceServer {
	m := &maintenanceServer{}
	m.inject(f.env, f.raft, f.state, f.dir, f.proposer)
	return m
}

func TestStatusListsErrors(t *testing.T) {
	f := newFixture(t, config.Config{})
	m := newMaintenanceServer(f)
	equal(t, "errors of a healthy member", m.status().Status.Errors, nil)
	f.raft.view.Lead = raft.None
	f.state.alarms.activate(api.Alarm{Member: 2, Kind: api.AlarmNoSpace}, f.state.kv)
	equal(t, "errors", m.status().Status.Errors, []string{"etcdserver: no leader", "memberID:2 alarm:NOSPACE"})
}

func TestMoveLeaderRespondsWhenTheTransfereeLeads(t *testing.T) {
	f := newFixture(t, config.Config{})
	m := newMaintenanceServer(f)
	move := func(op api.OpID, to raft.ID) { m.moveLeader(request(op, &api.MoveLeader{To: to}), to, newEvent()) }
	move(1, 9)
	equal(t, "error for an unknown member", f.response(1).Err, apierr.ErrBadLeaderTransferee)

	move(2, 3)
	equal(t, "transferee", f.raft.transferee, 3)
	f.raft.view.Lead = 2
	m.leaderChanged(newEvent())
	f.wantNoResponse(2)
	f.raft.view.Lead = 3
	m.leaderChanged(newEvent())
	equal(t, "error", f.response(2).Err, "")

	move(3, 2)
	equal(t, "error at a follower", f.response(3).Err, apierr.ErrNotLeader)
}
