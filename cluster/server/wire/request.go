// Package wire writes clients' requests in etcd's protocol, and reads transactions from it. Entries of the log hold
// these messages, so real etcd reads them. It decides nothing and knows no server.
//
// Start reading at Request.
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

// InternalRequest is a request about the store as etcd's protocol has it. newest is the revision of the member.
func InternalRequest(o *api.Request, id uint64, currentRev int64) *pb.InternalRaftRequest {
	op := o.KVOp()
	switch b := o.Body.(type) {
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
		leaseID := cmp.Or(int64(b.ID), int64((id^o.Caller.Salt())&math.MaxInt64))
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

// disarmRequest takes back the next one of the alarms that a client was told of. Before that it asks for all.
func disarmRequest(active []api.Alarm) *pb.AlarmRequest {
	if len(active) == 0 {
		return &pb.AlarmRequest{Action: pb.AlarmRequest_GET}
	}
	a := active[0]
	return &pb.AlarmRequest{
		Action: pb.AlarmRequest_DEACTIVATE, MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind),
	}
}

// Marshal makes entry data of a request, with its ID and its user in the header.
func Marshal(req *pb.InternalRaftRequest, id uint64, user auth.Info) ([]byte, error) {
	req.Header = &pb.RequestHeader{ID: id, Username: user.User, AuthRevision: user.Revision}
	return proto.MarshalOptions{Deterministic: true}.Marshal(req)
}

// ModifiesStore says whether a request is one that a corrupt cluster refuses.
func ModifiesStore(req *pb.InternalRaftRequest) bool {
	return req.Alarm == nil && req.LeaseCheckpoint == nil && req.ClusterMemberAttrSet == nil &&
		req.Authenticate == nil && !IsAuthRequest(req)
}

// Cost is what the quota counts for a request; 0 for one that does not let the store grow.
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

// RequestCost is Cost for a request that is not encoded yet.
func RequestCost(o *api.Request) int64 {
	if _, ok := o.Body.(*api.LeaseGrant); ok {
		return mvcc.LeaseCost()
	}
	return o.KVOp().Cost()
}

// ActivateAlarmRequest is the request that raises an alarm.
func ActivateAlarmRequest(a api.Alarm) *pb.InternalRaftRequest {
	return &pb.InternalRaftRequest{Alarm: &pb.AlarmRequest{
		Action: pb.AlarmRequest_ACTIVATE, MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind),
	}}
}

// LeaseCheckpointRequest is the request that tells all members how long leases have left.
func LeaseCheckpointRequest(due []lease.Checkpoint) *pb.InternalRaftRequest {
	req := &pb.LeaseCheckpointRequest{}
	for _, cp := range due {
		req.Checkpoints = append(req.Checkpoints, &pb.LeaseCheckpoint{ID: int64(cp.ID), Remaining_TTL: cp.Remaining})
	}
	return &pb.InternalRaftRequest{LeaseCheckpoint: req}
}
