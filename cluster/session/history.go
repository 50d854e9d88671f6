package session

import (
	"slices"
	"weak"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

const (
	// chunkEvents is how many events are allocated at once. A chunk is never moved: a pointer to an event stays good.
	chunkEvents = 256
	// wholeChunks is how many of the newest chunks are kept as they are; older ones are packed.
	wholeChunks = 32
)

type chunk [chunkEvents]event.Event

// history is a list of events that grows at its end.
type history struct {
	blocks []block
	before int // events of the first block that are forgotten
	n      int
}

// block is one chunk of a history, whole or packed. What it points to never changes once the chunk is full, so that
// clones on other goroutines share it; the block itself belongs to one history.
type block struct {
	whole  *chunk              // nil: packed
	packed *packed             // nil: whole
	again  weak.Pointer[chunk] // of a packed one: the chunk, while a caller still has a pointer into it
	most   event.Level         // of its events
}

func (h *history) len() int { return h.n }

func (h *history) at(i int) *event.Event {
	i += h.before
	return &h.blocks[i/chunkEvents].open()[i%chunkEvents]
}

// drop forgets the first n events.
func (h *history) drop(n int) {
	h.before, h.n = h.before+n, h.n-n
	h.blocks = slices.Clone(h.blocks[h.before/chunkEvents:])
	h.before %= chunkEvents
}

// time is when event i was; a packed chunk tells without being opened.
func (h *history) time(i int) clock.Time {
	if b := &h.blocks[(h.before+i)/chunkEvents]; b.whole == nil {
		return b.packed.brief[(h.before+i)%chunkEvents].at
	}
	return h.at(i).At
}

// open returns the chunk. One that was packed is made again, unless a caller still has a pointer into it: the same
// event must have the same pointer.
func (b *block) open() *chunk {
	if b.whole != nil {
		return b.whole
	}
	if c := b.again.Value(); c != nil {
		return c
	}
	c := b.packed.unpack()
	b.again = weak.Make(c)
	return c
}

// next is the slot that commit makes part of the history; until then it may be written again.
func (h *history) next() *event.Event {
	if h.before+h.n == len(h.blocks)*chunkEvents {
		h.blocks = append(h.blocks, block{whole: new(chunk)})
		if old := len(h.blocks) - 1 - wholeChunks; old >= 0 {
			h.blocks[old].pack()
		}
	}
	return h.at(h.n)
}

func (h *history) commit() {
	b, e := &h.blocks[(h.before+h.n)/chunkEvents], h.at(h.n)
	b.most = max(b.most, e.Level)
	h.n++
}

func (b *block) pack() {
	if b.whole != nil {
		b.packed, b.again, b.whole = newPacked(b.whole), weak.Make(b.whole), nil
	}
}

// search looks for events, and for chunks that may hold one.
type search struct {
	in func(*block) bool
	is func(*event.Event) bool
}

// atLeast looks for what matters at least as much as level.
func atLeast(level event.Level) search {
	return search{
		in: func(b *block) bool { return b.most >= level },
		is: func(e *event.Event) bool { return e.Level >= level },
	}
}

// stops looks for the stops of the story. A packed chunk keeps them whole.
var stops = search{
	in: func(b *block) bool { return b.packed == nil || len(b.packed.whole) > 0 },
	is: func(e *event.Event) bool { return e.Milestone },
}

// last returns the last of the first n events that what matches, or -1.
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

// prefix returns a history of the first n events that may grow by itself. A chunk that is not full is copied at once:
// both histories write on behind it, and events that callers point to must not change.
func (h *history) prefix(n int) history {
	full := (h.before + n) / chunkEvents
	p := history{blocks: append([]block(nil), h.blocks[:full]...), before: h.before, n: n}
	if rest := (h.before + n) % chunkEvents; rest > 0 {
		last := block{whole: new(chunk), most: h.blocks[full].most}
		copy(last.whole[:rest], h.blocks[full].open()[:rest])
		p.blocks = append(p.blocks, last)
	}
	return p
}
