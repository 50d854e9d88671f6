package mvcc

import (
	"unique"
	"unsafe"
)

// All members of a simulated cluster live in one process and hold mostly the same values and pages. Interning stores
// equal bytes once, which is what lets several members reach their quota within the memory of a laptop.

// minInterned is the length in bytes below which a copy is cheaper than interning.
const minInterned = 512

// interned keeps interned bytes available to later calls of intern. The bytes themselves stay valid without it.
type interned = unique.Handle[string]

// intern returns an immutable copy of b that is shared with all other interned copies of the same bytes.
func intern(b []byte) ([]byte, interned) {
	h := unique.Make(unsafe.String(unsafe.SliceData(b), len(b))) //nolint:gosec // Make copies the string to keep it
	s := h.Value()
	return unsafe.Slice(unsafe.StringData(s), len(s)), h //nolint:gosec // values and pages are never modified
}

// parseRowCopy is like parseRow, but the result does not alias v. A large key or value is interned, and a small one
// is copied to the arena. more is as for arena.keep.
func parseRowCopy(k, v []byte, a *arena, more int) (change, error) {
	c, err := parseRow(k, v)
	c.KV.Key, c.KV.Value = a.keepOrIntern(c.KV.Key, more), a.keepOrIntern(c.KV.Value, more)
	return c, err
}

func (a *arena) keepOrIntern(b []byte, more int) []byte {
	if len(b) < minInterned {
		return a.keep(b, more)
	}
	b, _ = intern(b)
	return b
}

// pin returns value, or its interned copy if value is large. The copy stays interned as long as the block exists.
func (b *block) pin(value []byte) []byte {
	if len(value) < minInterned {
		return value
	}
	value, handle := intern(value)
	b.values = append(b.values, handle)
	return value
}
