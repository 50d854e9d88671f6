package session

import (
	"errors"
	"slices"

	"etcdscope/cluster"
	"etcdscope/cluster/invariant"
)

const (
	// checkpointEvery is the number of events between the checkpoints taken while recording.
	checkpointEvery = 1024
	// maxTransient is the maximum number of transient checkpoints, which seeks create to speed up later seeks.
	maxTransient = 12
)

// checkpoint is the state of the cluster right after an event. Seeks clone it and replay from there.
type checkpoint struct {
	pos     uint64
	sim     *cluster.Cluster
	checker *invariant.Checker // invariant checker's state at pos, or nil if unknown
	bytes   int64
	charged int64 // branch.charged at pos, unless the checkpoint is transient
	// transient is set if a seek created the checkpoint. Such checkpoints are evicted in LRU order.
	transient bool
	// pinned is set if the history window may later start at this checkpoint; see trimToSize.
	pinned bool
	used   uint64 // checkpointCache.clock at the last use
}

// checkpointCache keeps the memory used by all checkpoints within a budget.
type checkpointCache struct {
	budget    int64
	total     int64
	clock     uint64
	transient int
	step      uint64 // number of events between possible window starts
}

// isWindowStart reports whether the history window may eventually start at pos.
func (t *checkpointCache) isWindowStart(pos uint64) bool { return pos%t.step == 0 }

// nearest returns the latest checkpoint of b or an ancestor at or before event id, or nil. If checked is true, it only
// considers checkpoints that include the invariant checker's state.
func (b *branch) nearest(id uint64, checked bool) *checkpoint {
	for ; b != nil; b = b.parent {
		for _, c := range slices.Backward(b.checkpoints) {
			if c.pos <= id && (!checked || c.checker != nil) {
				return c
			}
		}
		id = min(id, b.forkAt)
	}
	return nil
}

// find returns the index of position id in b.checkpoints and whether a checkpoint exists there.
func (b *branch) find(id uint64) (int, bool) {
	return slices.BinarySearchFunc(b.checkpoints, id, func(c *checkpoint, id uint64) int {
		switch {
		case c.pos < id:
			return -1
		case c.pos > id:
			return 1
		}
		return 0
	})
}

// keep adds the checkpoint c to the branch that recorded event c.pos. It returns false if that position already has a
// checkpoint. If others must be evicted to make room, those near the current position, now, are kept longest.
func (t *checkpointCache) keep(branches []*branch, line *branch, c *checkpoint, now uint64) bool {
	b := line.owner(c.pos)
	i, found := b.find(c.pos)
	if found {
		return false
	}
	b.checkpoints = slices.Insert(b.checkpoints, i, c)
	c.bytes = c.sim.Bytes()
	t.total += c.bytes
	t.touch(c)
	if c.transient {
		t.transient++
	}
	for t.transient > maxTransient {
		t.evictTransient(branches)
	}
	for t.total > t.budget && t.thin(branches, line, now) {
	}
	return true
}

func (t *checkpointCache) touch(c *checkpoint) {
	t.clock++
	c.used = t.clock
}

func (t *checkpointCache) evictTransient(branches []*branch) {
	var at *branch
	var oldest *checkpoint
	for _, b := range branches {
		for _, c := range b.checkpoints {
			if c.transient && (oldest == nil || c.used < oldest.used) {
				at, oldest = b, c
			}
		}
	}
	t.remove(at, oldest)
}

// thin evicts one checkpoint and reports whether it could. It picks the checkpoint whose removal leaves the smallest
// gap relative to the distance from the current position, now. Checkpoints thus get sparser with distance. Those at
// which the history window may later start are never evicted.
func (t *checkpointCache) thin(branches []*branch, line *branch, now uint64) bool {
	var at *branch
	var victim *checkpoint
	least := 0.0
	for _, b := range branches {
		reach := line.reach(b)
		for i, c := range b.checkpoints {
			if t.isWindowStart(c.pos) || c.pinned || c.used == t.clock {
				continue
			}
			before, after := b.forkAt, b.end()
			if i > 0 {
				before = b.checkpoints[i-1].pos
			}
			if i+1 < len(b.checkpoints) {
				after = b.checkpoints[i+1].pos
			}
			score := float64(
				after-before+1,
			) / float64(
				distance(c.pos, now)+distance(min(c.pos, reach), c.pos)+checkpointEvery,
			)
			if victim == nil || score < least {
				at, victim, least = b, c, score
			}
		}
	}
	if victim == nil {
		return false
	}
	t.remove(at, victim)
	return true
}

// reach returns the last event that b shares with other, or 0 if other is neither b nor an ancestor.
func (b *branch) reach(other *branch) uint64 {
	limit := b.end()
	for ; b != nil; b = b.parent {
		if b == other {
			return limit
		}
		limit = min(limit, b.forkAt)
	}
	return 0
}

func distance(a, b uint64) uint64 { return max(a, b) - min(a, b) }

// remove deletes a checkpoint. A failure to close it only leaks a file descriptor until the session is closed.
func (t *checkpointCache) remove(b *branch, c *checkpoint) {
	t.take(b, c)
	_ = c.sim.Close()
}

// take removes c from the cache without closing its cluster, which the caller then owns.
func (t *checkpointCache) take(b *branch, c *checkpoint) {
	b.checkpoints = slices.DeleteFunc(b.checkpoints, func(o *checkpoint) bool { return o == c })
	t.total -= c.bytes
	if c.transient {
		t.transient--
	}
}

// clear drops all checkpoints of a branch.
func (t *checkpointCache) clear(b *branch) error {
	var problems []error
	for _, c := range b.checkpoints {
		t.total -= c.bytes
		if c.transient {
			t.transient--
		}
		problems = append(problems, c.sim.Close())
	}
	b.checkpoints = nil
	return errors.Join(problems...)
}
