package server

import (
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/server/wire"
)

func newApplier(f *fixture) func(*pb.InternalRaftRequest) *api.Response {
	a := &applierV3{}
	a.inject(f.env, f.state, f.proposer, nil, nil, nil)
	return func(r *pb.InternalRaftRequest) *api.Response { return a.apply(r, 1, newEvent()) }
}

func putRequest(key, value string) *pb.InternalRaftRequest {
	return &pb.InternalRaftRequest{Put: &pb.PutRequest{Key: []byte(key), Value: []byte(value), PrevKv: true}}
}

func deleteRequest(key string) *pb.InternalRaftRequest {
	return &pb.InternalRaftRequest{DeleteRange: &pb.DeleteRangeRequest{Key: []byte(key)}}
}

func TestApplierPutAndDelete(t *testing.T) {
	f := newFixture(t, config.Config{})
	apply := newApplier(f)
	equal(t, "revision", apply(putRequest("k", "old")).Rev, 2)
	equal(t, "previous value", string(apply(putRequest("k", "new")).Prev[0].Value), "old")
	equal(t, "deleted keys", apply(deleteRequest("k")).Count, 1)

	withLease := putRequest("k", "v")
	withLease.Put.Lease = 5
	resp := apply(withLease)
	if resp.Err == "" || resp.Rev != 4 {
		t.Errorf("put with an unknown lease: error %q at revision %d, want an error at revision 4", resp.Err, resp.Rev)
	}
}

func TestApplierAlarms(t *testing.T) {
	for _, tt := range []struct {
		kind              api.AlarmKind
		putErr, deleteErr string
	}{
		{api.AlarmNoSpace, apierr.Message(apierr.ErrNoSpace), ""},
		{api.AlarmCorrupt, errCorrupt.Error(), errCorrupt.Error()},
	} {
		f := newFixture(t, config.Config{})
		apply := newApplier(f)
		alarm := wire.ActivateAlarmRequest(api.Alarm{Member: 2, Kind: tt.kind})
		apply(alarm)
		equal(t, "error of a put", apply(putRequest("k", "v")).Err, tt.putErr)
		equal(t, "error of a delete", apply(deleteRequest("k")).Err, tt.deleteErr)
		alarm.Alarm.Action = pb.AlarmRequest_DEACTIVATE
		apply(alarm)
		equal(t, "error of a put after disarming", apply(putRequest("k", "v")).Err, "")
	}
}

func TestApplierExecutesARequestThatExceedsTheQuota(t *testing.T) {
	f := newFixture(t, config.Config{Flags: config.Flags{QuotaBackendBytes: 100_000}})
	resp := newApplier(f)(putRequest("k", strings.Repeat("v", 100_000)))
	equal(t, "error", resp.Err, apierr.ErrNoSpace.Error())
	equal(t, "revision", f.state.kv.Revision(), 2)
	equal(t, "proposed alarm", f.proposed().Alarm.Alarm, pb.AlarmType_NOSPACE)
}
