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

// This file holds all responses that do not come from a simulated member. In addition, gRPC itself rejects oversized
// and malformed messages, and its health service reports SERVING while the process runs, as in etcd.

// errTooManyMembers rejects a tenth member, because the simulation has nine machines.
const errTooManyMembers = "etcdscope: a cluster has at most 9 members here"

// checkPeerURLs rejects a MemberAdd request with invalid peer URLs. Simulated members treat URLs as opaque names.
func checkPeerURLs(request proto.Message) error {
	if r, ok := request.(*pb.MemberAddRequest); ok {
		if _, err := types.NewURLs(r.GetPeerURLs()); err != nil {
			return rpctypes.ErrGRPCMemberBadURLs
		}
	}
	return nil
}

// setClientURLs replaces the members' simulated client URLs with reachable ones. As in etcd, a member that has never
// started has none.
func (f *Server) setClientURLs(from *conn, members []*pb.Member) {
	ports := *f.ports.Load()
	for _, m := range members {
		if len(m.ClientURLs) > 0 && m.ID-1 < uint64(len(ports)) {
			if url := ports[m.ID-1].url(from.LocalAddr()); url != "" {
				m.ClientURLs = []string{url}
			}
		}
		if f.options.EditMember != nil {
			f.options.EditMember(m)
		}
	}
}

// All members run the same version and cannot be downgraded.
const (
	clusterVersion = "3.7"
	olderVersion   = "3.6"
)

var versionForm = regexp.MustCompile(`^(\d+\.\d+)(\.\d+([-+].*)?)?$`)

// downgrade implements the VALIDATE action of Maintenance.Downgrade. In etcd the action requires the root role and a
// quorum, so downgrade sends the member two ordinary requests that have the same requirements.
func (f *Server) downgrade(ctx context.Context, r *pb.DowngradeRequest) (proto.Message, error) {
	if _, err := f.roundTrip(ctx, &pb.HashKVRequest{}); err != nil {
		return nil, err
	}
	read, err := f.roundTrip(ctx, &pb.MemberListRequest{Linearizable: true})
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

// streamable returns an error for a request that etcd's RangeStream does not support. The check is made here because
// the member only sees an ordinary Range request.
func streamable(r *pb.RangeRequest) error {
	byKey := r.SortOrder == pb.RangeRequest_NONE ||
		r.SortTarget == pb.RangeRequest_KEY && r.SortOrder == pb.RangeRequest_ASCEND
	switch {
	case len(r.Key) == 0: // the member rejects an empty key first
	case !byKey:
		return status.Error(codes.Unimplemented, "RangeStream does not support custom sort orders")
	case r.MinModRevision|r.MaxModRevision|r.MinCreateRevision|r.MaxCreateRevision != 0:
		return status.Error(codes.Unimplemented, "RangeStream does not support revision filters")
	}
	return nil
}

// Watch IDs are scoped to a gRPC stream. Simulated members do not model streams, so this package itself produces the
// responses that concern watch IDs.

// header returns the ResponseHeader that the member would send now. It must be called on the session's goroutine.
func (f *Server) header(id raft.ID) *pb.ResponseHeader {
	h := &pb.ResponseHeader{MemberId: uint64(id)}
	if all := f.s.Processes(); int(id) <= len(all) {
		p := all[id-1]
		h.ClusterId, h.RaftTerm, h.Revision = p.Header.ClusterID, uint64(p.Header.Term), p.Revision
	}
	return h
}

// noWatch is the watch ID of a response that is not about one particular watch.
const noWatch = -1

func idTaken(h *pb.ResponseHeader) *pb.WatchResponse {
	const why = "mvcc: duplicate watch ID provided on the WatchStream"
	return &pb.WatchResponse{Header: h, WatchId: noWatch, Created: true, Canceled: true, CancelReason: why}
}

func idFreed(h *pb.ResponseHeader, id int64) *pb.WatchResponse {
	return &pb.WatchResponse{Header: h, WatchId: id, Canceled: true}
}

// Errors that the Lock and Election services add to those of their underlying requests.
var (
	errSessionExpired = status.Error(codes.Unknown, "mutex: session is expired")
	errNotLeader      = status.Error(codes.Unknown, "election: not leader")
	errNoLeader       = status.Error(codes.Unknown, "election: no leader")
	errNoLeaderKey    = status.Error(codes.Unknown, `"leader" field must be provided`)
)

// withUnknownCode changes the gRPC code of a handler's errors to Unknown. etcd's Lock and Election services lose the
// code in the same way, because they make their requests through an embedded client.
func withUnknownCode(handle handler) handler {
	return func(ctx context.Context, r proto.Message) (proto.Message, error) {
		m, err := handle(ctx, r)
		if err != nil && ctx.Err() == nil {
			err = status.Error(codes.Unknown, status.Convert(err).Message())
		}
		return m, err
	}
}
