package grpcserver

import (
	"context"
	"regexp"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/pkg/v3/types"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/etcdctl"
	"etcdscope/raft"
)

// This file has every answer that does not come from a member, each with its reason. Besides, gRPC itself answers
// messages that are too large or cannot be read, and its health service, which in etcd, too, says "serving" as long as
// the process runs.

// errNoRoom refuses a tenth member: the simulation has nine machines.
const errNoRoom = "etcdscope: a cluster has at most 9 members here"

// wellAddressed refuses a new member without URLs. A member takes any text: to it an address is only a name.
func wellAddressed(request proto.Message) error {
	if r, ok := request.(*pb.MemberAddRequest); ok {
		if _, err := types.NewURLs(r.GetPeerURLs()); err != nil {
			return rpctypes.ErrGRPCMemberBadURLs
		}
	}
	return nil
}

// locate tells a program where it finds the members. Inside the simulation they have addresses that nobody can reach.
// A member that has never started has none, as in etcd.
func (f *Server) locate(from *conn, members []*pb.Member) {
	ports := *f.ports.Load()
	for _, m := range members {
		if len(m.ClientURLs) > 0 && m.ID-1 < uint64(len(ports)) {
			if url := ports[m.ID-1].url(from.LocalAddr()); url != "" {
				m.ClientURLs = []string{url}
			}
		}
		if f.options.Member != nil {
			f.options.Member(m)
		}
	}
}

// The members are of one version and know no other, so there is nothing in them that a downgrade could change.
const (
	clusterVersion = "3.7"
	olderVersion   = "3.6"
)

var versionForm = regexp.MustCompile(`^(\d+\.\d+)(\.\d+([-+].*)?)?$`)

// downgrade says whether etcd would begin one. Like etcd, it needs an administrator and a member that reaches a
// majority for that: so it asks for two things that need the same.
func (f *Server) downgrade(ctx context.Context, r *pb.DowngradeRequest) (proto.Message, error) {
	if _, err := f.ask(ctx, &pb.HashKVRequest{}); err != nil {
		return nil, err
	}
	read, err := f.ask(ctx, &pb.MemberListRequest{Linearizable: true})
	version := versionForm.FindStringSubmatch(r.Version)
	switch {
	case err != nil:
		return nil, err
	case r.Action != pb.DowngradeRequest_VALIDATE:
		return nil, status.Error(codes.Unimplemented, "etcdscope: members cannot be downgraded; only validate works")
	case version == nil:
		return nil, rpctypes.ErrGRPCWrongDowngradeVersionFormat
	case version[1] != olderVersion:
		return nil, rpctypes.ErrGRPCInvalidDowngradeTargetVersion
	}
	return &pb.DowngradeResponse{Header: etcdctl.Header(read), Version: clusterVersion}, nil
}

// streamable refuses what etcd cannot send in pieces. A member hears of a range, and not how it is going to be sent.
func streamable(r *pb.RangeRequest) error {
	byKey := r.SortOrder == pb.RangeRequest_NONE ||
		r.SortTarget == pb.RangeRequest_KEY && r.SortOrder == pb.RangeRequest_ASCEND
	switch {
	case len(r.Key) == 0: // the member refuses that first
	case !byKey:
		return status.Error(codes.Unimplemented, "RangeStream does not support custom sort orders")
	case r.MinModRevision|r.MaxModRevision|r.MinCreateRevision|r.MaxCreateRevision != 0:
		return status.Error(codes.Unimplemented, "RangeStream does not support revision filters")
	}
	return nil
}

// The IDs of watches belong to a stream, of which a member knows nothing. So the answers about IDs are made here.

// header is what a member would put before an answer now. Only the owner may call it.
func (f *Server) header(id raft.ID) *pb.ResponseHeader {
	h := &pb.ResponseHeader{MemberId: uint64(id)}
	if all := f.s.Processes(); int(id) <= len(all) {
		p := all[id-1]
		h.ClusterId, h.RaftTerm, h.Revision = p.Header.ClusterID, uint64(p.Header.Term), p.Revision
	}
	return h
}

// noWatch is the ID in an answer that is about no single watch.
const noWatch = -1

func idTaken(h *pb.ResponseHeader) *pb.WatchResponse {
	const why = "mvcc: duplicate watch ID provided on the WatchStream"
	return &pb.WatchResponse{Header: h, WatchId: noWatch, Created: true, Canceled: true, CancelReason: why}
}

func idFreed(h *pb.ResponseHeader, id int64) *pb.WatchResponse {
	return &pb.WatchResponse{Header: h, WatchId: id, Canceled: true}
}

// Locks and elections are made of requests to the member, as in etcd. These are the outcomes that none of them says.
var (
	errSessionExpired = status.Error(codes.Unknown, "mutex: session is expired")
	errNotLeader      = status.Error(codes.Unknown, "election: not leader")
	errNoLeader       = status.Error(codes.Unknown, "election: no leader")
	errNoLeaderKey    = status.Error(codes.Unknown, `"leader" field must be provided`)
)

// secondHand takes the code from an error of a lock or an election: etcd's server gets it from a client of its own.
func secondHand(handle handler) handler {
	return func(ctx context.Context, r proto.Message) (proto.Message, error) {
		m, err := handle(ctx, r)
		if err != nil && ctx.Err() == nil {
			err = status.Error(codes.Unknown, status.Convert(err).Message())
		}
		return m, err
	}
}
