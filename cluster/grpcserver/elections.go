package grpcserver

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
)

// An election is a lock whose keys have values; see locks.go.

func (f *Server) campaign(ctx context.Context, r proto.Message) (proto.Message, error) {
	p, header, err := f.acquire(ctx, r, append([]byte{}, field(r, "value").Bytes()...))
	if err != nil {
		return nil, err
	}
	return newMessage("CampaignResponse", header, newMessage("LeaderKey", p.name, p.key, p.createRev, p.lease)), nil
}

// asLeader executes an operation in a transaction that succeeds only if the election's leader key, named by r, still
// exists.
func (f *Server) asLeader(
	ctx context.Context, r proto.Message, do func(*lockKey) *pb.RequestOp,
) (*pb.TxnResponse, error) {
	named := field(r, "leader").Message()
	if !named.IsValid() {
		return nil, errNoLeaderKey
	}
	key := named.Interface()
	p := &lockKey{key: field(key, "key").Bytes(), createRev: field(key, "rev").Int(), lease: field(key, "lease").Int()}
	return invoke[*pb.TxnResponse](ctx, f, p.ifOwned(do(p)))
}

func (f *Server) proclaim(ctx context.Context, r proto.Message) (proto.Message, error) {
	done, err := f.asLeader(ctx, r, func(p *lockKey) *pb.RequestOp { return p.put(field(r, "value").Bytes()) })
	switch {
	case err != nil:
		return nil, err
	case !done.Succeeded:
		return nil, errNotLeader
	}
	return newMessage("Done", done.Header), nil
}

func (f *Server) resign(ctx context.Context, r proto.Message) (proto.Message, error) {
	done, err := f.asLeader(ctx, r, (*lockKey).remove)
	if err != nil {
		return nil, err
	}
	return newMessage("Done", done.Header), nil
}

func (f *Server) leader(ctx context.Context, r proto.Message) (proto.Message, error) {
	found, err := invoke[*pb.RangeResponse](ctx, f, endOfQueue(field(r, "name").Bytes(), pb.RangeRequest_ASCEND))
	switch {
	case err != nil:
		return nil, err
	case len(found.Kvs) == 0:
		return nil, errNoLeader
	}
	return newMessage("LeaderResponse", found.Header, found.Kvs[0]), nil
}

// observe implements Election.Observe: it streams every leader and every value that the leader proclaims.
func (f *Server) observe(s grpc.ServerStream) error {
	ctx, r := s.Context(), lockMessage("LeaderRequest").New().Interface()
	if err := s.RecvMsg(r); err != nil {
		return err
	}
	oldest := endOfQueue(field(r, "name").Bytes(), pb.RangeRequest_ASCEND)
	for {
		found, err := invoke[*pb.RangeResponse](ctx, f, oldest)
		if err == nil {
			err = f.observeOne(s, oldest, found)
		}
		if err != nil {
			return err
		}
	}
}

// observeOne streams the values that one election leader proclaims, until that leader's key is deleted. The leader is
// the key in the range response found or, if the response is empty, the next key to be created.
func (f *Server) observeOne(s grpc.ServerStream, queue *pb.RangeRequest, found *pb.RangeResponse) (failed error) {
	var leader []byte
	send := func(h *pb.ResponseHeader, kv *mvccpb.KeyValue) {
		leader, failed = kv.Key, s.SendMsg(newMessage("LeaderResponse", h, kv))
	}
	if len(found.Kvs) > 0 {
		send(found.Header, found.Kvs[0])
	}
	changes := &pb.WatchCreateRequest{Key: queue.Key, RangeEnd: queue.RangeEnd, StartRevision: found.Header.Revision + 1}
	err := f.watchFor(s.Context(), changes, func(r *pb.WatchResponse) bool {
		for _, e := range r.Events {
			switch {
			case leader != nil && string(e.Kv.Key) != string(leader):
			case e.Type == mvccpb.Event_DELETE:
				return true
			default:
				h := proto.CloneOf(r.Header)
				h.Revision = e.Kv.ModRevision
				send(h, e.Kv)
			}
		}
		return failed != nil
	})
	if failed != nil {
		return failed
	}
	return err
}
