package invariant

import (
	"bytes"
	"slices"

	"github.com/google/btree"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// written is everything that the newest revisions have changed: members may forget it later. It finds a change by its
// revision or by its key, however much was written in between.
type written struct {
	born int64                // the revision with which the cluster began
	seen int64                // the newest revision
	revs vector[[]mvcc.Event] // see place
	keys [2]*btree.BTreeG[*mvcc.Event]
	held int // how many changes the first half of keys has; when it is full, the other one is forgotten
}

func byKey(a, b *mvcc.Event) bool {
	order := bytes.Compare(a.KV.Key, b.KV.Key)
	return order < 0 || order == 0 && a.KV.ModRevision < b.KV.ModRevision
}

func (w *written) clone() written {
	n := *w
	n.revs = w.revs.clone()
	for i, half := range w.keys {
		if half != nil {
			n.keys[i] = half.Clone()
		}
	}
	return n
}

// place is where a revision is remembered. Revisions are counted from the one with which the cluster began: after a
// restore that may be a billion.
func (w *written) place(revision int64) uint64 { return uint64(max(0, revision-w.born)) }

// add takes in what the revisions behind the newest one changed.
func (w *written) add(all []mvcc.Event) {
	for len(all) > 0 {
		at, n := w.place(all[0].KV.ModRevision), 1
		for n < len(all) && w.place(all[n].KV.ModRevision) == at {
			n++
		}
		there := w.revs.at(at)
		*there = slices.Concat(*there, all[:n])
		w.index((*there)[len(*there)-n:])
		w.seen, all = all[n-1].KV.ModRevision, all[n:]
	}
}

// index lets changes be found by their keys.
func (w *written) index(changes []mvcc.Event) {
	if w.keys[0] == nil || w.held >= remembered/2 {
		w.keys, w.held = [2]*btree.BTreeG[*mvcc.Event]{btree.NewG(16, byKey), w.keys[0]}, 0
	}
	for i := range changes {
		w.keys[0].ReplaceOrInsert(&changes[i])
	}
	w.held += len(changes)
}

// last is the newest change of a key up to a revision.
func (w *written) last(key []byte, upTo int64) (found mvcc.Event, ok bool) {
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

// changes lists what the revisions first to last changed in the range of a request.
func (w *written) changes(o *api.Op, first, last int64) (out []mvcc.Event) {
	for at := max(w.place(first), w.revs.first()); at <= w.place(min(last, w.seen)); at++ {
		for _, x := range w.revs.get(at) {
			if x.KV.ModRevision >= first && x.KV.ModRevision <= last && within(x.KV.Key, o) {
				out = append(out, x)
			}
		}
	}
	return out
}

// within says whether a key lies in the range of a request.
func within(key []byte, o *api.Op) bool {
	first, end := o.Key(), o.End()
	if end == nil {
		return bytes.Equal(key, first)
	}
	return bytes.Compare(key, first) >= 0 && (len(end) == 0 || bytes.Compare(key, end) < 0)
}
