package authz

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// CheckRequest checks the rights to a request that arrives, as etcd's server does: some requests need an administrator, some
// any user. Reads are checked in full; writes will be when they are applied.
func (c Checker) CheckRequest(req *event.Request, user auth.Info) error {
	switch {
	case needsAdmin(req):
		return c.Users.MayAdminister(user)
	case needsUser(req) && user == auth.Info{}:
		return auth.ErrUserEmpty
	}
	return c.checkKeyAccess(req, user)
}

// checkKeyAccess checks the right to the keys that an answer would tell of.
func (c Checker) checkKeyAccess(req *event.Request, user auth.Info) error {
	switch b := req.Body.(type) {
	case *event.Get, *event.Watch:
		return c.Users.MayRange(user, req.Key(), event.WireEnd(req.End()))
	case *event.Txn:
		if !req.Logged() {
			return c.checkTxn(wire.TxnRequest(&b.TxnRequest), user)
		}
	case *event.LeaseKeepAlive:
		return c.checkLeasePuts(b.ID, user)
	case *event.LeaseTimeToLive:
		if b.Keys {
			return c.checkLeaseReads(user, c.Leases.Keys(b.ID))
		}
	case *event.LeaseList:
		for _, l := range c.Leases.Leases(0) {
			if err := c.checkLeaseReads(user, l.Keys); err != nil {
				return err
			}
		}
	}
	return nil
}

// needsAdmin says whether a request needs an administrator.
func needsAdmin(req *event.Request) bool {
	switch b := req.Body.(type) {
	case *event.Compact, *event.Defrag, *event.EndpointHashKV, *event.Database, *event.HandOver:
		return true
	case *event.AlarmDisarm:
		return b.Listed
	}
	return req.Way() == event.ByChange
}

// needsUser says whether a request needs a user, whichever it is.
func needsUser(req *event.Request) bool {
	switch req.Body.(type) {
	case *event.LeaseGrant, *event.LeaseRevoke, *event.LeaseTimeToLive, *event.LeaseKeepAlive, *event.LeaseList,
		*event.AlarmList, *event.AlarmDisarm, *event.EndpointStatus, *event.EndpointHealth, *event.MemberList:
		return true
	}
	return false
}
