package revisions

import (
	"bytes"
	"slices"
	"sort"

	"etcdscope/mvcc"
)

// model holds the store's rows for a range of revisions. It is rebuilt only when the immutable store or the range
// changes.
type model struct {
	store       *mvcc.View
	first, last int64
	columns     [][]mvcc.Row // rows of each revision, sorted by key, including rows removed by compaction
}

func (m *model) sync(store *mvcc.View, first, last int64) {
	if m.store == store && m.first == first && m.last == last {
		return
	}
	*m = model{store: store, first: first, last: last, columns: make([][]mvcc.Row, last-first+1)}
	rows := store.Rows(first, last)
	if first <= store.CompactRevision {
		rows = append(rows, store.Removed()...)
	}
	for i := range rows {
		if rev := rows[i].Revision.Main; first <= rev && rev <= last {
			m.columns[rev-first] = append(m.columns[rev-first], rows[i])
		}
	}
	for _, column := range m.columns {
		slices.SortStableFunc(column, func(a, b mvcc.Row) int { return bytes.Compare(a.KV.Key, b.KV.Key) })
	}
}

// from returns the rows of a revision whose keys are not less than key.
func (m *model) from(rev int64, key []byte) []mvcc.Row {
	column := m.columns[rev-m.first]
	return column[sort.Search(len(column), func(i int) bool { return bytes.Compare(column[i].KV.Key, key) >= 0 }):]
}

// row returns the last change of a key in a revision, or nil.
func (m *model) row(rev int64, key []byte) (last *mvcc.Row) {
	rows := m.from(rev, key)
	for i := 0; i < len(rows) && bytes.Equal(rows[i].KV.Key, key); i++ {
		last = &rows[i]
	}
	return last
}

func removed(r *mvcc.Row) bool { return r.State >= mvcc.Compacted }

// before returns the version of a key that is current just before the model's first revision.
func (m *model) before(key string) (mvcc.KeyValue, bool) {
	kv, ok := m.store.Get(key, max(m.first-1, m.store.CompactRevision, 1))
	return kv, ok && kv.ModRevision < m.first
}

// keys returns at most n keys in sorted order, and the number of indexed keys omitted. It prefers the neighbors of the
// selected key or, if no key is selected, the most recently changed keys.
func (m *model) keys(selected string, n int) (keys []string, omitted int) {
	inIndex := 0
	add := func(key string, indexed bool) bool {
		if len(keys) < n && !slices.Contains(keys, key) {
			if keys = append(keys, key); indexed {
				inIndex++
			}
		}
		return len(keys) < n
	}
	if selected == "" {
		m.eachChanged(n, false, func(key string) bool { return add(key, true) })
	}
	if len(keys) == n {
		slices.Sort(keys)
		return keys, m.store.Len() - inIndex
	}
	anchor := selected
	if len(keys) > 0 {
		anchor = keys[0]
	}
	after, before := m.store.KeysFrom(anchor, n), m.store.KeysBefore(anchor, n)
	for i := range n {
		if i < len(after) {
			add(after[i].Key, true)
		}
		if i < len(before) {
			add(before[len(before)-1-i].Key, true)
		}
	}
	m.eachChanged(n, true, func(key string) bool { return add(key, false) })
	slices.Sort(keys)
	return keys, m.store.Len() - inIndex
}

// eachChanged calls fn for the keys changed in each revision, newest revision first and at most n keys per revision. It
// visits either the rows still in the store or the rows removed by compaction, and stops when fn returns false.
func (m *model) eachChanged(n int, ghosts bool, fn func(key string) bool) {
	for _, column := range slices.Backward(m.columns) {
		for i := len(column) - 1; i >= max(0, len(column)-n); i-- {
			if removed(&column[i]) == ghosts && !fn(string(column[i].KV.Key)) {
				return
			}
		}
	}
}
