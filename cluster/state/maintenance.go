package state

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// MaintenanceView is a read-only copy of a member's leases, clock, alarms, auth store, quota and defragmentation
// progress.
type MaintenanceView struct {
	Leases   *lease.View // nil while the member is down; see LeaseList
	Expiring []lease.ID  // leases that this leader found expired but has not yet revoked
	Clock    clock.LocalClock
	Alarms   []api.Alarm
	Auth     *auth.View // nil while the member is down
	Quota    int64      // backend quota in bytes; negative for no limit
	Defrag   DefragView
}

// HasAlarm reports whether an alarm of the given kind is active for any member.
func (u *MaintenanceView) HasAlarm(kind api.AlarmKind) bool {
	return slices.ContainsFunc(u.Alarms, func(a api.Alarm) bool { return a.Kind == kind })
}

// DefragView is the progress of a defragmentation, in rows. Total is 0 if none is running.
type DefragView struct{ Rows, Total int }

// LeaseList returns the member's leases as of the given simulation time, in order of expiry. It returns nil while the
// member is down.
func (u *MaintenanceView) LeaseList(at clock.Time) []lease.Lease {
	if u.Leases == nil {
		return nil
	}
	return u.Leases.Leases(lease.Time(u.Clock.At(at)))
}

// HasLease reports whether the member is up and has the lease.
func (u *MaintenanceView) HasLease(id int64) bool {
	if u.Leases == nil {
		return false
	}
	_, ok := u.Leases.TimeToLive(lease.ID(id), 0)
	return ok
}

// AuthDigest returns a hash of the users and roles. It is 0 if they have never changed or the member is down.
func (u *MaintenanceView) AuthDigest() uint64 {
	if u.Auth == nil {
		return 0
	}
	return u.Auth.Digest
}
