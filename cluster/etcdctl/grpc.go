package etcdctl

import (
	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
)

// GRPCResponse returns the message that an external client receives for o. It extends Response to the requests whose
// response etcdctl does not print.
func GRPCResponse(o *api.Op) proto.Message {
	switch b := o.Body.(type) {
	case *api.Compact:
		return &pb.CompactionResponse{Header: Header(o)}
	case *api.Defrag:
		return &pb.DefragmentResponse{}
	case *api.MoveLeader:
		return &pb.MoveLeaderResponse{}
	case *api.EndpointHashKV:
		if b.Backend {
			return &pb.HashResponse{Header: Header(o), Hash: o.HashKV.Hash}
		}
	case *api.Auth:
		if b.Method == api.Authenticate {
			return &pb.AuthenticateResponse{Header: Header(o), Token: o.IssuedToken}
		}
	}
	return Response(o)
}

// allWatches is the watch ID of a response that applies to every watch on a stream.
const allWatches = -1

// WatchResponses returns the messages that an external client receives for the latest update of the watch o. Their
// watch ID is either 0, which the caller must replace, or -1 for the whole stream.
func WatchResponses(o *api.Op) (out []*pb.WatchResponse) {
	if len(o.LatestBatches) == 0 {
		last := &pb.WatchResponse{Header: Header(o), Created: o.Watch == 0, Canceled: o.Err != "", CancelReason: o.Err}
		return []*pb.WatchResponse{last}
	}
	for i := range o.LatestBatches {
		b := &o.LatestBatches[i]
		r := &pb.WatchResponse{
			Header: Header(o), Events: changes(b.Events), CompactRevision: b.CompactRevision, Canceled: b.CompactRevision != 0,
		}
		if r.Header.Revision = b.Revision; b.Watcher == 0 {
			r.WatchId = allWatches
		}
		if r.Canceled {
			r.Header.Revision = 0 // as in etcd
		}
		out = append(out, r)
	}
	return out
}
