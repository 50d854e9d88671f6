package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

// noteLock records that a client acquired or lost a lock. Client elections are ignored.
func (r *Reader) noteLock(s *Instant, e *event.Event) {
	o := find(s.View, e.Lock.Op)
	if o == nil || e.Lock.Election {
		return
	}
	m := Situation{Client: o.Client(), Value: Value{Key: o.LockName()}}
	switch e.Lock.State {
	case api.LockHeld:
		m.Kind = LockAcquired
		if both, ok := r.conn.rivals(o); ok {
			m = both
		}
	case api.LockLost:
		m.Kind = LockLost
	default:
		return
	}
	r.note(e, m)
}

// twoHolders finds a lock that two clients both believe they hold.
func (g *Connectivity) twoHolders() (Situation, bool) {
	for _, o := range g.View.Ops {
		if m, ok := g.rivals(o); ok {
			return m, true
		}
	}
	return Situation{}, false
}

// rivals reports whether another client also believes that it holds the lock of o.
func (g *Connectivity) rivals(o *api.Op) (Situation, bool) {
	if !holds(o) {
		return Situation{}, false
	}
	for _, x := range g.View.Ops {
		if holds(x) && x.Client() != o.Client() && x.LockName() == o.LockName() {
			a, b := min(o.Client(), x.Client()), max(o.Client(), x.Client())
			return Situation{Kind: TwoLockHolders, Client: a, N: b, Value: Value{Key: o.LockName()}}, true
		}
	}
	return Situation{}, false
}

// deadlock finds two clients that are each next in line for a lock that the other holds.
func (g *Connectivity) deadlock() (Situation, bool) {
	for _, a := range g.View.Ops {
		theirs := g.awaited(a)
		if theirs == nil || theirs.Client() <= a.Client() {
			continue
		}
		for _, b := range g.View.Ops {
			if mine := g.awaited(b); mine != nil && b.Client() == theirs.Client() && mine.Client() == a.Client() {
				return Situation{
					Kind: Deadlock, Client: a.Client(), N: b.Client(),
					Value: Value{Key: mine.LockName()}, Replacement: Value{Key: theirs.LockName()},
				}, true
			}
		}
	}
	return Situation{}, false
}

// awaited returns the lock operation directly ahead of the waiting operation o in the queue. It returns nil if that
// operation does not hold the lock.
func (g *Connectivity) awaited(o *api.Op) *api.Op {
	if o.Kind() != opcode.ClientLock || o.Contender == nil || o.Contender.State != api.LockWaiting {
		return nil
	}
	if before := g.View.Predecessor(o); before != nil && holds(before) {
		return before
	}
	return nil
}

// holds reports whether o is a lock operation whose client believes that it holds the lock.
func holds(o *api.Op) bool { return o.Kind() == opcode.ClientLock && o.HoldsLock() }

// has reports whether a client believes that it holds the named lock.
func (g *Connectivity) has(client int, name string) bool {
	return slices.ContainsFunc(g.View.Ops, func(o *api.Op) bool {
		return holds(o) && o.Client() == client && o.LockName() == name
	})
}

// overdue returns a LockExpired situation for the client that still believes it holds a lock under the given lease.
func (g *Connectivity) overdue(lease int64) (Situation, bool) {
	for _, o := range g.View.Ops {
		if holds(o) && int64(o.Contender.Lease) == lease {
			return Situation{Kind: LockExpired, Client: o.Client(), Value: Value{Key: o.LockName()}}, true
		}
	}
	return Situation{}, false
}

// clientPaused reports whether a client is paused.
func (g *Connectivity) clientPaused(client int) bool {
	for _, c := range g.View.Clients {
		if c.ID == client {
			return c.Paused
		}
	}
	return false
}

// ExpiringLease returns a paused client whose lease is no longer kept alive, and the granted TTL in seconds. It returns
// 0, 0 if there is none.
func ExpiringLease(v *state.View) (client int, ttl int64) {
	lead := v.Leader()
	for _, c := range v.Clients {
		if !c.Paused || lead == nil {
			continue
		}
		for _, o := range v.Ops {
			id := o.LeaseID()
			switch {
			case o.Client() != c.ID:
				continue
			case o.Contender != nil:
				id = o.Contender.Lease
			case o.Kind() != opcode.ClientLeaseKeepAlive || o.State != api.OpPending:
				continue
			}
			if _, ttl, lives := lead.LeaseTTL(v, id); lives && id != 0 {
				return c.ID, ttl
			}
		}
	}
	return 0, 0
}
