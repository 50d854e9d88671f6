package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
)

// EventHash returns a hash of all events so far. It is the same on every platform.
func (c *Cluster) EventHash() uint64 { return c.hash }

// StateHash returns a hash of the current state. It is the same on every platform.
func (c *Cluster) StateHash() uint64 {
	h := hashing.Hasher(c.config.Seed)
	h.Uint(uint64(c.now))
	h.Uint(c.events)
	if c.origin != nil {
		h.Uint(c.origin.EventID)
	}
	for _, it := range c.queue.Sorted() {
		if !c.stale(&it.Value) {
			hashScheduled(&h, &it)
		}
	}
	for i := range c.held {
		h.Message(c.held[i].Message)
	}
	c.net.HashInto(h.Uint)
	for _, m := range c.members {
		m.HashInto(&h)
		if at := c.externalURLs[m.ID()]; at != "" {
			h.Text(at)
		}
	}
	c.clients.HashInto(&h)
	c.hashFaults(&h)
	c.hashGenerators(&h)
	h.Uint(c.dropped ^ c.duplicated<<20 ^ c.delivered<<40)
	return uint64(h)
}

// hashScheduled hashes a queue entry without its sequence number. Only the order matters, and the caller has sorted the
// entries.
func hashScheduled(h *hashing.Hasher, it *clock.Item[event.ScheduledEvent]) {
	h.Uint(uint64(it.At))
	w := &it.Value
	h.Uint(uint64(w.Kind) | uint64(w.Member)<<8 | uint64(w.Incarnation)<<16 | uint64(w.Delivery)<<48)
	h.Uint(uint64(w.Op))
	h.Uint(w.Cause)
	h.Bool(w.Late)
	if w.Msg != nil {
		h.Message(w.Msg)
	}
}
