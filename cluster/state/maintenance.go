package state

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// MaintenanceView is what a member keeps beside keys, and how far the work on its file is.
type MaintenanceView struct {
	Leases   *lease.View // nil while down; LeaseList describes them at a moment
	Expiring []lease.ID  // found expired by this leader, and not revoked yet
	Clock    clock.LocalClock
	Alarms   []api.Alarm
	Auth     *auth.View // nil while down
	Quota    int64      // of the db file, in bytes; negative: no limit
	Defrag   DefragView
}

// HasAlarm says whether an alarm of a kind is on, for whichever member.
func (u *MaintenanceView) HasAlarm(kind api.AlarmKind) bool {
	return slices.ContainsFunc(u.Alarms, func(a api.Alarm) bool { return a.Kind == kind })
}

// DefragView is a defragmentation that blocks a member; Total is 0 while none runs. A compaction's progress stands in
// the view of the store.
type DefragView struct{ Rows, Total int }

// LeaseList describes the member's leases at a true time, in order of expiry; nil while it is down.
func (u *MaintenanceView) LeaseList(at clock.Time) []lease.Lease {
	if u.Leases == nil {
		return nil
	}
	return u.Leases.Leases(lease.Time(u.Clock.At(at)))
}

// HasLease says whether there is a lease; false while the member is down.
func (u *MaintenanceView) HasLease(id int64) bool {
	if u.Leases == nil {
		return false
	}
	_, ok := u.Leases.TimeToLive(lease.ID(id), 0)
	return ok
}

// AuthDigest is a fingerprint of users and roles; 0 before their first change, or the member is down.
func (u *MaintenanceView) AuthDigest() uint64 {
	if u.Auth == nil {
		return 0
	}
	return u.Auth.Digest
}
