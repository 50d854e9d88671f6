package cluster

import (
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// TestNonsense: a command that comes from a file may hold anything. It is refused or does something; it never panics.
func TestNonsense(t *testing.T) {
	ids := []raft.ID{0, 1, 3, 4, 1 << 40, ^raft.ID(0)}
	members := [][]raft.ID{nil}
	for _, id := range ids {
		members = append(members, []raft.ID{id}, []raft.ID{1, id, id})
	}
	for _, c := range strangeWorlds(t) {
		for i, list := range members {
			for kind := range event.CommandKind(80) {
				orders := []event.Command{ToMembers(kind, list...), {Kind: kind}, {Kind: kind, Ask: &event.Ask{Each: list}}}
				for j := range orders {
					nonsense(t, c, &orders[j])
				}
			}
			for _, body := range senseless(ids[i%6]) {
				by := event.Asker{Via: ids[i/6], Client: i%3 - 1}
				nonsense(t, c, &event.Command{Ask: &event.Ask{Asker: by, Body: body}})
				nonsense(t, c, &event.Command{Ask: &event.Ask{Asker: event.Asker{User: "x"}, Body: body, Each: list}})
			}
		}
	}
}

// senseless are requests of every kind with values that mean nothing.
func senseless(id raft.ID) []event.Body {
	all := []event.Body{
		&event.Put{}, &event.Put{LeaseName: "x"}, &event.Put{Lock: "x"}, &event.Put{PutOp: mvcc.PutOp{Lease: -1}},
		&event.Get{}, &event.Get{RangeOp: mvcc.RangeOp{Key: []byte("k"), Options: mvcc.RangeOptions{Rev: -1, Limit: -1}}},
		&event.Delete{}, &event.Txn{}, &event.Watch{}, &event.Watch{Key: []byte("k"), Rev: -1},
		&event.Compact{}, &event.Compact{Rev: -1},
		&event.LeaseGrant{}, &event.LeaseGrant{TTL: -1}, &event.LeaseRevoke{}, &event.LeaseKeepAlive{}, &event.LeaseList{},
		&event.LeaseTimeToLive{LeaseRef: event.LeaseRef{ID: -1}, Keys: true},
		&event.AlarmList{}, &event.AlarmDisarm{}, &event.Defrag{}, &event.Database{},
		&event.EndpointStatus{}, &event.EndpointHashKV{Rev: -1}, &event.EndpointHealth{},
		&event.MemberAdd{ID: id}, &event.MemberRemove{ID: id}, &event.MemberPromote{ID: id}, &event.MemberUpdate{ID: id},
		&event.MemberSet{}, &event.MemberSet{Voters: []raft.ID{id}}, &event.MemberList{},
		&event.Lock{}, &event.Elect{TTL: -1}, &event.Observe{},
	}
	for verb := range event.AuthVerb(20) {
		all = append(all, &event.Auth{Verb: verb, User: "root"})
	}
	return all
}

// strangeWorlds are a usual one, one whose members are being restored, and one with a member that compares its keys
// with the others' before it takes part.
func strangeWorlds(t *testing.T) []*Cluster {
	t.Helper()
	file, _ := savedFile(t)
	restoring := restored(t, config.Config{Nodes: 3, Seed: 1}, &event.Restore{Snapshot: file})
	checking := start(t, config.Config{Nodes: 3, Seed: 1, Flags: config.Flags{InitialCorruptCheck: true}})
	var e event.Event
	restoring.Step(&e)
	runUntil(t, checking, 10*clock.Second, func() bool { return checking.leader() != raft.None })
	order(t, checking, event.Restart, []raft.ID{2})
	if restoring.member(1).DownReason() != event.DownRestoring || !checking.member(2).View().Checking {
		t.Fatal("the worlds are not what they are to be")
	}
	return []*Cluster{start(t, config.Config{Nodes: 3, Seed: 1}), restoring, checking}
}

// nonsense gives a command to a clone, and lets a little happen.
func nonsense(t *testing.T, c *Cluster, cmd *event.Command) {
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
