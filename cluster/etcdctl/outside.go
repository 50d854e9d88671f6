package etcdctl

import (
	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
)

// Answer is the message that a real program gets for a request. It is Response, and where etcdctl prints no message,
// what it reads.
func Answer(o *api.Op) proto.Message {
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
		if b.Verb == api.Authenticate {
			return &pb.AuthenticateResponse{Header: Header(o), Token: o.IssuedToken}
		}
	}
	return Response(o)
}

// wholeStream is the watch ID of an answer that is about all watches of a stream.
const wholeStream = -1

// WatchAnswers are the messages that a real program gets in the event after which o is its watch. Their watch ID is 0,
// which is the caller's to set, or -1.
func WatchAnswers(o *api.Op) (out []*pb.WatchResponse) {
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
			r.WatchId = wholeStream
		}
		if r.Canceled {
			r.Header.Revision = 0 // as etcd's
		}
		out = append(out, r)
	}
	return out
}
