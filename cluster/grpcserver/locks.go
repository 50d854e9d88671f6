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

// A lock and an election are both a queue of keys below a name: who made the oldest one has its turn. etcd's server
// keeps such a queue by asking itself, as a client would. So does the front, and all its requests are seen.

func (f *Server) registerLocks(server *grpc.Server) {
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "v3lockpb.Lock", Methods: []grpc.MethodDesc{
		unary("Lock", lockMessage("LockRequest"), secondHand(f.lock)),
		unary("Unlock", lockMessage("UnlockRequest"), secondHand(f.unlock)),
	}}, nil)
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "v3electionpb.Election", Methods: []grpc.MethodDesc{
		unary("Campaign", lockMessage("CampaignRequest"), secondHand(f.campaign)),
		unary("Proclaim", lockMessage("ProclaimRequest"), secondHand(f.proclaim)),
		unary("Leader", lockMessage("LeaderRequest"), secondHand(f.leader)),
		unary("Resign", lockMessage("ResignRequest"), secondHand(f.resign)),
	}, Streams: []grpc.StreamDesc{streaming("Observe", false, f.observe)}}, nil)
}

// place is a key in the queue of a name.
type place struct {
	name, key []byte
	lease     int64
	made      int64 // its create revision
}

// defaultTTL is that of the lease which etcd grants to who names none, in seconds.
const defaultTTL = 60

// queueUp takes a place, or finds the one that the lease has already, and waits for its turn.
func (f *Server) queueUp(ctx context.Context, r proto.Message, value []byte) (*place, *pb.ResponseHeader, error) {
	p := &place{name: field(r, "name").Bytes(), lease: field(r, "lease").Int()}
	if p.lease == 0 {
		granted, err := answer[*pb.LeaseGrantResponse](ctx, f, &pb.LeaseGrantRequest{TTL: defaultTTL})
		if err != nil {
			return nil, nil, err
		}
		p.lease = granted.ID
	}
	p.key = fmt.Appendf(nil, "%s/%x", p.name, p.lease)
	get := &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: p.key}}}
	done, err := answer[*pb.TxnResponse](ctx, f, p.ifThere(p.put(value), get))
	if err != nil {
		return nil, nil, err
	}
	if p.made = done.Header.Revision; !done.Succeeded {
		had := done.Responses[0].GetResponseRange().Kvs[0]
		if p.made = had.CreateRevision; value != nil && string(had.Value) != string(value) {
			_, err = f.ask(ctx, p.ifThere(p.put(value)))
		}
	}
	if err == nil {
		err = f.awaitTurn(ctx, p)
	}
	if err != nil {
		f.leave(ctx, p)
	}
	return p, done.Header, err
}

// ifThere is a transaction that does one thing while the key was made at p.made, and else the others. A key that is not
// there was made at revision 0.
func (p *place) ifThere(then *pb.RequestOp, otherwise ...*pb.RequestOp) *pb.TxnRequest {
	made := &pb.Compare{
		Key: p.key, Target: pb.Compare_CREATE, TargetUnion: &pb.Compare_CreateRevision{CreateRevision: p.made},
	}
	return &pb.TxnRequest{Compare: []*pb.Compare{made}, Success: []*pb.RequestOp{then}, Failure: otherwise}
}

func (p *place) put(value []byte) *pb.RequestOp {
	put := &pb.PutRequest{Key: p.key, Value: value, Lease: p.lease}
	return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
}

func (p *place) remove() *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: p.key}}}
}

// oneOf asks for the oldest or the newest key in the queue of a name.
func oneOf(name []byte, order pb.RangeRequest_SortOrder) *pb.RangeRequest {
	prefix := fmt.Appendf(nil, "%s/", name)
	return &pb.RangeRequest{
		Key: prefix, RangeEnd: api.PrefixEnd(prefix), Limit: 1, SortTarget: pb.RangeRequest_CREATE, SortOrder: order,
	}
}

// awaitTurn waits until all older keys are gone, each time for the one right before.
func (f *Server) awaitTurn(ctx context.Context, p *place) error {
	for {
		older := oneOf(p.name, pb.RangeRequest_DESCEND)
		older.MaxCreateRevision = p.made - 1
		found, err := answer[*pb.RangeResponse](ctx, f, older)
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

// leave gives up the place of a program that waits no more, also if its connection is gone.
func (f *Server) leave(ctx context.Context, p *place) {
	c, err := f.prepare(context.WithoutCancel(ctx), f.number(), p.ifThere(p.remove()))
	if err != nil {
		return // then the key goes with its lease
	}
	c.before, c.hear, c.due = connOf(ctx).lives, func(*api.Op) {}, time.Now()
	f.queue.put(c)
}

func (f *Server) lock(ctx context.Context, r proto.Message) (proto.Message, error) {
	p, _, err := f.queueUp(ctx, r, nil)
	if err != nil {
		return nil, err
	}
	own, err := answer[*pb.RangeResponse](ctx, f, &pb.RangeRequest{Key: p.key})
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
	done, err := answer[*pb.DeleteRangeResponse](ctx, f, &pb.DeleteRangeRequest{Key: field(r, "key").Bytes()})
	if err != nil {
		return nil, err
	}
	return newMessage("Done", done.Header), nil
}
