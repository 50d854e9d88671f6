package mvcc

import (
	"slices"
	"sort"
)

// buffer holds the changes since the last commit, in revision order. Reads check it first, so writes are visible before
// they are committed (etcd's txWriteBuffer and txReadBuffer).
type buffer struct {
	changes []change
	rows    []bucketRow
	shared  bool   // whether a clone shares the slices, which prevents their reuse
	encoded []byte // scratch space for encoding values during a commit

	entry struct{ changes, rows int } // slice lengths before the latest entry was applied
}

// bucketRow is an uncommitted write to a bucket other than the key bucket.
type bucketRow struct {
	bucket  Bucket
	key     string
	value   []byte
	deleted bool
}

func (b *buffer) len() int { return len(b.changes) + len(b.rows) }

// share returns a copy for a clone. Appending to either does not affect the other.
func (b *buffer) share() buffer {
	b.shared = true
	return buffer{changes: slices.Clip(b.changes), rows: slices.Clip(b.rows), shared: true, entry: b.entry}
}

// nextEntry marks the start of the changes made by the next log entry.
func (b *buffer) nextEntry() { b.entry.changes, b.entry.rows = len(b.changes), len(b.rows) }

// split separates the changes of the latest entry from those of earlier entries.
func (b *buffer) split() (before, newest buffer) {
	before = buffer{changes: b.changes[:b.entry.changes], rows: b.rows[:b.entry.rows]}
	newest = buffer{changes: b.changes[b.entry.changes:], rows: b.rows[b.entry.rows:], shared: b.shared}
	return before, newest
}

// put appends a change, whose revision must be greater than all others.
func (b *buffer) put(c *change) { b.changes = append(b.changes, *c) }

// get returns the key-value pair written at rev. pending is false if rev is not in the buffer.
func (b *buffer) get(rev Revision) (kv *KeyValue, pending bool) {
	if len(b.changes) == 0 || rev.Compare(b.changes[0].rev) < 0 {
		return nil, false
	}
	i := b.from(rev)
	if i == len(b.changes) || b.changes[i].rev != rev {
		return nil, false
	}
	return &b.changes[i].KV, true
}

// from returns the index of the first change at or after rev.
func (b *buffer) from(rev Revision) int {
	return sort.Search(len(b.changes), func(i int) bool { return b.changes[i].rev.Compare(rev) >= 0 })
}

// set appends a row. The last write to a key wins.
func (b *buffer) set(r bucketRow) { b.rows = append(b.rows, r) }

// row returns the uncommitted value of a key. It ignores pending deletes, which etcd's buffer does not record either.
func (b *buffer) row(bucket Bucket, key string) (value []byte, pending bool) {
	for _, row := range slices.Backward(b.rows) {
		if row.key == key && row.bucket == bucket && !row.deleted {
			return row.value, true
		}
	}
	return nil, false
}

// deletes reports whether the buffer contains a pending row deletion.
func (b *buffer) deletes() bool {
	return slices.ContainsFunc(b.rows, func(r bucketRow) bool { return r.deleted })
}

// maxScratch is the size in bytes up to which a buffer is reused for the next commit.
const maxScratch = 1 << 20

// reset empties the buffer after a commit.
func (b *buffer) reset() {
	if b.shared || cap(b.encoded) > maxScratch {
		*b = buffer{}
		return
	}
	clear(b.changes)
	clear(b.rows)
	b.changes, b.rows = b.changes[:0], b.rows[:0]
	b.nextEntry()
}
