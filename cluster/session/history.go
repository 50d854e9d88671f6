package session

import (
	"slices"
	"weak"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

const (
	// chunkEvents is the number of events allocated at once. Chunks never move, so pointers to events stay valid.
	chunkEvents = 256
	// unpackedChunks is the number of recent chunks that are not packed.
	unpackedChunks = 32
)

type chunk [chunkEvents]event.Event

// history is an append-only list of events.
type history struct {
	blocks []block
	before int // number of trimmed events in the first block
	n      int
}

// block is one chunk of a history, packed or unpacked. A full chunk is immutable and can be shared with clones on other
// goroutines; the block itself belongs to one history.
type block struct {
	unpacked *chunk              // nil if packed
	packed   *packed             // nil if unpacked
	cached   weak.Pointer[chunk] // if packed: the unpacked chunk while it is still referenced
	maxLevel event.Level         // highest level of its events
}

func (h *history) len() int { return h.n }

func (h *history) at(i int) *event.Event {
	i += h.before
	return &h.blocks[i/chunkEvents].open()[i%chunkEvents]
}

// drop removes the first n events.
func (h *history) drop(n int) {
	h.before, h.n = h.before+n, h.n-n
	h.blocks = slices.Clone(h.blocks[h.before/chunkEvents:])
	if h.before %= chunkEvents; h.before > 0 {
		h.releaseDropped()
	}
}

// largeChunk is the size in bytes of the commands and entries above which trimmed events are cleared from their chunk.
const largeChunk = 1 << 20

// releaseDropped replaces the first chunk by a copy without its trimmed events, if these keep much memory alive. The
// remaining events of the chunk then change their address, as if they had been recorded anew.
func (h *history) releaseDropped() {
	first, size := h.blocks[0].open(), int64(0)
	for i := range first[:h.before] {
		if c := first[i].Command(); c != nil {
			size += commandBytes(c)
		}
		for _, m := range first[i].Sent {
			size += m.Size
			for k := range m.Entries {
				size += int64(len(m.Entries[k].Data))
			}
		}
	}
	if size < largeChunk {
		return
	}
	rest := new(chunk)
	for i := range rest {
		if rest[i].ID = first[i].ID; i >= h.before {
			rest[i] = first[i]
		}
	}
	h.blocks[0] = block{unpacked: rest, maxLevel: h.blocks[0].maxLevel}
}

// time returns the time of event i without unpacking its chunk.
func (h *history) time(i int) clock.Time {
	if b := &h.blocks[(h.before+i)/chunkEvents]; b.unpacked == nil {
		return b.packed.brief[(h.before+i)%chunkEvents].at
	}
	return h.at(i).At
}

// open returns the chunk, unpacking it if necessary. It reuses a chunk that is still referenced, because an event must
// keep the same address.
func (b *block) open() *chunk {
	if b.unpacked != nil {
		return b.unpacked
	}
	if c := b.cached.Value(); c != nil {
		return c
	}
	c := b.packed.unpack()
	b.cached = weak.Make(c)
	return c
}

// next returns the slot for the next event. The slot can be overwritten until commit is called.
func (h *history) next() *event.Event {
	if h.before+h.n == len(h.blocks)*chunkEvents {
		h.blocks = append(h.blocks, block{unpacked: new(chunk)})
		if old := len(h.blocks) - 1 - unpackedChunks; old >= 0 {
			h.blocks[old].pack()
		}
	}
	return h.at(h.n)
}

func (h *history) commit() {
	b, e := &h.blocks[(h.before+h.n)/chunkEvents], h.at(h.n)
	b.maxLevel = max(b.maxLevel, e.Level)
	h.n++
}

func (b *block) pack() {
	if b.unpacked != nil {
		b.packed, b.cached, b.unpacked = newPacked(b.unpacked), weak.Make(b.unpacked), nil
	}
}

// search is a filter for events. Its function is matches a single event, and its function in reports whether a block
// can contain a match, so that other blocks need not be unpacked.
type search struct {
	in func(*block) bool
	is func(*event.Event) bool
}

// atLeast matches events of the given level or higher.
func atLeast(level event.Level) search {
	return search{
		in: func(b *block) bool { return b.maxLevel >= level },
		is: func(e *event.Event) bool { return e.Level >= level },
	}
}

// milestones is the search for milestone events. It needs no unpacking, because a packed chunk stores these events in
// full.
var milestones = search{
	in: func(b *block) bool { return b.packed == nil || len(b.packed.whole) > 0 },
	is: func(e *event.Event) bool { return e.Milestone },
}

// last returns the index of the last match among the first n events, or -1.
func (h *history) last(n int, what search) int {
	for i := h.before + n - 1; i >= h.before; i-- {
		if b := &h.blocks[i/chunkEvents]; !what.in(b) {
			i -= i % chunkEvents
		} else if what.is(&b.open()[i%chunkEvents]) {
			return i - h.before
		}
	}
	return -1
}

// prefix returns an independent history of the first n events. Full chunks are shared. A partly filled chunk is copied,
// because both histories will append to their last chunk, and events that callers point to must not change.
func (h *history) prefix(n int) history {
	full := (h.before + n) / chunkEvents
	p := history{blocks: append([]block(nil), h.blocks[:full]...), before: h.before, n: n}
	if rest := (h.before + n) % chunkEvents; rest > 0 {
		last := block{unpacked: new(chunk), maxLevel: h.blocks[full].maxLevel}
		copy(last.unpacked[:rest], h.blocks[full].open()[:rest])
		p.blocks = append(p.blocks, last)
	}
	return p
}
