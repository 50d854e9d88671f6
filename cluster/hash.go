package cluster

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

// EventHash is a fingerprint of the whole history of events so far, the same on every machine.
func (c *Cluster) EventHash() uint64 { return c.hash }

// StateHash is a fingerprint of the whole present state.
func (c *Cluster) StateHash() uint64 {
	h := event.Fingerprint(c.config.Seed)
	h.Num(uint64(c.now))
	h.Num(c.events)
	if c.origin != nil {
		h.Num(c.origin.EventID)
	}
	for _, it := range c.queue.Sorted() {
		if !c.stale(&it.What) {
			mixItem(&h, &it)
		}
	}
	for i := range c.held {
		h.Message(c.held[i].Message)
	}
	c.net.Mix(h.Num)
	for _, m := range c.members {
		m.Mix(&h)
		if at := c.given[m.ID()]; at != "" {
			h.Text(at)
		}
	}
	c.clients.Mix(&h)
	h.Num(c.dropped ^ c.duplicated<<20 ^ c.delivered<<40)
	return uint64(h)
}

// mixItem leaves sequence numbers out: only the order counts, and Sorted has put them in it.
func mixItem(h *event.Fingerprint, it *clock.Item[event.Due]) {
	h.Num(uint64(it.At))
	w := &it.What
	h.Num(uint64(w.Kind) | uint64(w.Member)<<8 | uint64(w.Inc)<<16 | uint64(w.Fate)<<48)
	h.Num(uint64(w.Op))
	h.Num(w.Cause)
	h.Flag(w.Late)
	if w.Msg != nil {
		h.Message(w.Msg)
	}
}
