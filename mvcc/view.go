package mvcc

// View is an immutable snapshot of a Store. It remains valid after the store is modified or closed.
type View struct {
	Revision, CompactRevision int64
	ConsistentIndex           uint64
	Pending                   int   // number of uncommitted operations
	CommittedRevision         int64 // highest revision in the bbolt file
	FinishedRevision          int64 // revision of the last finished compaction, or -1
	Compacting                int64 // revision of the oldest unfinished compaction, or 0
	Size, SizeInUse           int64 // in bytes; see Backend.Size
	CompactingNext            int64 // revision at which the next batch of that compaction begins
	Defragmenting             bool
	Digest                    uint64 // see Store.Digest
	PendingRows               int    // number of uncommitted operations outside the key bucket
	SavedIndex                uint64 // consistent index in the bbolt file

	buffered Revision // oldest revision in the buffer; zero if there is none
	next     Revision // where the next batch of the running compaction begins
	removed  []removedRow
	rows     rowCounts
	index    *treeIndex // immutable
	history  history
}

// View returns an immutable snapshot of the store in constant time. The view reads values from the in-memory history,
// never from the buffer or the file.
func (s *Store) View() *View {
	if s.txn.store != nil {
		panic("mvcc: view inside a transaction")
	}
	if s.view != nil {
		return s.view
	}
	if s.viewIndex == nil {
		s.viewIndex = s.index.clone()
	}
	s.view = &View{
		Revision: s.revision, CompactRevision: s.compacted, ConsistentIndex: s.applied.index,
		Pending: s.buffer.len(), CommittedRevision: s.committed,
		FinishedRevision: s.finished, Size: s.backend.Size(), SizeInUse: s.backend.SizeInUse(),
		Defragmenting: s.backend.Defragmenting(), Digest: s.Digest(), index: s.viewIndex, history: s.history.share(),
		PendingRows: len(s.buffer.rows), rows: s.backend.counts, SavedIndex: s.saved.index, removed: s.removed,
	}
	if len(s.buffer.changes) > 0 {
		s.view.buffered = s.buffer.changes[0].rev
	}
	if len(s.compactions) > 0 {
		s.view.Compacting, s.view.CompactingNext = s.compactions[0].rev, s.compactions[0].next.Main
		s.view.next = s.compactions[0].next
	}
	return s.view
}

// Buckets returns the buckets of the db file with their committed row counts.
func (v *View) Buckets() []BucketView {
	list := make([]BucketView, len(buckets))
	for i, name := range buckets {
		list[i] = BucketView{Bucket(name), v.rows[i]}
	}
	return list
}

// lookup finds a key without using the index's scratch space, because views may be read concurrently.
func (v *View) lookup(key string) (*keyIndex, bool) {
	return v.index.tree.Get(&keyIndex{key: []byte(key)})
}

// Get returns the version of key at rev, or at the current revision if rev is 0. ok is false if there is none.
func (v *View) Get(key string, rev int64) (kv KeyValue, ok bool) {
	if rev == 0 {
		rev = v.Revision
	}
	if rev < v.CompactRevision || rev > v.Revision {
		return KeyValue{}, false
	}
	k, ok := v.lookup(key)
	if !ok {
		return KeyValue{}, false
	}
	at, ok := k.get(rev)
	if !ok {
		return KeyValue{}, false
	}
	e, ok := v.history.find(k.key, at.modified.Main)
	return e.KV, ok
}

// Len returns the number of keys in the index, including deleted ones.
func (v *View) Len() int { return v.index.tree.Len() }

// Keys returns up to limit keys with their generations, in key order, including deleted keys.
func (v *View) Keys(limit int) []KeyHistory {
	var keys []KeyHistory
	v.index.tree.Ascend(func(k *keyIndex) bool {
		if len(keys) >= limit {
			return false
		}
		keys = append(keys, k.describe())
		return true
	})
	return keys
}

// Key returns the generations of one key.
func (v *View) Key(key string) (KeyHistory, bool) {
	k, ok := v.lookup(key)
	if !ok {
		return KeyHistory{}, false
	}
	return k.describe(), true
}

// Recent returns up to n of the newest changes, oldest first.
func (v *View) Recent(n int) []Event { return v.history.newest(n) }

// Changes returns the uncompacted changes of the main revisions first to last, oldest first.
func (v *View) Changes(first, last int64) []Event { return v.history.between(first, last) }

// Changes is like View.Changes, but does not create a view.
func (s *Store) Changes(first, last int64) []Event { return s.history.between(first, last) }

// KeyHistory is a key of the index with its generations, oldest first.
type KeyHistory struct {
	Key         string
	Generations []Generation
}

// Generation holds the revisions of a key from its creation to its tombstone.
type Generation struct {
	Created   Revision
	Revisions []Revision // shared with the index; must not be modified
	Tombstone bool       // whether the last revision is a delete
}

func (k *keyIndex) describe() KeyHistory {
	h := KeyHistory{Key: string(k.key), Generations: make([]Generation, 0, k.generations())}
	for i := range k.generations() {
		if g := k.generation(i); !g.empty() {
			h.Generations = append(h.Generations, Generation{g.created, g.revs, i < len(k.past)})
		}
	}
	return h
}
