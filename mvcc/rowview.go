package mvcc

import (
	"math"
	"slices"
	"sort"
)

// RowState describes where a row of the key bucket is stored.
type RowState uint8

// The states of a row, in the order in which it passes through them.
const (
	Buffered  RowState = iota // in the write buffer, until the next batch commit
	Stored                    // in the bbolt file
	Compacted                 // removed from the index by a compaction, but not yet deleted from the file
	Deleted                   // deleted from the file by a compaction
)

// Row is a row of the key bucket: one version of a key, or a tombstone.
type Row struct {
	Revision Revision
	Event
	State RowState
}

// Encode returns the row as bbolt stores it. The key is the revision (17 bytes, followed by 't' for a tombstone), and
// the value is an mvccpb.KeyValue.
func (r *Row) Encode() (key, value []byte) {
	c := change{r.Revision, r.Event}
	return appendRowKey(nil, r.Revision, r.Delete), c.rowValue(nil)
}

// Rows returns the buffered and stored rows of the main revisions first to last, oldest first.
func (v *View) Rows(first, last int64) []Row { return v.RowsUpTo(first, last, math.MaxInt) }

// NewestRows returns the newest n buffered and stored rows, oldest first.
func (v *View) NewestRows(n int) []Row { return v.RowsUpTo(0, v.Revision, n) }

// RowsUpTo is like Rows, but returns only the newest n rows.
func (v *View) RowsUpTo(first, last int64, n int) (rows []Row) {
	v.history.descend(last, func(rev Revision, e *Event) bool {
		if rev.Main < first || len(rows) >= n {
			return false
		}
		state := Stored
		if v.buffered.Main != 0 && rev.Compare(v.buffered) >= 0 {
			state = Buffered
		}
		rows = append(rows, Row{rev, *e, state})
		return true
	})
	slices.Reverse(rows)
	return rows
}

// Row returns the row with the given revision, if it is buffered, stored or among those that Removed returns.
func (v *View) Row(rev Revision) (Row, bool) {
	for _, r := range slices.Concat(v.Rows(rev.Main, rev.Main), v.Removed()) {
		if r.Revision == rev {
			return r, true
		}
	}
	return Row{}, false
}

// Removed returns the newest 256 rows that compactions have removed since the store was opened, oldest first. It
// returns fewer if they are large.
func (v *View) Removed() []Row {
	rows := make([]Row, len(v.removed))
	for i := range v.removed {
		r := &v.removed[i]
		rows[i] = Row{r.rev, r.Event, Compacted}
		if r.by <= v.FinishedRevision || r.by == v.Compacting && r.rev.Compare(v.next) < 0 {
			rows[i].State = Deleted
		}
	}
	return rows
}

// KeysFrom is like Keys, but begins with the first key that is not less than from.
func (v *View) KeysFrom(from string, limit int) (keys []KeyHistory) {
	v.index.tree.AscendGreaterOrEqual(&keyIndex{key: []byte(from)}, func(k *keyIndex) bool {
		if len(keys) < limit {
			keys = append(keys, k.describe())
		}
		return len(keys) < limit
	})
	return keys
}

// KeysBefore returns the last limit keys that are less than before, in ascending order.
func (v *View) KeysBefore(before string, limit int) (keys []KeyHistory) {
	v.index.tree.DescendLessOrEqual(&keyIndex{key: []byte(before)}, func(k *keyIndex) bool {
		if len(keys) < limit && string(k.key) != before {
			keys = append(keys, k.describe())
		}
		return len(keys) < limit
	})
	slices.Reverse(keys)
	return keys
}

// descend calls fn for the changes up to the main revision last, newest first, until it returns false.
func (h *history) descend(last int64, fn func(Revision, *Event) bool) {
	from := sort.Search(len(h.sealed), func(i int) bool { return h.sealed[i].events[0].KV.ModRevision > last })
	for i := from; i >= 0; i-- {
		b := &h.tail
		if i < len(h.sealed) {
			b = &h.sealed[i]
		}
		end := sort.Search(b.len(), func(j int) bool { return b.events[j].KV.ModRevision > last })
		for j := end - 1; j >= 0; j-- {
			if !fn(b.rev(j), &b.events[j]) {
				return
			}
		}
	}
}

// The number and the total size in bytes of the compacted rows that the store remembers for View.Removed.
const (
	removedKept  = 256
	removedBytes = 2 << 20
)

// removedRow is a row that a compaction has removed. The field by holds the revision of that compaction.
type removedRow struct {
	change
	by int64
}

// noteRemoved records the newest rows that c is about to remove from the history.
func (s *Store) noteRemoved(c *compaction) {
	rows := slices.Clone(s.removed)
	s.history.descend(c.rev, func(rev Revision, e *Event) bool {
		if !c.kept.has(rev) {
			rows = append(rows, removedRow{change{rev, *e}, c.rev})
		}
		return len(rows)-len(s.removed) < removedKept
	})
	slices.SortFunc(rows, func(a, b removedRow) int { return a.rev.Compare(b.rev) })
	first, size := len(rows), int64(0)
	for ; first > 0 && len(rows)-first < removedKept && size < removedBytes; first-- {
		size += rows[first-1].KV.MemoryBytes()
	}
	s.removed = slices.Clone(rows[first:])
}

// FileInfo describes a bbolt file as of its last commit.
type FileInfo struct {
	ConsistentIndex uint64 // index of the last Raft entry whose effects are in the file
	Revision        int64  // newest main revision in the file; 0 until a store has read or written the file
	Rows            int64  // number of rows in the key bucket
	Size, SizeInUse int64  // in bytes
}

// fileMark is the consistent index and revision of the file. It is kept in the backend, so that it survives a crash.
type fileMark struct {
	index    uint64
	revision int64
}

func (s *Store) markFile() {
	s.backend.mark = fileMark{s.saved.index, s.revision}
	if len(s.buffer.changes) > 0 {
		s.backend.mark.revision = s.buffer.changes[0].rev.Main - 1
	}
}

// Info describes the file without opening it.
func (b *Backend) Info() FileInfo {
	return FileInfo{b.mark.index, b.mark.revision, b.counts[keyBucketAt], b.Size(), b.SizeInUse()}
}
