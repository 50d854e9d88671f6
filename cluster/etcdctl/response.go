package etcdctl

import (
	"google.golang.org/protobuf/proto"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
)

// ServerVersion is the etcd version that members report.
const ServerVersion = "3.7.3"

// Response returns the etcd API response to a completed operation, or nil if etcdctl prints none for it.
func Response(o *api.Op) proto.Message {
	h := Header(o)
	if o.Txn != nil {
		r := txnResponse(o.Txn)
		r.Header = h
		return r
	}
	switch b := o.Body.(type) {
	case *api.Put:
		return &pb.PutResponse{Header: h, PrevKv: first(o.Prev)}
	case *api.Get:
		return &pb.RangeResponse{Header: h, Kvs: keyValues(o.KVs), More: o.More, Count: o.Count}
	case *api.Delete:
		return &pb.DeleteRangeResponse{Header: h, Deleted: o.Count, PrevKvs: keyValues(o.Prev)}
	case *api.Watch:
		if o.State == api.OpFailed {
			return lastOfWatch(o, h)
		}
		return &pb.WatchResponse{Header: h, Events: changes(o.Received)}
	case *api.AlarmList, *api.AlarmDisarm:
		r := &pb.AlarmResponse{Header: h}
		for _, a := range o.Alarms {
			r.Alarms = append(r.Alarms, &pb.AlarmMember{MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind)})
		}
		return r
	case *api.EndpointStatus:
		return status(h, o.Status)
	case *api.EndpointHashKV:
		x := o.HashKV
		return &pb.HashKVResponse{Header: h, Hash: x.Hash, CompactRevision: x.CompactRevision, HashRevision: x.Revision}
	case *api.Auth:
		return authResponse(b.Method, o.Auth, h)
	case *api.LeaseGrant, *api.LeaseRevoke, *api.LeaseKeepAlive, *api.LeaseTimeToLive, *api.LeaseList:
		return leaseResponse(o, h)
	}
	h.Revision = 0 // etcd sets no revision in membership responses
	return memberResponse(o, h)
}

// lastOfWatch returns the final response of a canceled watch. After a compaction it carries the compact revision.
// Otherwise clientv3 synthesizes it with an empty header.
func lastOfWatch(o *api.Op, h *pb.ResponseHeader) proto.Message {
	if h.Revision = 0; o.Compacted == 0 {
		h = &pb.ResponseHeader{}
	}
	return &pb.WatchResponse{Header: h, CompactRevision: o.Compacted, Canceled: true}
}

// Header returns the ResponseHeader of the response to o.
func Header(o *api.Op) *pb.ResponseHeader {
	return &pb.ResponseHeader{
		ClusterId: o.Header.ClusterID, MemberId: uint64(o.Via), Revision: o.Rev, RaftTerm: uint64(o.Header.Term),
	}
}

func status(h *pb.ResponseHeader, s *api.Status) *pb.StatusResponse {
	return &pb.StatusResponse{
		Header: h, Version: ServerVersion, StorageVersion: mvcc.StorageVersion, DowngradeInfo: &pb.DowngradeInfo{},
		DbSize: s.Size, DbSizeInUse: s.SizeInUse, DbSizeQuota: s.Quota, Leader: uint64(s.Leader), IsLearner: s.Learner,
		RaftTerm: uint64(s.Term), RaftIndex: uint64(s.Commit), RaftAppliedIndex: uint64(s.Applied), Errors: s.Errors,
	}
}

func leaseResponse(o *api.Op, h *pb.ResponseHeader) proto.Message {
	l := o.Lease
	switch o.Body.(type) {
	case *api.LeaseGrant:
		return &pb.LeaseGrantResponse{Header: h, ID: int64(l.ID), TTL: l.TTL}
	case *api.LeaseRevoke:
		return &pb.LeaseRevokeResponse{Header: h}
	case *api.LeaseKeepAlive:
		return &pb.LeaseKeepAliveResponse{Header: h, ID: int64(l.ID), TTL: l.TTL}
	case *api.LeaseTimeToLive:
		r := &pb.LeaseTimeToLiveResponse{Header: h, ID: int64(l.ID), TTL: l.TTL, GrantedTTL: l.GrantedTTL}
		for _, key := range l.Keys {
			r.Keys = append(r.Keys, []byte(key))
		}
		return r
	case *api.LeaseList:
		r := &pb.LeaseLeasesResponse{Header: h}
		for _, id := range o.Leases {
			r.Leases = append(r.Leases, &pb.LeaseStatus{ID: int64(id)})
		}
		return r
	}
	return nil
}

