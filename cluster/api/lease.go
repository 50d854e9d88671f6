package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/lease"
)

// LeaseResolver is a request about a lease. Users may call that by the tag of its grant: only the client knows the ID.
type LeaseResolver interface {
	Body
	Resolve(find func(name string) (lease.ID, error)) (Body, error)
}

// LeaseRef is how a request names a lease.
type LeaseRef struct {
	Name string // the tag of its grant, or its ID in hex
	ID   lease.ID
}

// Ref is how any request about a lease names it.
func (l *LeaseRef) Ref() *LeaseRef { return l }

func (l *LeaseRef) resolve(find func(string) (lease.ID, error)) (err error) {
	if l.ID == 0 {
		l.ID, err = find(l.Name)
	}
	return err
}

// LeaseGrant asks for a lease.
type LeaseGrant struct {
	TTL int64
	ID  lease.ID // 0: the member chooses
}

func (*LeaseGrant) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseGrant, Mode: Proposal, Mutates: true}
}

// LeaseRevoke ends a lease and deletes its keys.
type LeaseRevoke struct{ LeaseRef }

func (l *LeaseRevoke) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseRevoke, Mode: Proposal, Mutates: true, Lease: l.ID}
}

// Resolve implements Leased.
func (l LeaseRevoke) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseKeepAlive renews a lease.
type LeaseKeepAlive struct {
	LeaseRef
	Once bool // not again and again
}

func (l *LeaseKeepAlive) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseKeepAlive, Mode: LeaderOnly, Mutates: true, Lease: l.ID}
}

// Resolve implements Leased.
func (l LeaseKeepAlive) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseTimeToLive asks how long a lease has left.
type LeaseTimeToLive struct {
	LeaseRef
	Keys         bool   // and which keys
	AuthRevision uint64 // the revision of users and roles by which it was let in
}

func (l *LeaseTimeToLive) traits() Traits {
	return Traits{Kind: opcode.ClientLeaseTimeToLive, Mode: LeaderOnly, Lease: l.ID}
}

// Resolve implements Leased.
func (l LeaseTimeToLive) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	return &l, l.resolve(find)
}

// LeaseList asks which leases there are.
type LeaseList struct{}

func (*LeaseList) traits() Traits { return Traits{Kind: opcode.ClientLeaseList, Mode: Local} }
