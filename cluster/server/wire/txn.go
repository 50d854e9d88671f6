package wire

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// TxnRequest converts a transaction to its protobuf form.
func TxnRequest(r *mvcc.TxnRequest) *pb.TxnRequest {
	out := &pb.TxnRequest{Success: toOps(r.Success), Failure: toOps(r.Failure)}
	for i := range r.Compare {
		out.Compare = append(out.Compare, toCompare(&r.Compare[i]))
	}
	return out
}

func toCompare(c *mvcc.Compare) *pb.Compare {
	out := &pb.Compare{
		Key: c.Key, RangeEnd: api.EncodeRangeEnd(c.End),
		Target: pb.Compare_CompareTarget(c.Target), Result: pb.Compare_CompareResult(c.Result),
	}
	switch c.Target {
	case mvcc.CompareVersion:
		out.TargetUnion = &pb.Compare_Version{Version: c.Number}
	case mvcc.CompareCreate:
		out.TargetUnion = &pb.Compare_CreateRevision{CreateRevision: c.Number}
	case mvcc.CompareMod:
		out.TargetUnion = &pb.Compare_ModRevision{ModRevision: c.Number}
	case mvcc.CompareValue:
		out.TargetUnion = &pb.Compare_Value{Value: c.Value}
	case mvcc.CompareLease:
		out.TargetUnion = &pb.Compare_Lease{Lease: c.Number}
	}
	return out
}

func toOps(ops []mvcc.Op) []*pb.RequestOp {
	out := make([]*pb.RequestOp, 0, len(ops))
	for i := range ops {
		out = append(out, toOp(&ops[i]))
	}
	return out
}

func toOp(op *mvcc.Op) *pb.RequestOp {
	switch {
	case op.Range != nil:
		opts := &op.Range.Options
		return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{
			Key: op.Range.Key, RangeEnd: api.EncodeRangeEnd(op.Range.End), Revision: opts.Rev, Limit: opts.Limit,
			SortOrder: pb.RangeRequest_SortOrder(opts.Order), SortTarget: pb.RangeRequest_SortTarget(opts.Target),
			KeysOnly: opts.KeysOnly, CountOnly: opts.CountOnly, MinModRevision: opts.MinMod, MaxModRevision: opts.MaxMod,
			MinCreateRevision: opts.MinCreate, MaxCreateRevision: opts.MaxCreate,
		}}}
	case op.Put != nil:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: toPut(op.Put)}}
	case op.Delete != nil:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: toDelete(op.Delete)}}
	}
	return &pb.RequestOp{Request: &pb.RequestOp_RequestTxn{RequestTxn: TxnRequest(op.Txn)}}
}

func toPut(p *mvcc.PutOp) *pb.PutRequest {
	return &pb.PutRequest{
		Key: p.Key, Value: p.Value, Lease: p.Lease, PrevKv: p.PrevKV,
		IgnoreValue: p.IgnoreValue, IgnoreLease: p.IgnoreLease,
	}
}

func toDelete(d *mvcc.DeleteOp) *pb.DeleteRangeRequest {
	return &pb.DeleteRangeRequest{Key: d.Key, RangeEnd: api.EncodeRangeEnd(d.End), PrevKv: d.PrevKV}
}

// ParseTxn is the inverse of TxnRequest.
func ParseTxn(r *pb.TxnRequest) *mvcc.TxnRequest {
	out := &mvcc.TxnRequest{Success: fromOps(r.Success), Failure: fromOps(r.Failure)}
	for _, c := range r.Compare {
		out.Compare = append(out.Compare, fromCompare(c))
	}
	return out
}

func fromCompare(c *pb.Compare) mvcc.Compare {
	out := mvcc.Compare{
		Key: c.Key, End: api.DecodeRangeEnd(c.RangeEnd),
		Target: mvcc.CompareTarget(c.Target), Result: mvcc.CompareResult(c.Result), Value: c.GetValue(),
	}
	switch out.Target {
	case mvcc.CompareVersion:
		out.Number = c.GetVersion()
	case mvcc.CompareCreate:
		out.Number = c.GetCreateRevision()
	case mvcc.CompareMod:
		out.Number = c.GetModRevision()
	case mvcc.CompareLease:
		out.Number = c.GetLease()
	}
	return out
}

func fromOps(ops []*pb.RequestOp) []mvcc.Op {
	out := make([]mvcc.Op, 0, len(ops))
	for _, op := range ops {
		switch r := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			out = append(out, mvcc.Op{Range: fromRange(r.RequestRange)})
		case *pb.RequestOp_RequestPut:
			out = append(out, mvcc.Op{Put: ParsePut(r.RequestPut)})
		case *pb.RequestOp_RequestDeleteRange:
			out = append(out, mvcc.Op{Delete: fromDelete(r.RequestDeleteRange)})
		case *pb.RequestOp_RequestTxn:
			out = append(out, mvcc.Op{Txn: ParseTxn(r.RequestTxn)})
		}
	}
	return out
}

func fromRange(r *pb.RangeRequest) *mvcc.RangeOp {
	return &mvcc.RangeOp{Key: r.Key, End: api.DecodeRangeEnd(r.RangeEnd), Options: mvcc.RangeOptions{
		Rev: r.Revision, Limit: r.Limit, CountOnly: r.CountOnly, KeysOnly: r.KeysOnly,
		Target: mvcc.SortTarget(r.SortTarget), Order: mvcc.SortOrder(r.SortOrder),
		MinMod: r.MinModRevision, MaxMod: r.MaxModRevision,
		MinCreate: r.MinCreateRevision, MaxCreate: r.MaxCreateRevision,
	}}
}

func fromDelete(r *pb.DeleteRangeRequest) *mvcc.DeleteOp {
	return &mvcc.DeleteOp{Key: r.Key, End: api.DecodeRangeEnd(r.RangeEnd), PrevKV: r.PrevKv}
}

// ParsePut converts a protobuf put request.
func ParsePut(r *pb.PutRequest) *mvcc.PutOp {
	return &mvcc.PutOp{
		Key: r.Key, Value: r.Value, Lease: r.Lease, PrevKV: r.PrevKv,
		IgnoreValue: r.IgnoreValue, IgnoreLease: r.IgnoreLease,
	}
}
