package invariant

import (
	"cmp"
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// leaseGhost is the ghost state of one lease.
type leaseGhost struct {
	id    int64
	until clock.Time // earliest expiry guaranteed to a client, or 0
	left  int64      // remaining TTL in seconds at the last lease checkpoint, or 0
	keys  [][]byte   // all keys ever attached
	ended uint64     // event in which a member revoked the lease, or 0
	// entry is the index of the entry that last revoked the lease. A member that applies this entry late must not be
	// taken to revoke a newer lease with the same ID.
	entry    raft.Index
	revoking bool // whether an external client asked to revoke it, even if that Op has ended
}

// lease returns the ghost state of a lease, creating it if necessary.
func (c *Checker) lease(id int64) *leaseGhost {
	find := func() (int, bool) {
		return slices.BinarySearchFunc(c.leases, id, func(g leaseGhost, id int64) int { return cmp.Compare(g.id, id) })
	}
	i, ok := find()
	if !ok {
		if len(c.leases)%64 == 63 { // periodically drop leases that were revoked long ago
			c.leases = slices.DeleteFunc(c.leases, func(g leaseGhost) bool {
				return g.ended > 0 && g.ended+retained < c.e.ID
			})
			i, _ = find()
		}
		c.leases = slices.Insert(c.leases, i, leaseGhost{id: id})
	}
	return &c.leases[i]
}

// recordChanges records the changes made by an entry and the keys that it attached to leases.
func (c *Checker) recordChanges(changes []mvcc.Event) {
	for i := range changes {
		kv := &changes[i].KV
		if kv.Lease == 0 {
			continue
		}
		if before, known := c.written.last(kv.Key, kv.ModRevision-1); !known || before.KV.Lease != kv.Lease {
			g := c.lease(kv.Lease)
			g.keys = append(g.keys, kv.Key)
		}
	}
	c.written.add(changes)
}

// recordTTL records the earliest time at which a lease may expire, given a grant or keep-alive response. The TTL counts
// from the request or renewal, not from the arrival of the response, which can be delayed. A renewal is allowed one
// election timeout of slack, because a deposed leader can keep renewing for longer than the extension that the new
// leader adds (etcd's lessor.Promote).
func (c *Checker) recordTTL() {
	op := c.operation(c.e.Op)
	if op == nil || op.Lease == nil || op.Lease.TTL <= 0 {
		return
	}
	from := op.CallTime
	switch op.Body.(type) {
	case *api.LeaseKeepAlive:
		t := &c.view().Config.Timing
		from = op.Lease.RenewedAt - clock.Time(t.ElectionMin)*t.Tick
	case *api.LeaseGrant:
	default:
		return
	}
	g := c.lease(int64(op.Lease.ID))
	g.until = max(g.until, from+clock.Time(op.Lease.TTL)*clock.Second)
}

// checkLeases checks an applied entry that affects leases.
func (c *Checker) checkLeases() {
	e, applied := c.e, c.e.Applied()
	if !applied.LessorPromoted && len(e.Leases) == 0 {
		return
	}
	v := c.view().Members[e.Member-1]
	switch {
	case applied.LessorPromoted:
		c.checkPromote(v)
	case applied.LeasesExpired:
		for _, id := range e.Leases {
			c.checkExpiry(int64(id))
			c.checkKeysDeleted(v, c.lease(int64(id)))
		}
	default:
		for _, l := range v.LeaseList(e.At) {
			if slices.Contains(e.Leases, l.ID) {
				c.lease(int64(l.ID)).left = l.Checkpoint
			}
		}
	}
}

// checkExpiry checks that a lease lasted for its TTL unless a client revoked it. The check is skipped once a clock's
// rate has been changed.
func (c *Checker) checkExpiry(id int64) {
	g, entry := c.lease(id), c.e.Applied().Index
	if entry != 0 && entry <= g.entry && g.ended > c.since {
		return
	}
	early := c.e.At < g.until && !c.clocksDiffer && !g.revoking && !c.revokedByClient()
	*g = leaseGhost{id: id, keys: g.keys, ended: c.e.ID, entry: entry}
	if early {
		c.violate(LeaseExpiredEarly, Violation{Text: leaseName(id)})
	}
}

// observeRevoke records a LeaseRevoke request from an external client.
func (c *Checker) observeRevoke() {
	op := c.operation(c.e.Op)
	if op == nil || !op.Caller.External() || op.Kind() != opcode.ClientLeaseRevoke {
		return
	}
	if i := slices.IndexFunc(c.leases, func(g leaseGhost) bool { return g.id == int64(op.LeaseID()) }); i >= 0 {
		c.leases[i].revoking = true
	}
}

// revokedByClient reports whether the entry may have been proposed by a client's LeaseRevoke.
func (c *Checker) revokedByClient() bool {
	return slices.ContainsFunc(c.view().Ops, func(o *api.Op) bool {
		return o.Kind() == opcode.ClientLeaseRevoke && (o.ID == c.e.Op || o.State != api.OpDone)
	})
}

// checkPromote checks that a newly promoted lessor gives no lease more than its checkpointed TTL plus an election
// timeout.
func (c *Checker) checkPromote(v *state.MemberView) {
	t := &c.view().Config.Timing
	grace := int64(clock.Time(t.ElectionMin)*t.Tick/clock.Second) + 2
	for _, l := range v.LeaseList(c.e.At) {
		if g := c.lease(int64(l.ID)); g.left > 0 && l.Remaining > g.left+grace {
			c.violate(
				LeaseExtended,
				Violation{Member: v.ID, Text: leaseName(int64(l.ID)), N: int(l.Remaining), Total: int(g.left)},
			)
		}
	}
}

// checkOrphans checks that no key in a recovered store is attached to a missing lease. Such a key would never expire.
func (c *Checker) checkOrphans(v *state.MemberView) {
	if v.Store == nil {
		return
	}
	m, orphans := c.member(v.ID), []string(nil)
	for _, h := range v.Store.Keys(v.Store.Len()) {
		if kv, ok := v.Store.Get(h.Key, 0); ok && kv.Lease != 0 && !v.HasLease(kv.Lease) {
			orphans = append(orphans, h.Key)
			if !slices.Contains(m.orphans, h.Key) {
				c.violate(KeyOutlivesLease, Violation{Member: v.ID, Text: h.Key})
			}
		}
	}
	m.orphans = orphans
}

// checkKeysDeleted checks that a member deleted the keys of a lease that it has just revoked.
func (c *Checker) checkKeysDeleted(v *state.MemberView, g *leaseGhost) {
	m := c.member(v.ID)
	for _, key := range g.keys {
		kv, ok := v.Store.Get(string(key), 0)
		if ok && kv.Lease == g.id && !v.HasLease(g.id) && !slices.Contains(m.orphans, string(key)) {
			m.orphans = append(slices.Clip(m.orphans), string(key))
			c.violate(KeyOutlivesLease, Violation{Member: v.ID, Text: string(key)})
		}
	}
}

func leaseName(id int64) string { return fmt.Sprintf("%016x", uint64(id)) }
