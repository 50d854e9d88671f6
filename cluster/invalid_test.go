package cluster

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestInvalidCommands checks that arbitrary commands, as a file may contain, are either rejected or executed, and never
// cause a panic.
func TestInvalidCommands(t *testing.T) {
	ids := []raft.ID{0, 1, 3, 4, 1 << 40, ^raft.ID(0)}
	members := [][]raft.ID{nil}
	for _, id := range ids {
		members = append(members, []raft.ID{id}, []raft.ID{1, id, id})
	}
	for _, c := range effort.Sample(unusualClusters(t), 3) {
		for i, list := range members {
			for kind := range opcode.Code(80) {
				orders := []control.Command{
					ToMembers(kind, list...), {Kind: kind}, {Kind: kind, ClientAction: &control.ClientAction{Endpoints: list}},
				}
				for j := range orders {
					tryCommand(t, c, &orders[j])
				}
			}
			for _, body := range invalidRequests(ids[i%6]) {
				by := api.Caller{Via: ids[i/6], Client: i%3 - 1}
				tryCommand(t, c, &control.Command{ClientAction: &control.ClientAction{Caller: by, Body: body}})
				tryCommand(t, c, &control.Command{
					ClientAction: &control.ClientAction{Caller: api.Caller{User: "x"}, Body: body, Endpoints: list},
				})
			}
		}
	}
}

// invalidRequests returns requests of every kind with missing or out-of-range values.
func invalidRequests(id raft.ID) []api.Body {
	all := []api.Body{
		&api.Put{}, &api.Put{LeaseName: "x"}, &api.Put{LockTag: "x"}, &api.Put{PutOp: mvcc.PutOp{Lease: -1}},
		&api.Get{}, &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("k"), Options: mvcc.RangeOptions{Rev: -1, Limit: -1}}},
		&api.Delete{}, &api.Txn{}, &api.Watch{}, &api.Watch{Key: []byte("k"), Rev: -1},
		&api.Compact{}, &api.Compact{Rev: -1},
		&api.LeaseGrant{}, &api.LeaseGrant{TTL: -1}, &api.LeaseRevoke{}, &api.LeaseKeepAlive{}, &api.LeaseList{},
		&api.LeaseTimeToLive{LeaseRef: api.LeaseRef{ID: -1}, Keys: true},
		&api.AlarmList{}, &api.AlarmDisarm{}, &api.Defrag{}, &api.SnapshotSave{},
		&api.EndpointStatus{}, &api.EndpointHashKV{Rev: -1}, &api.EndpointHealth{},
		&api.MemberAdd{ID: id}, &api.MemberRemove{ID: id}, &api.MemberPromote{ID: id}, &api.MemberUpdate{ID: id},
		&api.MemberSet{}, &api.MemberSet{Voters: []raft.ID{id}}, &api.MemberList{},
		&api.Lock{}, &api.Elect{TTL: -1}, &api.Observe{},
	}
	for verb := range api.AuthMethod(20) {
		all = append(all, &api.Auth{Method: verb, User: "root"})
	}
	return all
}

// unusualClusters returns a normal cluster, one that is being restored, and one with a member in its initial corruption
// check.
func unusualClusters(t *testing.T) []*Cluster {
	t.Helper()
	file, _ := savedFile(t)
	restoring := restored(t, config.Config{Nodes: 3, Seed: 1}, &control.Restore{Snapshot: file})
	checking := start(t, config.Config{Nodes: 3, Seed: 1, Flags: config.Flags{InitialCorruptCheck: true}})
	var e event.Event
	restoring.Step(&e)
	runUntil(t, checking, 10*clock.Second, func() bool { return checking.leader() != raft.None })
	mustDo(t, checking, opcode.Restart, []raft.ID{2})
	if restoring.member(1).DownReason() != state.DownRestoring || !checking.member(2).View().InitialCheck {
		t.Fatal("the clusters are not in the intended states")
	}
	return []*Cluster{start(t, config.Config{Nodes: 3, Seed: 1}), restoring, checking}
}

// tryCommand executes cmd on a clone of c and runs a few more events.
func tryCommand(t *testing.T, c *Cluster, cmd *control.Command) {
	t.Helper()
	defer func() {
		if r := recover(); r != nil {
			t.Fatalf("%+v: %v", *cmd, r)
		}
	}()
	d, err := c.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer closeCluster(t, d)
	var e event.Event
	before := d.now
	if d.Do(*cmd, &e) == nil {
		e.Reason()
		for range 3 {
			d.Step(&e)
		}
		d.View()
	}
	if d.now < before {
		t.Fatalf("%+v: time went back to %v", *cmd, d.now)
	}
}
