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

// asStatus gives an error of a member the code that it has in etcd: clients look at both.
func asStatus(text string) error {
	switch text {
	case apierr.ErrConnRefused, apierr.ErrConnReset:
		return status.Error(codes.Unavailable, text)
	case apierr.ErrDeadlineExceeded:
		return status.Error(codes.DeadlineExceeded, text)
	case apierr.ErrTooManyRequests.Error(), apierr.ErrNotEnoughStartedMembers.Error():
		// etcd sends these two without their codes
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

// refusal is what a program reads when the session does not take its request.
func refusal(err error) string {
	r, ok := errors.AsType[*errdefs.CommandError](err)
	switch {
	case !ok:
		return err.Error()
	case r.Reason == errdefs.TooManyMembers:
		return errNoRoom
	}
	return "etcdscope: " + string(r.Reason)
}

// survive lets a handler that has panicked end with an error: the class goes on. It must be deferred.
func survive(err *error) {
	if cause := recover(); cause != nil {
		*err = status.Errorf(codes.Internal, "etcdscope: %v", cause)
	}
}
