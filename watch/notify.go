package watch

import (
	"fmt"
	"slices"

	"etcdscope/mvcc"
)

// Notify queues the events of one transaction for the synced watchers. It must be called before the revision becomes
// visible to reads. rev is the revision of the last event; the others have the same one unless
// mvcc.Rules.RevisionPerChange is set.
//
// A watcher whose buffer is full becomes a victim and retains its batch. Whether the batch is queued or retained, the
// watcher advances past rev, so that no event is delivered twice.
func (h *Hub) Notify(rev int64, events []mvcc.Event) {
	h.notifyLate()
	switch {
	case h.count[Synced] == 0:
		return
	case h.config.Rules.NotifyLate:
		h.late = slices.Clip(events)
		return
	}
	h.notify(rev, events)
}

// notifyLate delivers the events that Rules.NotifyLate has held back.
func (h *Hub) notifyLate() {
	if n := len(h.late); n > 0 {
		events := h.late
		h.late = nil
		h.notify(events[n-1].KV.ModRevision, events)
	}
}

// notify calls notifyRevision for each revision in events.
func (h *Hub) notify(rev int64, events []mvcc.Event) {
	for len(events) > 0 {
		first := events[0].KV.ModRevision
		n := 1
		for n < len(events) && events[n].KV.ModRevision == first {
			n++
		}
		if first > rev || (n < len(events) && events[n].KV.ModRevision < first) || (n == len(events) && first != rev) {
			panic(fmt.Sprintf("watch: an event of revision %d in the transaction of revision %d", first, rev))
		}
		h.notifyRevision(first, events[:n])
		events = events[n:]
	}
}

// notifyRevision delivers the events of one revision.
func (h *Hub) notifyRevision(rev int64, events []mvcc.Event) {
	h.touched, h.copied = h.touched[:0], 0
	for i := range events {
		h.keys.visit(events[i].KV.Key, func(id ID) { h.collect(id, rev, events[i:i+1:i+1]) })
	}
	slices.Sort(h.touched)
	for _, id := range h.touched {
		i, _ := h.find(id)
		if w := h.watchers[i]; w.state == Synced {
			h.deliver(w, rev)
		}
	}
}

// maxCopiedEvents is the number of events that one revision or one sync round copies into the batches of watchers. The
// watchers that do not fit catch up in later rounds. Otherwise memory would grow with the product of watchers and keys.
const maxCopiedEvents = 1 << 18

// collect adds an event to the batch of a synced watcher.
func (h *Hub) collect(id ID, rev int64, event []mvcc.Event) {
	i, _ := h.find(id)
	if w := h.watchers[i]; w.state != Synced || w.minRev > rev || !w.admits(&event[0]) {
		return
	}
	w := h.edit(i)
	if len(w.batch) > 0 {
		if w.batch, h.copied = append(w.batch, event...), h.copied+1; h.copied > maxCopiedEvents {
			w.batch, w.minRev = nil, rev
			h.setState(w, Unsynced)
		}
		return
	}
	w.batch = event
	h.touched = append(h.touched, id)
}

// deliver sends the batch that Notify collected.
func (h *Hub) deliver(w *watcher, rev int64) {
	r := Response{Watcher: w.id, Events: h.withPrev(w, w.batch), Revision: rev}
	w.batch, w.minRev = nil, rev+1
	h.sendOrRetain(w, r)
}

// withPrev sets Prev in each event if the watcher requested it. It copies the events, which other watchers share. As in
// etcd, Prev is nil if the previous version has been compacted.
func (h *Hub) withPrev(w *watcher, events []mvcc.Event) []mvcc.Event {
	if !w.prevKV {
		return events
	}
	events = slices.Clone(events)
	for i := range events {
		e := &events[i]
		if rev := e.KV.ModRevision; rev > 1 && (e.Delete || e.KV.CreateRevision != rev) {
			e.Prev = h.versionAt(e.KV.Key, rev-1)
		}
	}
	return events
}

func (h *Hub) versionAt(key []byte, rev int64) *mvcc.KeyValue {
	res, err := h.store.Range(key, nil, mvcc.RangeOptions{Rev: rev})
	if err != nil || len(res.KVs) == 0 { // compacted, or a backend error recorded in Store.Err
		return nil
	}
	return &res.KVs[0]
}
