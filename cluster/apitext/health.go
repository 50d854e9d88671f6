package apitext

import (
	"fmt"

	"etcdscope/cluster/api"
	"etcdscope/mvcc/auth"
)

// HealthError says what is wrong with a member that was asked for its health, in etcdctl's words; "" is nothing. A user
// without the right to the key that etcdctl reads gets "permission denied" from a majority, and that is healthy.
func HealthError(o *api.Op) string {
	switch {
	case o.State != api.OpDone && o.Err == auth.ErrPermissionDenied.Error():
		return ""
	case o.State != api.OpDone:
		return EtcdctlError(o)
	case len(o.Alarms) == 0:
		return ""
	}
	text := "Active Alarm(s): "
	for _, a := range o.Alarms {
		text += fmt.Sprint(a.Kind) + " "
	}
	return text
}

// Health is a member's health as etcdctl says it.
func Health(o *api.Op) string {
	if why := HealthError(o); why != "" {
		return "is unhealthy: failed to commit proposal: " + why
	}
	return fmt.Sprintf("is healthy: successfully committed proposal: took = %v", o.Returned-o.Called)
}
