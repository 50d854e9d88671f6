package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/lease"
)

// LeaseResolver is a request that may name a lease by the tag of its grant. Resolve returns a copy of the request with
// the lease ID that find returns for that name.
type LeaseResolver interface {
	Body
	Resolve(find func(name string) (lease.ID, error)) (Body, error)
}

// LeaseRef identifies a lease by name or by ID.
type LeaseRef struct {
	Name string // tag of the grant, or the ID in hexadecimal
	ID   lease.ID
}

// Ref returns l. It gives access to the LeaseRef embedded in any lease request.
func (l *LeaseRef) Ref() *LeaseRef { return l }

func (l *LeaseRef) resolve(find func(string) (lease.ID, error)) (err error) {
	if l.ID == 0 {
		l.ID, err = find(l.Name)
	}
	return err
}

// LeaseGrant is a request to create a lease with a TTL in seconds.
type LeaseGrant struct {
	TTL int64
	ID  lease.ID // requested ID, or 0 to let the member choose
}

func (*LeaseGrant) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseGrant, Mode: Proposal, Mutates: true}
}

// LeaseRevoke is a request to revoke a lease and delete its keys.
type LeaseRevoke struct{ LeaseRef }

func (l *LeaseRevoke) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseRevoke, Mode: Proposal, Mutates: true, Lease: l.ID}
}

// Resolve implements LeaseResolver.
func (l LeaseRevoke) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseKeepAlive is a request to renew a lease.
type LeaseKeepAlive struct {
	LeaseRef
	Once bool // whether to renew once instead of continually
}

func (l *LeaseKeepAlive) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseKeepAlive, Mode: LeaderOnly, Mutates: true, Lease: l.ID}
}

// Resolve implements LeaseResolver.
func (l LeaseKeepAlive) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseTimeToLive is a request for the remaining TTL of a lease.
type LeaseTimeToLive struct {
	LeaseRef
	Keys         bool   // whether to list the attached keys
	AuthRevision uint64 // auth revision at which the request was authorized
}

func (l *LeaseTimeToLive) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseTimeToLive, Mode: LeaderOnly, Lease: l.ID}
}

// Resolve implements LeaseResolver.
func (l LeaseTimeToLive) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseList is a request for the IDs of all leases.
type LeaseList struct{}

func (*LeaseList) traits() Traits { return Traits{Kind: opcode.ClientLeaseList, Mode: Local} }
