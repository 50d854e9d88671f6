package grpcserver

import (
	"context"
	"fmt"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
)

// registerLocks registers the Lock and Election services. Both maintain a queue of keys under a prefix, in which the
// oldest key wins. Like etcd's server, this package implements them with ordinary KV requests, so each step is visible.

func (f *Server) registerLocks(server grpc.ServiceRegistrar) {
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "v3lockpb.Lock", Methods: []grpc.MethodDesc{
		unary("Lock", lockMessage("LockRequest"), withUnknownCode(f.lock)),
		unary("Unlock", lockMessage("UnlockRequest"), withUnknownCode(f.unlock)),
	}}, nil)
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "v3electionpb.Election", Methods: []grpc.MethodDesc{
		unary("Campaign", lockMessage("CampaignRequest"), withUnknownCode(f.campaign)),
		unary("Proclaim", lockMessage("ProclaimRequest"), withUnknownCode(f.proclaim)),
		unary("Leader", lockMessage("LeaderRequest"), withUnknownCode(f.leader)),
		unary("Resign", lockMessage("ResignRequest"), withUnknownCode(f.resign)),
	}, Streams: []grpc.StreamDesc{streaming("Observe", false, f.observe)}}, nil)
}

// lockKey is a contender's key in the queue of a lock or election.
type lockKey struct {
	name, key []byte
	lease     int64
	createRev int64 // create revision
}

// defaultTTL is the TTL in seconds of the lease that etcd grants if the request has none.
const defaultTTL = 60

// acquire creates the contender's key, unless one already exists for its lease, and waits until that key is the oldest
// in the queue.
func (f *Server) acquire(ctx context.Context, r proto.Message, value []byte) (*lockKey, *pb.ResponseHeader, error) {
	p := &lockKey{name: field(r, "name").Bytes(), lease: field(r, "lease").Int()}
	if p.lease == 0 {
		granted, err := invoke[*pb.LeaseGrantResponse](ctx, f, &pb.LeaseGrantRequest{TTL: defaultTTL})
		if err != nil {
			return nil, nil, err
		}
		p.lease = granted.ID
	}
	p.key = fmt.Appendf(nil, "%s/%x", p.name, p.lease)
	get := &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: p.key}}}
	done, err := invoke[*pb.TxnResponse](ctx, f, p.ifOwned(p.put(value), get))
	if err != nil {
		return nil, nil, err
	}
	if p.createRev = done.Header.Revision; !done.Succeeded {
		had := done.Responses[0].GetResponseRange().Kvs[0]
		if p.createRev = had.CreateRevision; value != nil && string(had.Value) != string(value) {
			_, err = f.roundTrip(ctx, p.ifOwned(p.put(value)))
		}
	}
	if err == nil {
		err = f.waitDeletes(ctx, p)
	}
	if err != nil {
		f.leave(ctx, p)
	}
	return p, done.Header, err
}

// ifOwned returns a transaction that compares the key's create revision with p.createRev. The parameter then is its
// success branch, and otherwise is its failure branch. A missing key has create revision 0.
func (p *lockKey) ifOwned(then *pb.RequestOp, otherwise ...*pb.RequestOp) *pb.TxnRequest {
	made := &pb.Compare{
		Key: p.key, Target: pb.Compare_CREATE, TargetUnion: &pb.Compare_CreateRevision{CreateRevision: p.createRev},
	}
	return &pb.TxnRequest{Compare: []*pb.Compare{made}, Success: []*pb.RequestOp{then}, Failure: otherwise}
}

func (p *lockKey) put(value []byte) *pb.RequestOp {
	put := &pb.PutRequest{Key: p.key, Value: value, Lease: p.lease}
	return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
}

func (p *lockKey) remove() *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: p.key}}}
}

// endOfQueue returns a request for the oldest or newest key in the queue of name.
func endOfQueue(name []byte, order pb.RangeRequest_SortOrder) *pb.RangeRequest {
	prefix := fmt.Appendf(nil, "%s/", name)
	return &pb.RangeRequest{
		Key: prefix, RangeEnd: api.PrefixEnd(prefix), Limit: 1, SortTarget: pb.RangeRequest_CREATE, SortOrder: order,
	}
}

// waitDeletes waits until all older keys are deleted, watching only the immediate predecessor at a time.
func (f *Server) waitDeletes(ctx context.Context, p *lockKey) error {
	for {
		older := endOfQueue(p.name, pb.RangeRequest_DESCEND)
		older.MaxCreateRevision = p.createRev - 1
		found, err := invoke[*pb.RangeResponse](ctx, f, older)
		if err != nil || len(found.Kvs) == 0 {
			return err
		}
		deleted := &pb.WatchCreateRequest{
			Key: found.Kvs[0].Key, StartRevision: found.Header.Revision,
			Filters: []pb.WatchCreateRequest_FilterType{pb.WatchCreateRequest_NOPUT},
		}
		if err := f.watchFor(ctx, deleted, func(r *pb.WatchResponse) bool { return len(r.Events) > 0 }); err != nil {
			return err
		}
	}
}

// leave deletes the key of a client that has stopped waiting, even if its connection is closed.
func (f *Server) leave(ctx context.Context, p *lockKey) {
	c, err := f.prepare(context.WithoutCancel(ctx), f.nextRPC(), p.ifOwned(p.remove()))
	if err != nil {
		return // the key will expire with its lease
	}
	c.before, c.onResponse, c.deadline = connOf(ctx).alive, func(*api.Op) {}, time.Now()
	f.queue.put(c)
}

func (f *Server) lock(ctx context.Context, r proto.Message) (proto.Message, error) {
	p, _, err := f.acquire(ctx, r, nil)
	if err != nil {
		return nil, err
	}
	own, err := invoke[*pb.RangeResponse](ctx, f, &pb.RangeRequest{Key: p.key})
	switch {
	case err != nil:
		f.leave(ctx, p)
		return nil, err
	case len(own.Kvs) == 0:
		return nil, errSessionExpired
	}
	return newMessage("LockResponse", own.Header, p.key), nil
}

func (f *Server) unlock(ctx context.Context, r proto.Message) (proto.Message, error) {
	done, err := invoke[*pb.DeleteRangeResponse](ctx, f, &pb.DeleteRangeRequest{Key: field(r, "key").Bytes()})
	if err != nil {
		return nil, err
	}
	return newMessage("Done", done.Header), nil
}
