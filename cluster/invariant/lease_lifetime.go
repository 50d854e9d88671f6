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

// leaseGhost is what clients and members were promised about one lease.
type leaseGhost struct {
	id    int64
	until clock.Time // a client was promised that it lives so long; 0: no promise was made
	left  int64      // seconds left at the last checkpoint that was applied; 0: none
	keys  [][]byte   // that were ever attached to it
	ended uint64     // the event in which a member ended it; 0: it lives
	entry raft.Index // that ended it last: a member that applies that late does not end a new lease with the same ID
	given bool       // up by a real program, whose request may take effect when nobody remembers it any more
}

// lease returns the ghost of a lease.
func (c *Checker) lease(id int64) *leaseGhost {
	find := func() (int, bool) {
		return slices.BinarySearchFunc(c.leases, id, func(g leaseGhost, id int64) int { return cmp.Compare(g.id, id) })
	}
	i, ok := find()
	if !ok {
		if len(c.leases)%64 == 63 { // by now all members have ended what one of them ended so long ago
			c.leases = slices.DeleteFunc(c.leases, func(g leaseGhost) bool {
				return g.ended > 0 && g.ended+remembered < c.e.ID
			})
			i, _ = find()
		}
		c.leases = slices.Insert(c.leases, i, leaseGhost{id: id})
	}
	return &c.leases[i]
}

// learns takes in what an entry has changed, and which keys it attached to leases.
func (c *Checker) learns(changes []mvcc.Event) {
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

// promised notes an answer that tells a client how long its lease lives. The time counts from the moment at which the
// lease was asked for or renewed, and not from when the answer arrives: members and the client may be slow or paused
// then. The leader that renewed it may have been replaced without knowing, for an election timeout longer than the next
// one adds (etcd's Promote).
func (c *Checker) promised() {
	op := c.operation(c.e.Op)
	if op == nil || op.Lease == nil || op.Lease.TTL <= 0 {
		return
	}
	from := op.Called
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

// leased looks at an entry about leases.
func (c *Checker) leased() {
	e, applied := c.e, c.e.Applied()
	if !applied.LessorPromoted && len(e.Leases) == 0 {
		return
	}
	v := c.view().Members[e.Member-1]
	switch {
	case applied.LessorPromoted:
		c.counted(v)
	case applied.LeasesExpired:
		for _, id := range e.Leases {
			c.ends(int64(id))
			c.outlives(v, c.lease(int64(id)))
		}
	default:
		for _, l := range v.LeaseList(e.At) {
			if slices.Contains(e.Leases, l.ID) {
				c.lease(int64(l.ID)).left = l.Checkpoint
			}
		}
	}
}

// ends checks that a lease that no client revoked lived as long as a client was told. Clocks that were made to run fast
// may break the promise.
func (c *Checker) ends(id int64) {
	g, entry := c.lease(id), c.e.Applied().Index
	if entry != 0 && entry <= g.entry && g.ended > c.since {
		return
	}
	early := c.e.At < g.until && !c.clocksDiffer && !g.given && !c.revokedByClient()
	*g = leaseGhost{id: id, keys: g.keys, ended: c.e.ID, entry: entry}
	if early {
		c.violate(LeaseEndsEarly, Violation{Text: leaseName(id)})
	}
}

// givesUp notes that a real program asks for the end of a lease.
func (c *Checker) givesUp() {
	op := c.operation(c.e.Op)
	if op == nil || !op.Caller.External() || op.Kind() != opcode.ClientLeaseRevoke {
		return
	}
	if i := slices.IndexFunc(c.leases, func(g leaseGhost) bool { return g.id == int64(op.LeaseID()) }); i >= 0 {
		c.leases[i].given = true
	}
}

// revokedByClient says whether the entry is, or may be, the request of a client.
func (c *Checker) revokedByClient() bool {
	return slices.ContainsFunc(c.view().Ops, func(o *api.Op) bool {
		return o.Kind() == opcode.ClientLeaseRevoke && (o.ID == c.e.Op || o.State != api.OpDone)
	})
}

// counted checks that a leader which begins to count gives no lease more than the last checkpoint has left of it, and
// the time of an election.
func (c *Checker) counted(v *state.MemberView) {
	t := &c.view().Config.Timing
	grace := int64(clock.Time(t.ElectionMin)*t.Tick/clock.Second) + 2
	for _, l := range v.LeaseList(c.e.At) {
		if g := c.lease(int64(l.ID)); g.left > 0 && l.Remaining > g.left+grace {
			c.violate(
				LeaseGrows,
				Violation{Member: v.ID, Text: leaseName(int64(l.ID)), N: int(l.Remaining), Of: int(g.left)},
			)
		}
	}
}

// attached checks that no key of a member that begins with what it found has a lease that is gone: it would never die.
func (c *Checker) attached(v *state.MemberView) {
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

// outlives checks that the keys of a lease which a member has just ended are gone there.
func (c *Checker) outlives(v *state.MemberView, g *leaseGhost) {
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
