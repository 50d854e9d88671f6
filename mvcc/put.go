package mvcc

import (
	"fmt"
	"slices"
)

// Txn is a write transaction. All of its changes share one main revision.
type Txn struct {
	store *Store   // nil after End
	rev   Revision // revision of the next change
	last  int64    // main revision of the last change, or 0
	first int      // index of the first event in the history's tail block
}

// Write begins a transaction. The store must not be used until the transaction's End has been called.
func (s *Store) Write() *Txn {
	if s.txn.store != nil {
		panic("mvcc: Write called inside a transaction")
	}
	s.history.seal()
	s.txn = Txn{store: s, rev: Revision{Main: s.revision + 1}, first: len(s.history.tail.events)}
	return &s.txn
}

// Put sets the value of key. If needPrev is set, it returns the previous version, or nil if there was none. The store
// retains key and value, which must not be modified afterwards.
func (t *Txn) Put(key, value []byte, lease int64, needPrev bool) (prev *KeyValue) {
	if len(key) >= minInterned {
		key, _ = intern(key)
	}
	before, existed := t.store.index.put(key, t.rev)
	rev := t.rev.Main
	kv := KeyValue{Key: key, Value: value, CreateRevision: rev, ModRevision: rev, Version: 1, Lease: lease}
	if existed {
		kv.CreateRevision, kv.Version = before.created.Main, before.ver+1
	}
	if existed && needPrev {
		prev = t.before(key, before)
	}
	t.record(&change{t.rev, Event{KV: kv}})
	return prev
}

// before loads the version that a change replaces.
func (t *Txn) before(key []byte, at version) *KeyValue {
	kv := headerOf(key, at)
	_ = t.store.load(&kv, at.modified) // a failure is recorded in Store.Err
	return &kv
}

// headerOf returns the fields of a version that the index holds: all except Value and Lease.
func headerOf(key []byte, at version) KeyValue {
	return KeyValue{Key: key, CreateRevision: at.created.Main, ModRevision: at.modified.Main, Version: at.ver}
}

// record adds a change, which is already in the index, to the buffer, the history and the digest.
func (t *Txn) record(c *change) {
	s := t.store
	d := digest(0).change(c)
	s.history.append(c, d)
	s.buffer.put(c)
	s.digest += d
	t.last = t.rev.Main
	t.rev.Sub++
	if s.rules.RevisionPerChange {
		t.rev = Revision{Main: t.rev.Main + 1}
	}
}

// DeleteRange deletes the keys in [key, end) and returns their number. If needPrev is set, it also returns their
// previous versions.
func (t *Txn) DeleteRange(key, end []byte, needPrev bool) (deleted int64, prev []KeyValue) {
	s := t.store
	found := s.found[:0]
	s.index.visit(key, end, func(k *keyIndex) bool {
		if at, ok := k.get(t.rev.Main); ok {
			found = append(found, hit{k.key, at})
		}
		return true
	})
	s.found = found
	for _, f := range found {
		if needPrev {
			prev = append(prev, *t.before(f.key, f.at))
		}
		if err := s.index.tombstone(f.key, t.rev); err != nil {
			panic(fmt.Sprintf("mvcc: delete of existing key %q: %v", f.key, err))
		}
		kv := KeyValue{Key: f.key, ModRevision: t.rev.Main}
		t.record(&change{t.rev, Event{Delete: true, KV: kv}})
	}
	return int64(len(found)), prev
}

// Range is like Store.Range, but sees the transaction's own writes.
func (t *Txn) Range(key, end []byte, o RangeOptions) (RangeResult, error) {
	return t.store.rangeAt(key, end, o, t.revision())
}

// revision returns the latest revision visible to the transaction.
func (t *Txn) revision() int64 { return max(t.store.revision, t.last) }

// End makes the changes visible and returns them in order. It increments the revision if there were any. The events
// have no Prev. The slice is shared with the history and must not be modified.
func (t *Txn) End() []Event {
	s := t.store
	t.store = nil
	if t.last == 0 {
		if s.rules.AlwaysBumpRevision {
			s.revision, s.view = t.rev.Main, nil
		}
		return nil
	}
	s.revision = t.last
	s.view, s.viewIndex = nil, nil
	return slices.Clip(s.history.tail.events[t.first:])
}
