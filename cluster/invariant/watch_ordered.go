package invariant

import (
	"bytes"
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// watchGhost tracks the last revision delivered by a watch.
type watchGhost struct {
	op    api.OpID
	rev   int64
	begun bool // whether the start revision is known

	foreign bool // whether a member with another cluster ID served the watch, which makes rev meaningless
}

// observeForeignWatch marks a watch that is served by a member of another cluster.
func (c *Checker) observeForeignWatch() {
	if c.e.Op == 0 {
		return
	}
	if op := c.operation(c.e.Op); op != nil && op.Mode() == api.Streaming {
		c.watch(op.ID).foreign = true
	}
}

// checkWatchBatch checks that the events in a batch are ordered, unique and newer than all earlier ones. A batch ends
// at a revision boundary, so the next must start at a higher revision.
func (c *Checker) checkWatchBatch() {
	op, acked := c.operation(c.e.Op), c.e.ClientResult()
	if op == nil || len(op.Received) < acked.N || acked.N == 0 && c.e.Err != "" {
		return
	}
	w := c.watch(op.ID)
	if w.foreign {
		return
	}
	upTo := acked.Rev // a batch without events is a progress notification
	if acked.N > 0 {
		fresh := op.Received[len(op.Received)-acked.N:]
		if first := fresh[0].KV.ModRevision; first <= w.rev {
			c.violate(WatchOutOfOrder, Violation{Client: op.Client(), Rev: first, Conflict: uint64(w.rev)})
		}
		for i := 1; i < len(fresh); i++ {
			c.checkWatchOrder(op, &fresh[i-1], &fresh[i])
		}
		upTo = fresh[len(fresh)-1].KV.ModRevision
	}
	c.checkWatchComplete(op, w, upTo)
	w.rev = max(w.rev, upTo)
}

func (c *Checker) checkWatchOrder(op *api.Op, a, b *mvcc.Event) {
	switch {
	case a.KV.ModRevision > b.KV.ModRevision:
		c.violate(WatchOutOfOrder, Violation{
			Client: op.Client(), Rev: b.KV.ModRevision, Conflict: uint64(a.KV.ModRevision),
		})
	case a.KV.ModRevision == b.KV.ModRevision && bytes.Equal(a.KV.Key, b.KV.Key):
		c.violate(WatchDuplicate, Violation{Client: op.Client(), Rev: b.KV.ModRevision, Text: string(b.KV.Key)})
	}
}

// watch returns the ghost state of a watch, creating it if necessary. The ghost state is dropped once the watch's
// operation has been evicted.
func (c *Checker) watch(id api.OpID) *watchGhost {
	find := func() (int, bool) {
		return slices.BinarySearchFunc(c.watches, id, func(w watchGhost, id api.OpID) int { return cmp.Compare(w.op, id) })
	}
	i, ok := find()
	if !ok {
		if len(c.watches)%64 == 63 {
			c.watches = slices.DeleteFunc(c.watches, func(w watchGhost) bool { return c.operation(w.op) == nil })
			i, _ = find()
		}
		c.watches = slices.Insert(c.watches, i, watchGhost{op: id})
	}
	return &c.watches[i]
}
