package rights

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// MayAsk checks the rights to a request that arrives, as etcd's server does: some requests need an administrator, some
// any user. Reads are checked in full; writes will be when they are applied.
func (a Access) MayAsk(o *event.Request, who auth.Info) error {
	switch {
	case forAdmins(o):
		return a.Users.MayAdminister(who)
	case forNames(o) && who == auth.Info{}:
		return auth.ErrUserEmpty
	}
	return a.mayLearn(o, who)
}

// mayLearn checks the right to the keys that an answer would tell of.
func (a Access) mayLearn(o *event.Request, who auth.Info) error {
	switch b := o.Body.(type) {
	case *event.Get, *event.Watch:
		return a.Users.MayRange(who, o.Key(), event.WireEnd(o.End()))
	case *event.Txn:
		if !o.Logged() {
			return a.mayTxn(wire.Txn(&b.TxnRequest), who)
		}
	case *event.LeaseKeepAlive:
		return a.mayLease(b.ID, who)
	case *event.LeaseTimeToLive:
		if b.Keys {
			return a.mayRead(who, a.Leases.Keys(b.ID))
		}
	case *event.LeaseList:
		for _, l := range a.Leases.Leases(0) {
			if err := a.mayRead(who, l.Keys); err != nil {
				return err
			}
		}
	}
	return nil
}

// forAdmins says whether a request needs an administrator.
func forAdmins(o *event.Request) bool {
	switch b := o.Body.(type) {
	case *event.Compact, *event.Defrag, *event.EndpointHashKV, *event.Database, *event.HandOver:
		return true
	case *event.AlarmDisarm:
		return b.Listed
	}
	return o.Way() == event.ByChange
}

// forNames says whether a request needs a user, whichever it is.
func forNames(o *event.Request) bool {
	switch o.Body.(type) {
	case *event.LeaseGrant, *event.LeaseRevoke, *event.LeaseTimeToLive, *event.LeaseKeepAlive, *event.LeaseList,
		*event.AlarmList, *event.AlarmDisarm, *event.EndpointStatus, *event.EndpointHealth, *event.MemberList:
		return true
	}
	return false
}
