// Package rights says what a user may do, as etcd's authApplierV3 does: a right to a request is a right to every key
// that it reads, writes or deletes, also by way of a lease. It also carries out what changes users and roles.
//
// Start reading at Access.May, then Access.MayAsk and Change.
package rights

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// Access is what a member knows of users, and of the keys that hang on leases.
type Access struct {
	Users  *auth.Store
	Leases *lease.Lessor
}

// May says whether a request is allowed (etcd authApplierV3). It must say the same on every member.
func (a Access) May(req *pb.InternalRaftRequest, who auth.Info) error {
	switch {
	case req.Put != nil:
		return a.mayPut(req.Put, who)
	case req.DeleteRange != nil:
		return a.mayDelete(req.DeleteRange, who)
	case req.Txn != nil:
		return a.mayTxn(req.Txn, who)
	case req.LeaseRevoke != nil:
		return a.mayLease(lease.ID(req.LeaseRevoke.ID), who)
	case req.AuthUserGet != nil && req.AuthUserGet.Name == who.User:
		return nil
	case req.AuthRoleGet != nil && a.Users.HasRole(who.User, req.AuthRoleGet.Role):
		return nil
	case wire.AboutAuth(req) && req.AuthStatus == nil:
		return a.Users.MayAdminister(who)
	}
	return nil
}

func (a Access) mayPut(r *pb.PutRequest, who auth.Info) error {
	err := a.Users.MayPut(who, r.Key)
	if err == nil {
		err = a.mayLease(lease.ID(r.Lease), who)
	}
	if err == nil && r.PrevKv {
		err = a.Users.MayRange(who, r.Key, nil)
	}
	return err
}

func (a Access) mayDelete(r *pb.DeleteRangeRequest, who auth.Info) error {
	err := a.Users.MayDelete(who, r.Key, r.RangeEnd)
	if err == nil && r.PrevKv {
		err = a.Users.MayRange(who, r.Key, r.RangeEnd)
	}
	return err
}

// mayTxn checks both branches, whichever will be taken: the answer could reveal keys that the user may not read.
func (a Access) mayTxn(r *pb.TxnRequest, who auth.Info) error {
	for _, x := range r.Compare {
		if err := a.Users.MayRange(who, x.Key, x.RangeEnd); err != nil {
			return err
		}
	}
	for _, branch := range [][]*pb.RequestOp{r.Success, r.Failure} {
		for _, op := range branch {
			if err := a.mayOp(op, who); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a Access) mayOp(op *pb.RequestOp, who auth.Info) error {
	switch {
	case op.GetRequestRange() != nil:
		r := op.GetRequestRange()
		return a.Users.MayRange(who, r.Key, r.RangeEnd)
	case op.GetRequestPut() != nil:
		return a.mayPut(op.GetRequestPut(), who)
	case op.GetRequestDeleteRange() != nil:
		return a.mayDelete(op.GetRequestDeleteRange(), who)
	case op.GetRequestTxn() != nil:
		return a.mayTxn(op.GetRequestTxn(), who)
	}
	return nil
}

// mayLease says whether a user may end or renew a lease, or attach a key to it: only a user that may write
// all of its keys, because a revoke deletes them.
func (a Access) mayLease(id lease.ID, who auth.Info) error {
	if a.Users.MayAdminister(who) == nil {
		return nil
	}
	for _, key := range a.Leases.Keys(id) {
		if err := a.Users.MayPut(who, []byte(key)); err != nil {
			return err
		}
	}
	return nil
}

// mayRead says whether a user may read all keys of a lease.
func (a Access) mayRead(who auth.Info, keys []string) error {
	if a.Users.MayAdminister(who) == nil {
		return nil
	}
	for _, key := range keys {
		if err := a.Users.MayRange(who, []byte(key), nil); err != nil {
			return err
		}
	}
	return nil
}
