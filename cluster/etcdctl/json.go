package etcdctl

import (
	"encoding/json"

	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"etcdscope/cluster/api"
)

// json prints a response as one line of JSON, with the field names used by clientv3.
func (p *page) json(r proto.Message) { p.marshal(jsonValue(r)) }

func (p *page) marshal(v any) {
	text, err := json.Marshal(v)
	if err != nil {
		p.line(err) // as etcdctl does
		return
	}
	p.line(string(text))
}

// jsonValue converts r into the value that etcdctl marshals. clientv3 has its own types for lease and watch responses.
func jsonValue(r proto.Message) any {
	switch r := r.(type) {
	case *pb.TxnResponse:
		return newTxnJSON(r)
	case *pb.WatchResponse:
		return struct {
			Header          *pb.ResponseHeader
			Events          []*mvccpb.Event
			CompactRevision int64
			Canceled        bool
			Created         bool
			CancelReason    string
		}{
			Header: r.GetHeader(), Events: r.GetEvents(), CompactRevision: r.GetCompactRevision(), Canceled: r.GetCanceled(),
		}
	case *pb.LeaseGrantResponse:
		return struct {
			*pb.ResponseHeader
			ID, TTL int64
			Error   string
		}{r.GetHeader(), r.GetID(), r.GetTTL(), r.GetError()}
	case *pb.LeaseKeepAliveResponse:
		return struct {
			*pb.ResponseHeader
			ID, TTL int64
		}{r.GetHeader(), r.GetID(), r.GetTTL()}
	case *pb.LeaseTimeToLiveResponse:
		return struct {
			*pb.ResponseHeader
			ID         int64    `json:"id"`
			TTL        int64    `json:"ttl"`
			GrantedTTL int64    `json:"granted-ttl"`
			Keys       [][]byte `json:"keys"`
		}{r.GetHeader(), r.GetID(), r.GetTTL(), r.GetGrantedTTL(), r.GetKeys()}
	case *pb.LeaseLeasesResponse:
		return leasesJSON(r)
	}
	return r
}

func leasesJSON(r *pb.LeaseLeasesResponse) any {
	type status struct {
		ID int64 `json:"id"`
	}
	leases := make([]status, len(r.GetLeases()))
	for i, l := range r.GetLeases() {
		leases[i].ID = l.GetID()
	}
	return struct {
		*pb.ResponseHeader
		Leases []status `json:"leases"`
	}{r.GetHeader(), leases}
}

type (
	txnJSON struct {
		Header    *pb.ResponseHeader `json:"header,omitempty"`
		Succeeded bool               `json:"succeeded,omitempty"`
		Responses []opJSON           `json:"responses,omitempty"`
	}
	opJSON struct {
		Response struct {
			Range  *pb.RangeResponse       `json:"response_range,omitempty"`
			Put    *pb.PutResponse         `json:"response_put,omitempty"`
			Delete *pb.DeleteRangeResponse `json:"response_delete_range,omitempty"`
			Txn    *txnJSON                `json:"response_txn,omitempty"`
		}
	}
)

func newTxnJSON(r *pb.TxnResponse) *txnJSON {
	out := &txnJSON{Header: r.GetHeader(), Succeeded: r.GetSucceeded()}
	for _, one := range r.GetResponses() {
		var op opJSON
		switch a := opResponse(one).(type) {
		case *pb.RangeResponse:
			op.Response.Range = a
		case *pb.PutResponse:
			op.Response.Put = a
		case *pb.DeleteRangeResponse:
			op.Response.Delete = a
		case *pb.TxnResponse:
			op.Response.Txn = newTxnJSON(a)
		}
		out.Responses = append(out.Responses, op)
	}
	return out
}

// endpointsJSON pairs each member's response with its endpoint.
func endpointsJSON(ops []*api.Op) any {
	type answer struct {
		Endpoint string
		Status   *pb.StatusResponse `json:",omitempty"`
		HashKV   *pb.HashKVResponse `json:",omitempty"`
	}
	out := make([]answer, len(ops))
	for i, o := range ops {
		out[i].Endpoint = endpoint(o)
		switch r := Response(o).(type) {
		case *pb.StatusResponse:
			out[i].Status = r
		case *pb.HashKVResponse:
			out[i].HashKV = r
		}
	}
	return out
}
