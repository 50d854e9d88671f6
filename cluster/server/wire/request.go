// Package wire converts between the simulator's requests and etcd's protobuf messages. Log entries contain these
// messages, so a real etcd can read them. The package has no state.
//
// InternalRequest and Marshal produce log entries, and ParseRequest accepts calls from external clients.
package wire

import (
	"cmp"
	"math"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// InternalRequest converts a key-value, compaction, lease or alarm request for the log. id is the request ID, from
// which a lease ID is derived if the client chose none. currentRev is the member's current revision.
func InternalRequest(r *api.Request, id uint64, currentRev int64) *pb.InternalRaftRequest {
	op := r.KVOp()
	switch b := r.Body.(type) {
	case *api.Put:
		if b.Fenced {
			op = mvcc.Op{Txn: api.TxnIfOwner(b.Holder, op)}
		}
	case *api.Compact:
		req := &pb.CompactionRequest{Revision: b.Rev, Physical: b.Physical}
		if b.AtCurrent {
			req.Revision = currentRev
		}
		return &pb.InternalRaftRequest{Compaction: req}
	case *api.LeaseGrant:
		leaseID := cmp.Or(int64(b.ID), int64((id^r.Caller.Salt())&math.MaxInt64))
		return &pb.InternalRaftRequest{LeaseGrant: &pb.LeaseGrantRequest{ID: leaseID, TTL: b.TTL}}
	case *api.LeaseRevoke:
		return &pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: int64(b.ID)}}
	case *api.AlarmList:
		return &pb.InternalRaftRequest{Alarm: &pb.AlarmRequest{Action: pb.AlarmRequest_GET}}
	case *api.AlarmDisarm:
		if b.Activate {
			return ActivateAlarmRequest(b.Remaining[0])
		}
		return &pb.InternalRaftRequest{Alarm: disarmRequest(b.Remaining)}
	}
	switch {
	case op.Put != nil:
		return &pb.InternalRaftRequest{Put: toPut(op.Put)}
	case op.Delete != nil:
		return &pb.InternalRaftRequest{DeleteRange: toDelete(op.Delete)}
	case op.Txn != nil:
		return &pb.InternalRaftRequest{Txn: TxnRequest(op.Txn)}
	}
	return &pb.InternalRaftRequest{}
}

// disarmRequest returns the next request of "alarm disarm", which deactivates the first active alarm. If the client has
// not listed the alarms yet, the result is the request that lists them.
func disarmRequest(active []api.Alarm) *pb.AlarmRequest {
	if len(active) == 0 {
		return &pb.AlarmRequest{Action: pb.AlarmRequest_GET}
	}
	a := active[0]
	return &pb.AlarmRequest{
		Action: pb.AlarmRequest_DEACTIVATE, MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind),
	}
}

// Marshal sets the header of req to the request ID and the user, and encodes req as entry data.
func Marshal(req *pb.InternalRaftRequest, id uint64, user auth.Info) ([]byte, error) {
	req.Header = &pb.RequestHeader{ID: id, Username: user.User, AuthRevision: user.Revision}
	return proto.MarshalOptions{Deterministic: true}.Marshal(req)
}

// ModifiesStore reports whether req can change keys or leases. Such requests are rejected while the CORRUPT alarm is
// active.
func ModifiesStore(req *pb.InternalRaftRequest) bool {
	return req.Alarm == nil && req.LeaseCheckpoint == nil && req.ClusterMemberAttrSet == nil &&
		req.Authenticate == nil && !IsAuthRequest(req)
}

// Cost returns the number of bytes that req counts against the quota, or 0 if it cannot grow the backend. txn is the
// parsed form of req.Txn.
func Cost(req *pb.InternalRaftRequest, txn *mvcc.TxnRequest) int64 {
	switch {
	case req.Put != nil:
		return mvcc.PutCost(req.Put.Key, req.Put.Value)
	case txn != nil:
		return txn.Cost()
	case req.LeaseGrant != nil:
		return mvcc.LeaseCost()
	}
	return 0
}

// RequestCost is like Cost for a request that has not been converted yet.
func RequestCost(r *api.Request) int64 {
	if _, ok := r.Body.(*api.LeaseGrant); ok {
		return mvcc.LeaseCost()
	}
	return r.KVOp().Cost()
}

// ActivateAlarmRequest returns the request that activates an alarm.
func ActivateAlarmRequest(a api.Alarm) *pb.InternalRaftRequest {
	return &pb.InternalRaftRequest{Alarm: &pb.AlarmRequest{
		Action: pb.AlarmRequest_ACTIVATE, MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind),
	}}
}

// LeaseCheckpointRequest returns the request that replicates the remaining TTLs of leases.
func LeaseCheckpointRequest(due []lease.Checkpoint) *pb.InternalRaftRequest {
	req := &pb.LeaseCheckpointRequest{}
	for _, cp := range due {
		req.Checkpoints = append(req.Checkpoints, &pb.LeaseCheckpoint{ID: int64(cp.ID), Remaining_TTL: cp.Remaining})
	}
	return &pb.InternalRaftRequest{LeaseCheckpoint: req}
}
