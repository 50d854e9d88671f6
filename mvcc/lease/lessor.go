package lease

import (
	"cmp"
	"errors"
	"math"

	"github.com/google/btree"
)

// ID identifies a lease. Zero means no lease.
type ID int64

// Time is a point in the caller's virtual time.
type Time int64

// Forever is the expiry of every lease on a non-primary lessor.
const Forever Time = math.MaxInt64

// MaxLeaseTTL is the longest TTL that etcd grants, in seconds.
const MaxLeaseTTL = 9_000_000_000

// Errors returned by a Lessor. ErrExpired has no counterpart in etcd, which blocks until the lease is revoked.
var (
	ErrNotFound    = errors.New("etcdserver: requested lease not found")
	ErrExists      = errors.New("etcdserver: lease already exists")
	ErrTTLTooLarge = errors.New("etcdserver: too large lease TTL")
	ErrNotPrimary  = errors.New("lease: not primary lessor")
	ErrExpired     = errors.New("lease: expired and awaiting revocation")
)

// Config configures a Lessor.
type Config struct {
	Second             Time   // units of Time per second; defaults to 1,000,000
	MinTTL             int64  // shorter TTLs are raised to this many seconds; see function MinTTL
	Checkpoints        bool   // whether the leader replicates the remaining TTL of long leases
	CheckpointInterval int64  // in seconds; defaults to 300
	Member             uint64 // member ID; seeds the key order under Rules.UnsortedRevoke
	Rules              Rules
}

// Defaults for Config. The checkpoint interval is from etcd's lease/lessor.go.
const (
	defaultSecond     = 1_000_000
	defaultCheckpoint = 300
)

// SetMinTTL changes Config.MinTTL for the leases that are granted from now on.
func (r *Lessor) SetMinTTL(seconds int64) { r.config.MinTTL = seconds }

// MinTTL returns the shortest TTL that a cluster grants: 1.5 election timeouts in whole ticks, rounded up to seconds.
func MinTTL(electionTicks int, tick, second Time) int64 {
	return int64((Time(3*electionTicks/2)*tick + second - 1) / second)
}

// Lessor holds the leases of one member. It is copy-on-write: clones and views share its trees and leases.
type Lessor struct {
	config  Config
	primary bool

	leases      *btree.BTreeG[*lease]     // by ID
	owners      *btree.BTreeG[attachment] // by key
	keys        *btree.BTreeG[attachment] // by lease, then key
	deadlines   queue                     // ordered by lease.due
	checkpoints queue                     // ordered by lease.checkpoint

	owner *cowToken
	pivot lease // scratch lease that keeps searches from allocating
	view  *View // cached result of View, or nil
}

// cowToken marks the leases that a lessor has created or copied since its last clone or view, and may therefore modify
// in place. Tokens are compared by address, so the type must not have size zero.
type cowToken struct{ _ byte }

// lease is the state of one lease. It is copy-on-write: call Lessor.mutable before modifying it.
type lease struct {
	id         ID
	ttl        int64 // granted TTL, in seconds
	remaining  int64 // seconds left at the last checkpoint, or 0 if there is none
	expiry     Time
	checkpoint Time // time of the next checkpoint, or Forever
	due        Time // time at which to propose its revoke, or Forever
	owner      *cowToken
}

// left returns the TTL that a new leader gives the lease, in seconds.
func (l *lease) left() int64 { return cmp.Or(l.remaining, l.ttl) }

// attachment associates a key with its lease.
type attachment struct {
	key string
	id  ID
}

// degree is the degree of the B-trees. Larger nodes make searches faster, but cost more to copy after a clone.
const degree = 32

// New returns an empty, non-primary lessor.
func New(c Config) *Lessor {
	c.Second = cmp.Or(c.Second, defaultSecond)
	c.CheckpointInterval = cmp.Or(c.CheckpointInterval, defaultCheckpoint)
	return &Lessor{
		config: c, owner: new(cowToken),
		leases: btree.NewG(degree, func(a, b *lease) bool { return a.id < b.id }),
		owners: btree.NewG(degree, func(a, b attachment) bool { return a.key < b.key }),
		keys: btree.NewG(degree, func(a, b attachment) bool {
			return a.id < b.id || a.id == b.id && a.key < b.key
		}),
		deadlines: newQueue(), checkpoints: newQueue(),
	}
}

// Clone returns an independent copy.
func (r *Lessor) Clone() *Lessor {
	c := *r
	c.leases, c.owners, c.keys = r.leases.Clone(), r.owners.Clone(), r.keys.Clone()
	c.deadlines, c.checkpoints = r.deadlines.clone(), r.checkpoints.clone()
	c.owner, r.owner = new(cowToken), new(cowToken)
	return &c
}

// SetRules replaces the rules for subsequent operations.
func (r *Lessor) SetRules(rules Rules) { r.config.Rules = rules }

// Grant creates a lease of ttl seconds and returns the TTL actually granted and the row to write. Errors are
// ErrNotFound for ID 0, ErrTTLTooLarge and ErrExists.
func (r *Lessor) Grant(id ID, ttl int64, now Time) (granted int64, row Row, err error) {
	switch {
	case id == 0:
		return 0, Row{}, ErrNotFound
	case ttl > MaxLeaseTTL:
		return 0, Row{}, ErrTTLTooLarge
	case r.Exists(id):
		return 0, Row{}, ErrExists
	}
	l := r.add(lease{id: id, ttl: max(ttl, r.config.MinTTL)})
	if r.tracksExpiry() {
		r.refresh(l, now, 0)
		r.scheduleCheckpoint(l, now)
	}
	return l.ttl, rowOf(l), nil
}

// Exists reports whether the lease exists.
func (r *Lessor) Exists(id ID) bool { return r.find(id) != nil }

// Len returns the number of leases.
func (r *Lessor) Len() int { return r.leases.Len() }

// find returns the lease with the given ID, or nil. The result must not be modified.
func (r *Lessor) find(id ID) *lease {
	r.pivot.id = id
	l, _ := r.leases.Get(&r.pivot)
	return l
}

// add stores a new lease with no expiry.
func (r *Lessor) add(l lease) *lease {
	l.expiry, l.due, l.checkpoint, l.owner = Forever, Forever, Forever, r.owner
	r.leases.ReplaceOrInsert(&l)
	r.view = nil
	return &l
}

// mutable returns a modifiable version of l, replacing it with a copy if a clone or view shares it.
func (r *Lessor) mutable(l *lease) *lease {
	r.view = nil
	if l.owner == r.owner {
		return l
	}
	c := *l
	c.owner = r.owner
	r.leases.ReplaceOrInsert(&c)
	return &c
}

// all returns the leases sorted by ID.
func (r *Lessor) all() []*lease {
	all := make([]*lease, 0, r.leases.Len())
	r.leases.Ascend(func(l *lease) bool {
		all = append(all, l)
		return true
	})
	return all
}

// seconds converts n seconds to a Time, saturating to avoid overflow.
func (r *Lessor) seconds(n int64) Time {
	if n > int64(Forever/2/r.config.Second) {
		return Forever / 2
	}
	return Time(n) * r.config.Second
}