func memberResponse(o *api.Op, h *pb.ResponseHeader) proto.Message {
	var all []*pb.Member
	for i := range o.Members {
		m := &o.Members[i]
		all = append(all, &pb.Member{
			ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, IsLearner: m.IsLearner,
		})
	}
	switch b := o.Body.(type) {
	case *api.MemberAdd:
		r := &pb.MemberAddResponse{Header: h, Members: all}
		for _, m := range all {
			if m.ID == uint64(b.ID) {
				r.Member = m
			}
		}
		return r
	case *api.MemberRemove:
		return &pb.MemberRemoveResponse{Header: h, Members: all}
	case *api.MemberUpdate:
		return &pb.MemberUpdateResponse{Header: h, Members: all}
	case *api.MemberPromote:
		return &pb.MemberPromoteResponse{Header: h, Members: all}
	case *api.MemberList:
		return &pb.MemberListResponse{Header: h, Members: all}
	}
	return nil
}

func txnResponse(t *mvcc.TxnResult) *pb.TxnResponse {
	out := &pb.TxnResponse{Header: &pb.ResponseHeader{}, Succeeded: t.Succeeded}
	for i := range t.Results {
		one, r := &t.Results[i], &pb.ResponseOp{}
		h := &pb.ResponseHeader{Revision: one.Rev}
		switch {
		case one.Range != nil:
			r.Response = &pb.ResponseOp_ResponseRange{ResponseRange: &pb.RangeResponse{
				Header: h, Kvs: keyValues(one.Range.KVs), More: one.Range.More, Count: one.Range.Count,
			}}
		case one.Put != nil:
			put := &pb.PutResponse{Header: h}
			if one.Put.Prev != nil {
				put.PrevKv = keyValue(one.Put.Prev)
			}
			r.Response = &pb.ResponseOp_ResponsePut{ResponsePut: put}
		case one.Delete != nil:
			r.Response = &pb.ResponseOp_ResponseDeleteRange{ResponseDeleteRange: &pb.DeleteRangeResponse{
				Header: h, Deleted: one.Delete.Deleted, PrevKvs: keyValues(one.Delete.Prev),
			}}
		case one.Txn != nil:
			r.Response = &pb.ResponseOp_ResponseTxn{ResponseTxn: txnResponse(one.Txn)}
		}
		out.Responses = append(out.Responses, r)
	}
	return out
}

func keyValue(kv *mvcc.KeyValue) *mvccpb.KeyValue {
	return &mvccpb.KeyValue{
		Key: kv.Key, Value: kv.Value, CreateRevision: kv.CreateRevision, ModRevision: kv.ModRevision, Version: kv.Version,
		Lease: kv.Lease,
	}
}

func keyValues(kvs []mvcc.KeyValue) (out []*mvccpb.KeyValue) {
	for i := range kvs {
		out = append(out, keyValue(&kvs[i]))
	}
	return out
}

func first(kvs []mvcc.KeyValue) *mvccpb.KeyValue {
	if len(kvs) == 0 {
		return nil
	}
	return keyValue(&kvs[0])
}

func changes(events []mvcc.Event) (out []*mvccpb.Event) {
	for i := range events {
		e := &mvccpb.Event{Kv: keyValue(&events[i].KV)}
		if events[i].Delete {
			e.Type = mvccpb.Event_DELETE
		}
		if events[i].Prev != nil {
			e.PrevKv = keyValue(events[i].Prev)
		}
		out = append(out, e)
	}
	return out
}

func permissions(list []auth.Permission) (out []*authpb.Permission) {
	for _, p := range list {
		out = append(out, &authpb.Permission{
			PermType: authpb.Permission_Type(p.Access), Key: p.Key, RangeEnd: api.EncodeRangeEnd(p.End),
		})
	}
	return out
}
