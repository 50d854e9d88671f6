package apitext

import (
	"fmt"

	"etcdscope/cluster/api"
	"etcdscope/mvcc/auth"
)

// HealthError returns the reason why a health check failed, as etcdctl reports it, or "" if the member is healthy. As
// in etcdctl, "permission denied" counts as healthy.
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

// Health returns the result of a health check as "etcdctl endpoint health" prints it after the endpoint.
func Health(o *api.Op) string {
	if why := HealthError(o); why != "" {
		return "is unhealthy: failed to commit proposal: " + why
	}
	return fmt.Sprintf("is healthy: successfully committed proposal: took = %v", o.ReturnTime-o.CallTime)
}
