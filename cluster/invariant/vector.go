package invariant

import "slices"

const (
	partItems = 64
	// retained is the number of recent entries, revisions and requests that a Checker tracks. It bounds memory and
	// per-event cost in long runs. With default flags, a member's log has at most about 15,000 entries.
	retained = 1 << 16
)

// vector is a sparse, copy-on-write array that retains only the items near the highest index written.
type vector[T any] struct {
	parts []*part[T]
	gone  uint64 // number of evicted parts
	owner *int   // parts with this owner can be modified in place
}

type part[T any] struct {
	owner *int
	items [partItems]T
}

// evicted reports whether item i is no longer retained.
func (v *vector[T]) evicted(i uint64) bool { return i < v.first() }

// first returns the lowest retained index.
func (v *vector[T]) first() uint64 { return v.gone * partItems }

// get returns item i, or the zero value if it was never written or has been evicted.
func (v *vector[T]) get(i uint64) (item T) {
	if p := i/partItems - v.gone; !v.evicted(i) && p < uint64(len(v.parts)) && v.parts[p] != nil {
		return v.parts[p].items[i%partItems]
	}
	return item
}

// at returns a pointer for modifying item i. Writes to an evicted item are discarded.
func (v *vector[T]) at(i uint64) *T {
	if v.evicted(i) {
		return new(T)
	}
	if v.owner == nil {
		v.owner = new(int)
	}
	p := v.grow(i / partItems)
	switch have := v.parts[p]; {
	case have == nil:
		v.parts[p] = &part[T]{owner: v.owner}
	case have.owner != v.owner:
		v.parts[p] = &part[T]{owner: v.owner, items: have.items}
	}
	return &v.parts[p].items[i%partItems]
}

// grow extends v to include the block of items numbered part, evicts blocks that are too old, and returns the block's
// index in v.parts.
func (v *vector[T]) grow(part uint64) uint64 {
	if most := uint64(retained / partItems); part >= v.gone+most {
		forget := part - v.gone - most + 1
		n := min(forget, uint64(len(v.parts)))
		clear(v.parts[:n])
		v.parts, v.gone = v.parts[n:], v.gone+forget
	}
	for part >= v.gone+uint64(len(v.parts)) {
		v.parts = append(v.parts, nil)
	}
	return part - v.gone
}

func (v *vector[T]) clone() vector[T] {
	v.owner = new(int)
	return vector[T]{parts: slices.Clone(v.parts), gone: v.gone, owner: new(int)}
}
