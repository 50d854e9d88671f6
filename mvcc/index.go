package mvcc

import (
	"bytes"

	"github.com/google/btree"
)

// degree keeps B-tree nodes small, because a write after a view or clone copies the path from the root.
const degree = 12

// treeIndex maps keys to their keyIndex, in key order, like etcd's treeIndex. It is copy-on-write.
type treeIndex struct {
	tree       *btree.BTreeG[*keyIndex]
	owner      *cowToken // marks keys created since the last clone, which can be modified in place
	sliceOwner *cowToken // marks slices that this index may append to in place
	pivot      keyIndex  // scratch key that keeps searches from allocating
	slots      []keySlot // preallocated keys for restore
}

func newTreeIndex() *treeIndex {
	return &treeIndex{tree: btree.NewG(degree, keyBefore), owner: new(cowToken), sliceOwner: new(cowToken)}
}

func keyBefore(a, b *keyIndex) bool { return bytes.Compare(a.key, b.key) < 0 }

// clone returns an independent copy of the index.
func (t *treeIndex) clone() *treeIndex {
	t.owner = new(cowToken)
	return &treeIndex{tree: t.tree.Clone(), owner: new(cowToken), sliceOwner: new(cowToken)}
}

func (t *treeIndex) find(key []byte) *keyIndex {
	t.pivot.key = key
	k, _ := t.tree.Get(&t.pivot)
	return k
}

// get returns the version of key at a main revision.
func (t *treeIndex) get(key []byte, atRev int64) (version, bool) {
	k := t.find(key)
	if k == nil {
		return version{}, false
	}
	return k.get(atRev)
}

// put adds a revision of key and returns the previous version, if the key existed.
func (t *treeIndex) put(key []byte, rev Revision) (before version, existed bool) {
	k := t.find(key)
	if k == nil {
		k = &keyIndex{key: key, owner: t.owner, sliceOwner: t.sliceOwner}
		k.last.revs = make([]Revision, 0, 2)
		k.add(rev)
		t.tree.ReplaceOrInsert(k)
		return version{}, false
	}
	if g := &k.last; !g.empty() {
		before, existed = version{g.lastRev(), g.created, g.ver}, true
	}
	if k.owner == t.owner {
		k.append(rev)
		return before, existed
	}
	n := k.put(t.sliceOwner, rev)
	n.owner = t.owner
	t.tree.ReplaceOrInsert(n)
	return before, existed
}

// tombstone marks key as deleted at rev.
func (t *treeIndex) tombstone(key []byte, rev Revision) error {
	k := t.find(key)
	if k == nil {
		return errRevisionNotFound
	}
	if k.owner == t.owner {
		return k.tombstone(rev)
	}
	n := k.next(t.sliceOwner)
	n.owner = t.owner
	err := n.tombstone(rev)
	if err == nil {
		t.tree.ReplaceOrInsert(n)
	}
	return err
}

// restoreKeys is the number of keys that restore allocates at a time.
const restoreKeys = 32

// restoredKey creates the keyIndex of a key from its first row.
func (t *treeIndex) restoredKey(c *change) *keyIndex {
	if len(t.slots) == 0 {
		t.slots = make([]keySlot, restoreKeys)
	}
	k := t.slots[0].restore(t.sliceOwner, c)
	t.slots = t.slots[1:]
	return k
}

// restore adds a row while the index is rebuilt at startup. Rows must arrive in revision order. The index is not shared
// yet, so keys are modified in place.
func (t *treeIndex) restore(c *change) {
	if !c.Delete && c.KV.Version == 1 { // probably a new key, so skip the lookup
		k := t.restoredKey(c)
		if old, existed := t.tree.ReplaceOrInsert(k); existed {
			*k = *old.put(t.sliceOwner, c.rev)
		}
		return
	}
	switch k := t.find(c.KV.Key); {
	case k == nil:
		t.tree.ReplaceOrInsert(t.restoredKey(c))
	case !c.Delete:
		k.add(c.rev)
	default:
		_ = k.tombstone(c.rev) // fails for a second tombstone whose put was compacted
	}
}

// visit calls fn for the keys in [key, end), in order, until it returns false. end is interpreted as in Store.Range.
func (t *treeIndex) visit(key, end []byte, fn func(*keyIndex) bool) {
	if end == nil {
		if k := t.find(key); k != nil {
			fn(k)
		}
		return
	}
	t.pivot.key = key
	t.tree.AscendGreaterOrEqual(&t.pivot, func(k *keyIndex) bool {
		if len(end) > 0 && bytes.Compare(k.key, end) >= 0 {
			return false
		}
		return fn(k)
	})
}

// keep returns the revisions at or below rev that would survive a compaction at rev, excluding tombstones.
func (t *treeIndex) keep(rev int64) revisions {
	var kept []Revision
	t.tree.Ascend(func(k *keyIndex) bool {
		if r, ok := k.keep(rev); ok {
			kept = append(kept, r)
		}
		return true
	})
	return sorted(kept)
}

// compact removes old revisions of all keys and returns those at or below rev that must remain in the file.
func (t *treeIndex) compact(rev int64, rules Rules) revisions {
	var kept []Revision
	t.tree.Clone().Ascend(func(k *keyIndex) bool {
		n, r, ok := k.compact(t.sliceOwner, rev)
		if ok && n.drop(rules) {
			ok = false
		}
		if ok {
			kept = append(kept, r)
		}
		switch {
		case n.isEmpty():
			t.tree.Delete(k)
		case n != k:
			t.tree.ReplaceOrInsert(n)
		}
		return true
	})
	return sorted(kept)
}
