package server

import (
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/raft/snap"
)

func TestStateMachineReloadsFromTheBackend(t *testing.T) {
	f := newFixture(t, config.Config{})
	leases, _ := newLeases(f)
	leases.applyGrant(&pb.LeaseGrantRequest{ID: 5, TTL: 10}, newEvent())
	txn := f.state.kv.Write()
	txn.Put([]byte("k"), []byte("v"), 5, false)
	txn.End()
	alarms := alarmStore{{Member: 3, Kind: api.AlarmNoSpace}, {Member: 2, Kind: api.AlarmCorrupt}}
	f.state.alarms.activate(alarms[1], f.state.kv)
	f.state.alarms.activate(alarms[0], f.state.kv)
	f.state.kv.SetConsistentIndex(4, 1)
	must(t, f.state.kv.Commit())

	reloaded := &stateMachine{}
	reloaded.inject(f.env, f.dir)
	must(t, reloaded.open(0))
	equal(t, "alarms", reloaded.alarms, alarms)
	equal(t, "keys of the lease", reloaded.lessor.Keys(5), []string{"k"})
	equal(t, "members", len(reloaded.cluster.Members), 3)
}

func TestStateMachineNeedsTheDatabaseOfItsSnapshot(t *testing.T) {
	f := newFixture(t, config.Config{})
	if err := f.state.open(7); err == nil || !strings.Contains(err.Error(), snap.DBName(7)) {
		t.Errorf("open(7) = %v, want an error that names the missing file", err)
	}
}
