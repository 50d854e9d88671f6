// Package authz checks the permissions of requests, as etcd's authApplierV3 does. A user needs permission for every key
// that a request reads, writes or deletes, including the keys attached to a lease. The package also applies requests
// that manage users and roles.
//
// Checker.CheckRequest runs when a request arrives, and Checker.CheckApply when its entry is applied.
package authz

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// Checker checks permissions against a member's auth store and the keys attached to its leases.
type Checker struct {
	Users  *auth.Store
	Leases *lease.Lessor
}

// CheckApply returns an error if user may not execute req. It depends only on replicated state, so the result is the
// same on every member.
func (c Checker) CheckApply(req *pb.InternalRaftRequest, user auth.Info) error {
	switch {
	case req.Put != nil:
		return c.checkPut(req.Put, user)
	case req.DeleteRange != nil:
		return c.checkDelete(req.DeleteRange, user)
	case req.Txn != nil:
		return c.checkTxn(req.Txn, user)
	case req.LeaseRevoke != nil:
		return c.checkLeasePuts(lease.ID(req.LeaseRevoke.ID), user)
	case req.AuthUserGet != nil && req.AuthUserGet.Name == user.User:
		return nil
	case req.AuthRoleGet != nil && c.Users.HasRole(user.User, req.AuthRoleGet.Role):
		return nil
	case wire.IsAuthRequest(req) && req.AuthStatus == nil:
		return c.Users.IsAdminPermitted(user)
	}
	return nil
}

func (c Checker) checkPut(r *pb.PutRequest, user auth.Info) error {
	err := c.Users.IsPutPermitted(user, r.Key)
	if err == nil {
		err = c.checkLeasePuts(lease.ID(r.Lease), user)
	}
	if err == nil && r.PrevKv {
		err = c.Users.IsRangePermitted(user, r.Key, nil)
	}
	return err
}

func (c Checker) checkDelete(r *pb.DeleteRangeRequest, user auth.Info) error {
	err := c.Users.IsDeleteRangePermitted(user, r.Key, r.RangeEnd)
	if err == nil && r.PrevKv {
		err = c.Users.IsRangePermitted(user, r.Key, r.RangeEnd)
	}
	return err
}

// checkTxn checks the permissions for a transaction's comparisons and for both of its branches. Checking only the
// branch that is taken could reveal keys that the user may not read.
func (c Checker) checkTxn(r *pb.TxnRequest, user auth.Info) error {
	for _, x := range r.Compare {
		if err := c.Users.IsRangePermitted(user, x.Key, x.RangeEnd); err != nil {
			return err
		}
	}
	for _, branch := range [][]*pb.RequestOp{r.Success, r.Failure} {
		for _, op := range branch {
			if err := c.checkOp(op, user); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c Checker) checkOp(op *pb.RequestOp, user auth.Info) error {
	switch {
	case op.GetRequestRange() != nil:
		r := op.GetRequestRange()
		return c.Users.IsRangePermitted(user, r.Key, r.RangeEnd)
	case op.GetRequestPut() != nil:
		return c.checkPut(op.GetRequestPut(), user)
	case op.GetRequestDeleteRange() != nil:
		return c.checkDelete(op.GetRequestDeleteRange(), user)
	case op.GetRequestTxn() != nil:
		return c.checkTxn(op.GetRequestTxn(), user)
	}
	return nil
}

// checkLeasePuts returns an error unless user may write all keys attached to a lease. That is required to revoke or
// renew the lease, or to attach a key to it, because revoking a lease deletes its keys.
func (c Checker) checkLeasePuts(id lease.ID, user auth.Info) error {
	if c.Users.IsAdminPermitted(user) == nil {
		return nil
	}
	for _, key := range c.Leases.Keys(id) {
		if err := c.Users.IsPutPermitted(user, []byte(key)); err != nil {
			return err
		}
	}
	return nil
}

// checkLeaseReads returns an error unless user may read all the given keys of a lease.
func (c Checker) checkLeaseReads(user auth.Info, keys []string) error {
	if c.Users.IsAdminPermitted(user) == nil {
		return nil
	}
	for _, key := range keys {
		if err := c.Users.IsRangePermitted(user, []byte(key), nil); err != nil {
			return err
		}
	}
	return nil
}
