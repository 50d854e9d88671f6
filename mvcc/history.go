package mvcc

import (
	"bytes"
	"slices"
	"sort"
)

// blockEvents is the number of events at which a history block is sealed.
const blockEvents = 64

// history holds all uncompacted changes in memory, with their values, for use by views. Blocks are append-only and
// shared by views and clones. A main revision never spans two blocks.
type history struct {
	sealed []block
	tail   block
}

// block is a sequence of changes. subs[i] is the sub revision of events[i].
type block struct {
	events []Event
	subs   []int64
	sum    digest // sum of the digests of the changes

	values []interned // the large keys and values of the changes
	bytes  int64      // total length of all keys and values
}

func (b block) len() int { return len(b.events) }

func (b block) clip() block {
	return block{slices.Clip(b.events), slices.Clip(b.subs), b.sum, slices.Clip(b.values), b.bytes}
}

func (b block) rev(i int) Revision { return Revision{b.events[i].KV.ModRevision, b.subs[i]} }

// share returns a copy for a view or a clone. Appending to either does not affect the other.
func (h *history) share() history {
	return history{sealed: slices.Clip(h.sealed), tail: h.tail.clip()}
}

// append adds a change with its digest. It replaces a large key or value in c by its interned copy.
func (h *history) append(c *change, d digest) {
	if h.tail.events == nil {
		capacity := blockEvents
		if n := len(h.sealed); n > 0 { // large transactions overfill blocks and tend to recur
			capacity = max(capacity, h.sealed[n-1].len())
		}
		h.tail = block{events: make([]Event, 0, capacity), subs: make([]int64, 0, capacity)}
	}
	c.KV.Key, c.KV.Value = h.tail.pin(c.KV.Key), h.tail.pin(c.KV.Value)
	h.tail.bytes += int64(len(c.KV.Key) + len(c.KV.Value))
	h.tail.events = append(h.tail.events, c.Event)
	h.tail.subs = append(h.tail.subs, c.rev.Sub)
	h.tail.sum += d
}

// seal starts a new block if the tail is full. It must be called only between transactions.
func (h *history) seal() {
	if h.tail.len() >= blockEvents {
		h.sealed = append(h.sealed, h.tail.clip())
		h.tail = block{}
	}
}

// find returns the last change of key in a main revision.
func (h *history) find(key []byte, main int64) (Event, bool) {
	events := h.tail.events
	if len(events) == 0 || events[0].KV.ModRevision > main {
		i := sort.Search(len(h.sealed), func(i int) bool { return h.sealed[i].events[0].KV.ModRevision > main })
		if i == 0 {
			return Event{}, false
		}
		events = h.sealed[i-1].events
	}
	i := sort.Search(len(events), func(i int) bool { return events[i].KV.ModRevision > main })
	for i--; i >= 0 && events[i].KV.ModRevision == main; i-- {
		if bytes.Equal(events[i].KV.Key, key) {
			return events[i], true
		}
	}
	return Event{}, false
}

// newest returns up to n of the newest changes, oldest first.
func (h *history) newest(n int) []Event {
	var blocks [][]Event
	have := 0
	for i := len(h.sealed); i >= 0 && have < n; i-- {
		events := h.tail.events
		if i < len(h.sealed) {
			events = h.sealed[i].events
		}
		events = events[max(0, len(events)-(n-have)):]
		blocks = append(blocks, events)
		have += len(events)
	}
	slices.Reverse(blocks)
	return slices.Concat(blocks...)
}

// between returns the changes of the main revisions first to last, oldest first.
func (h *history) between(first, last int64) (out []Event) {
	i := sort.Search(len(h.sealed), func(i int) bool {
		events := h.sealed[i].events
		return events[len(events)-1].KV.ModRevision >= first
	})
	for _, b := range append(slices.Clip(h.sealed[i:]), h.tail) {
		for _, e := range b.events {
			switch rev := e.KV.ModRevision; {
			case rev > last:
				return out
			case rev >= first:
				out = append(out, e)
			}
		}
	}
	return out
}

// compact returns the history without the changes up to rev that are not in kept, and the digest of the removed
// changes. Blocks after rev remain shared.
func (h *history) compact(rev int64, kept revisions) (n history, dropped digest) {
	for i, b := range append(slices.Clip(h.sealed), h.tail) {
		if b.len() == 0 {
			continue
		}
		if b.rev(0).Main > rev {
			if n.tail.len() > 0 {
				n.sealed = append(n.sealed, n.tail)
			}
			n.sealed = append(n.sealed, h.sealed[min(i, len(h.sealed)):]...)
			n.tail = h.tail
			return n, dropped
		}
		last := b.rev(b.len() - 1)
		if kept = kept.from(b.rev(0)); last.Main <= rev && (len(kept) == 0 || kept[0].Compare(last) > 0) {
			dropped += b.sum
			continue
		}
		dropped += n.take(b, rev, kept)
	}
	return n, dropped
}

// take appends the changes of b that survive a compaction, and returns the digest of the others.
func (h *history) take(b block, rev int64, kept revisions) (dropped digest) {
	for i, e := range b.events {
		c := change{b.rev(i), e}
		d := digest(0).change(&c)
		if c.rev.Main <= rev && !kept.advanceTo(c.rev) {
			dropped += d
			continue
		}
		if i == 0 || b.events[i-1].KV.ModRevision != c.rev.Main {
			h.seal()
		}
		h.append(&c, d)
	}
	return dropped
}
