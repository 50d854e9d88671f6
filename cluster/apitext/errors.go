package apitext

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/mvcc/auth"
)

// EtcdctlError is what etcdctl, with default flags, says behind "Error:"; empty where it has nothing to complain of. It
// gives up after 5 s, before a server does, and until then it asks again by itself where that is safe.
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
	case text == auth.ErrPermissionNotGiven.Error(): // the one that etcd's client does not know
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
