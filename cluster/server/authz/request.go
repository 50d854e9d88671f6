package authz

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// CheckRequest makes the checks that etcd makes when a request arrives. Some requests need the root role, and some need
// any authenticated user. Reads are checked completely; writes are checked later by CheckApply.
func (c Checker) CheckRequest(req *api.Request, user auth.Info) error {
	switch {
	case needsAdmin(req):
		return c.Users.IsAdminPermitted(user)
	case needsUser(req) && user == auth.Info{}:
		return auth.ErrUserEmpty
	}
	return c.checkKeyAccess(req, user)
}

// checkKeyAccess checks the permissions for the keys that a request reads or renews without going through the log.
func (c Checker) checkKeyAccess(req *api.Request, user auth.Info) error {
	switch b := req.Body.(type) {
	case *api.Get, *api.Watch:
		return c.Users.IsRangePermitted(user, req.Key(), api.EncodeRangeEnd(req.End()))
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

// needsAdmin reports whether req requires the root role.
func needsAdmin(req *api.Request) bool {
	switch b := req.Body.(type) {
	case *api.Compact, *api.Defrag, *api.EndpointHashKV, *api.SnapshotSave, *api.MoveLeader:
		return true
	case *api.AlarmDisarm:
		return b.Listed
	}
	return req.Mode() == api.ConfChange
}

// needsUser reports whether req requires an authenticated user.
func needsUser(req *api.Request) bool {
	switch req.Body.(type) {
	case *api.LeaseGrant, *api.LeaseRevoke, *api.LeaseTimeToLive, *api.LeaseKeepAlive, *api.LeaseList,
		*api.AlarmList, *api.AlarmDisarm, *api.EndpointStatus, *api.EndpointHealth, *api.MemberList:
		return true
	}
	return false
}
