package invariant

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
)

// guardedWrite is a write by a client that believed it held a lock.
type guardedWrite struct {
	op    api.OpID
	lock  string
	token int64
}

// lockGhost is the latest applied write under a lock.
type lockGhost struct {
	lock       string
	token, rev int64
}

// observeGuardedWrite records the fencing token of a write under a lock.
func (c *Checker) observeGuardedWrite() {
	if c.e.StartedOps() == (api.OpRange{}) {
		return
	}
	op := c.operation(c.e.Op)
	if op == nil {
		return
	}
	if put, ok := op.Body.(*api.Put); ok && put.Holder != nil {
		lock := put.Holder.Key[:strings.LastIndexByte(put.Holder.Key, '/')]
		c.guarded = append(c.guarded, guardedWrite{op.ID, lock, put.Holder.Token})
	}
}

// checkFencing checks that the fencing tokens of applied writes never decrease. Every member applies each write, so the
// write's revision is used to check it only once.
func (c *Checker) checkFencing() {
	applied := c.e.Applied()
	if c.e.Op == 0 || applied.N == 0 {
		return
	}
	i, ok := slices.BinarySearchFunc(c.guarded, c.e.Op, func(w guardedWrite, op api.OpID) int {
		return cmp.Compare(w.op, op)
	})
	if !ok {
		return
	}
	w := &c.guarded[i]
	at := slices.IndexFunc(c.locks, func(g lockGhost) bool { return g.lock == w.lock })
	if at < 0 {
		at = len(c.locks)
		c.locks = append(c.locks, lockGhost{lock: w.lock})
	}
	g := &c.locks[at]
	switch {
	case applied.Rev <= g.rev:
	case w.token < g.token:
		c.violate(StaleLockWrite, Violation{
			Client: c.operation(w.op).Client(), Text: w.lock, N: int(w.token), Total: int(g.token),
		})
		g.rev = applied.Rev
	default:
		g.token, g.rev = w.token, applied.Rev
	}
}
