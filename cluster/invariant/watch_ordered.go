package invariant

import (
	"bytes"
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// watchGhost is how far a watch has delivered.
type watchGhost struct {
	op    api.OpID
	rev   int64
	begun bool // it is known from where on it is to deliver everything

	misled bool // a member of another cluster has told it of revisions there: where it goes on is not known
}

// misleads notes that a member of another cluster tells a watching client something.
func (c *Checker) misleads() {
	if c.e.Op == 0 {
		return
	}
	if op := c.operation(c.e.Op); op != nil && op.Mode() == api.Streaming {
		c.watch(op.ID).misled = true
	}
}

// delivers checks a batch that reaches a watching client: everything in it is newer than what came before, ordered, and
// no change comes twice. A batch ends with a whole revision, so the next one begins with a later revision.
func (c *Checker) delivers() {
	op, told := c.operation(c.e.Op), c.e.ClientResult()
	if op == nil || len(op.Received) < told.N || told.N == 0 && c.e.Err != "" {
		return
	}
	w := c.watch(op.ID)
	if w.misled {
		return
	}
	upTo := told.Rev // without events this is progress: all up to here has come
	if told.N > 0 {
		fresh := op.Received[len(op.Received)-told.N:]
		if first := fresh[0].KV.ModRevision; first <= w.rev {
			c.violate(WatchGoesBack, Violation{Client: op.Client(), Rev: first, Other: uint64(w.rev)})
		}
		for i := 1; i < len(fresh); i++ {
			c.follows(op, &fresh[i-1], &fresh[i])
		}
		upTo = fresh[len(fresh)-1].KV.ModRevision
	}
	c.misses(op, w, upTo)
	w.rev = max(w.rev, upTo)
}

func (c *Checker) follows(op *api.Op, a, b *mvcc.Event) {
	switch {
	case a.KV.ModRevision > b.KV.ModRevision:
		c.violate(WatchGoesBack, Violation{
			Client: op.Client(), Rev: b.KV.ModRevision, Other: uint64(a.KV.ModRevision),
		})
	case a.KV.ModRevision == b.KV.ModRevision && bytes.Equal(a.KV.Key, b.KV.Key):
		c.violate(WatchRepeats, Violation{Client: op.Client(), Rev: b.KV.ModRevision, Text: string(b.KV.Key)})
	}
}

// watch returns the ghost of a watch. Ghosts are in order of their requests, and go when those are forgotten.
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
