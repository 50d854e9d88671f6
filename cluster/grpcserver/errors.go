package grpcserver

import (
	"errors"
	"strings"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/errdefs"
)

// asStatus converts a member's error message to the gRPC status that etcd uses for it. Clients check both code and
// message.
func asStatus(text string) error {
	switch text {
	case apierr.ErrConnRefused, apierr.ErrConnReset:
		return status.Error(codes.Unavailable, text)
	case apierr.ErrDeadlineExceeded:
		return status.Error(codes.DeadlineExceeded, text)
	case apierr.ErrTooManyRequests.Error(), apierr.ErrNotEnoughStartedMembers.Error():
		// etcd sends these two errors with the gRPC code Unknown instead of their own codes.
		return status.Error(codes.Unknown, text)
	}
	if why, ok := strings.CutPrefix(text, apierr.ResourceExhaustedPrefix); ok {
		return status.Error(codes.ResourceExhausted, why)
	}
	unknown := status.Error(codes.Unknown, text)
	if known, ok := errors.AsType[rpctypes.EtcdError](rpctypes.Error(unknown)); ok {
		return status.Error(known.Code(), text)
	}
	return unknown
}

// rejectionMessage returns the error message for a request that the session rejected.
func rejectionMessage(err error) string {
	r, ok := errors.AsType[*errdefs.CommandError](err)
	switch {
	case !ok:
		return err.Error()
	case r.Reason == errdefs.TooManyMembers:
		return errTooManyMembers
	case r.Reason == errdefs.OutOfMemory:
		return apierr.ErrTooManyRequests.Error()
	}
	return "etcdscope: " + string(r.Reason)
}

// recoverHandler converts a panic in a handler into a gRPC error, so that the server keeps running. It must be
// deferred.
func recoverHandler(err *error) {
	if cause := recover(); cause != nil {
		*err = status.Errorf(codes.Internal, "etcdscope: %v", cause)
	}
}

// decodingError restores etcd's error for a transaction that the codec has refused. gRPC reports it as Internal.
func decodingError(err error) error {
	if strings.HasSuffix(err.Error(), rpctypes.ErrTooManyOps.Error()) {
		return rpctypes.ErrGRPCTooManyOps
	}
	return err
}
