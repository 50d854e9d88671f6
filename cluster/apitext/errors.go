package apitext

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/mvcc/auth"
)

// EtcdctlError returns the text that etcdctl, with default flags, would print after "Error:", or "" if the operation
// has no error. etcdctl retries where that is safe and times out after 5 s, before the server does, so several errors
// appear as an exceeded deadline.
func EtcdctlError(o *api.Op) string {
	text := o.Err
	switch {
	case text == "":
		return ""
	case o.AuthFailed():
		return text
	case o.Mode() == api.Streaming:
		return "watch is canceled by the server"
	case apierr.IsTimeout(text), text == apierr.ErrConnRefused, text == apierr.ErrConnReset && !o.Mutates():
		text = apierr.ErrDeadlineExceeded
	case text == apierr.ErrTLSUnknownAuthority, text == apierr.ErrTLSCertRequired:
		text = apierr.ErrDeadlineExceeded
	case text == auth.ErrPermissionNotGiven.Error(): // clientv3 does not strip the gRPC prefix from this error
		text = "rpc error: code = InvalidArgument desc = " + text
	case text == apierr.ErrConnReset:
		text = "rpc error: code = Unavailable desc = error reading from server: EOF"
	}
	switch o.Body.(type) {
	case *api.LeaseGrant:
		return "failed to grant lease (" + text + ")"
	case *api.LeaseRevoke:
		return "failed to revoke lease (" + text + ")"
	}
	return text
}
