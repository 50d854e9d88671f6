package authz

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// CheckRequest checks the rights to a request that arrives, as etcd's server does: some requests need an administrator, some
// any user. Reads are checked in full; writes will be when they are applied.
func (c Checker) CheckRequest(req *api.Request, user auth.Info) error {
	switch {
	case needsAdmin(req):
		return c.Users.MayAdminister(user)
	case needsUser(req) && user == auth.Info{}:
		return auth.ErrUserEmpty
	}
	return c.checkKeyAccess(req, user)
}

// checkKeyAccess checks the right to the keys that an answer would tell of.
func (c Checker) checkKeyAccess(req *api.Request, user auth.Info) error {
	switch b := req.Body.(type) {
	case *api.Get, *api.Watch:
		return c.Users.MayRange(user, req.Key(), api.EncodeRangeEnd(req.End()))
	case *api.Txn:
		if !req.IsProposal() {
			return c.checkTxn(wire.TxnRequest(&b.TxnRequest), user)
		}
	case *api.LeaseKeepAlive:
		return c.checkLeasePuts(b.ID, user)
	case *api.LeaseTimeToLive:
		if b.Keys {
			return c.checkLeaseReads(user, c.Leases.Keys(b.ID))
		}
	case *api.LeaseList:
		for _, l := range c.Leases.Leases(0) {
			if err := c.checkLeaseReads(user, l.Keys); err != nil {
				return err
			}
		}
	}
	return nil
}

// needsAdmin says whether a request needs an administrator.
func needsAdmin(req *api.Request) bool {
	switch b := req.Body.(type) {
	case *api.Compact, *api.Defrag, *api.EndpointHashKV, *api.SnapshotSave, *api.MoveLeader:
		return true
	case *api.AlarmDisarm:
		return b.Listed
	}
	return req.Mode() == api.ConfChange
}

// needsUser says whether a request needs a user, whichever it is.
func needsUser(req *api.Request) bool {
	switch req.Body.(type) {
	case *api.LeaseGrant, *api.LeaseRevoke, *api.LeaseTimeToLive, *api.LeaseKeepAlive, *api.LeaseList,
		*api.AlarmList, *api.AlarmDisarm, *api.EndpointStatus, *api.EndpointHealth, *api.MemberList:
		return true
	}
	return false
}
