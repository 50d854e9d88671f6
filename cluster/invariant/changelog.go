package invariant

import (
	"bytes"
	"slices"

	"github.com/google/btree"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// changeLog records the changes of recent revisions, which members may compact. It is indexed by revision and by key.
// It omits the values, because a key and a revision identify a change.
type changeLog struct {
	initial int64                // initial revision of the cluster
	seen    int64                // latest revision
	revs    vector[[]mvcc.Event] // changes of each revision; see changeLog.offset
	keys    [2]*btree.BTreeG[*mvcc.Event]
	held    int       // number of changes in keys[0], which replaces keys[1] when full
	bytes   int       // total length of their keys
	starts  [2]uint64 // offset of the first revision in each element of keys
}

// maxKeyBytes is the total length of the keys at which one half of the index is full.
const maxKeyBytes = 4 << 20

func byKey(a, b *mvcc.Event) bool {
	order := bytes.Compare(a.KV.Key, b.KV.Key)
	return order < 0 || order == 0 && a.KV.ModRevision < b.KV.ModRevision
}

func (w *changeLog) clone() changeLog {
	n := *w
	n.revs = w.revs.clone()
	for i, half := range w.keys {
		if half != nil {
			n.keys[i] = half.Clone()
		}
	}
	return n
}

// offset returns the index of a revision in revs. It is relative to the initial revision, which can be huge after a
// restore.
func (w *changeLog) offset(revision int64) uint64 { return uint64(max(0, revision-w.initial)) }

// add records the changes of the revisions that are newer than the latest recorded one.
func (w *changeLog) add(all []mvcc.Event) {
	for len(all) > 0 {
		at, n := w.offset(all[0].KV.ModRevision), 1
		for n < len(all) && w.offset(all[n].KV.ModRevision) == at {
			n++
		}
		there := w.revs.at(at)
		*there = slices.Concat(*there, all[:n])
		w.index((*there)[len(*there)-n:], at)
		w.seen, all = all[n-1].KV.ModRevision, all[n:]
	}
}

// index adds the changes of the revision with offset at to the index by key, and drops their values. When it evicts a
// half of the index, it also forgets the revisions in it.
func (w *changeLog) index(changes []mvcc.Event, at uint64) {
	if w.keys[0] == nil || w.held >= retained/2 || w.bytes >= maxKeyBytes {
		for old := max(w.starts[1], w.revs.first()); old < w.starts[0]; old++ {
			*w.revs.at(old) = nil
		}
		w.keys, w.held = [2]*btree.BTreeG[*mvcc.Event]{btree.NewG(16, byKey), w.keys[0]}, 0
		w.starts, w.bytes = [2]uint64{at, w.starts[0]}, 0
	}
	for i := range changes {
		changes[i].KV.Value = nil
		w.bytes += len(changes[i].KV.Key)
		w.keys[0].ReplaceOrInsert(&changes[i])
	}
	w.held += len(changes)
}

// last returns the latest change of key up to revision upTo.
func (w *changeLog) last(key []byte, upTo int64) (found mvcc.Event, ok bool) {
	wanted := mvcc.Event{KV: mvcc.KeyValue{Key: key, ModRevision: upTo}}
	for _, half := range w.keys {
		if half == nil || ok {
			break
		}
		half.DescendLessOrEqual(&wanted, func(x *mvcc.Event) bool {
			found, ok = *x, bytes.Equal(x.KV.Key, key)
			return false
		})
	}
	return found, ok
}

// changes returns the changes to o's key range in revisions first through last.
func (w *changeLog) changes(o *api.Op, first, last int64) (out []mvcc.Event) {
	for at := max(w.offset(first), w.revs.first()); at <= w.offset(min(last, w.seen)); at++ {
		for _, x := range w.revs.get(at) {
			if x.KV.ModRevision >= first && x.KV.ModRevision <= last && within(x.KV.Key, o) {
				out = append(out, x)
			}
		}
	}
	return out
}

// within reports whether key is in o's key range.
func within(key []byte, o *api.Op) bool {
	first, end := o.Key(), o.End()
	if end == nil {
		return bytes.Equal(key, first)
	}
	return bytes.Compare(key, first) >= 0 && (len(end) == 0 || bytes.Compare(key, end) < 0)
}
