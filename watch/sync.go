package watch

import "etcdscope/mvcc"

// NeedsSync reports whether there are unsynced watchers, victims or delayed events.
func (h *Hub) NeedsSync() bool { return h.count[Unsynced]+h.count[Victim]+len(h.late) > 0 }

// Sync runs one sync round: it retries the victims and then syncs up to MaxPerSync unsynced watchers. It reports
// whether anything changed.
func (h *Hub) Sync() bool {
	changed := len(h.late) > 0
	h.notifyLate()
	changed = h.retryVictims() || changed
	return h.syncUnsynced() || changed
}

// retryVictims queues the retained response of each victim whose buffer has space. A victim that missed later revisions
// becomes unsynced.
func (h *Hub) retryVictims() (changed bool) {
	if h.count[Victim] == 0 {
		return false
	}
	for i, w := range h.watchers {
		if w.state != Victim || len(w.queue) >= h.config.Buffer {
			continue
		}
		w = h.edit(i)
		h.send(w, w.retained)
		w.retained = Response{}
		h.setState(w, h.groupOf(w))
		changed = true
	}
	return changed
}

// groupOf returns the state of a watcher whose events below minRev have all been queued.
func (h *Hub) groupOf(w *watcher) State {
	if w.minRev <= h.store.Revision() {
		return Unsynced
	}
	return Synced
}

// syncUnsynced reads the history once and distributes it to the watchers chosen for this round.
func (h *Hub) syncUnsynced() (changed bool) {
	chosen := h.choose()
	var behind []int // watchers whose history is not compacted
	var from int64
	for _, i := range chosen {
		w := h.watchers[i]
		if compacted := h.store.CompactRevision(); compacted > 0 && w.minRev < compacted {
			changed = h.cancelCompacted(i, compacted) || changed
			continue
		}
		if len(behind) == 0 || w.minRev < from {
			from = w.minRev
		}
		behind = append(behind, i)
	}
	if len(behind) == 0 {
		return changed
	}
	events, err := h.history(behind, from)
	if err != nil { // recorded in Store.Err
		return changed
	}
	copied := 0
	for _, i := range behind {
		if copied > maxCopiedEvents {
			h.nextSync = h.watchers[i].id
			break
		}
		copied += h.catchUp(h.edit(i), events)
	}
	return true
}

// choose returns the indexes of up to MaxPerSync unsynced watchers, in round-robin order.
func (h *Hub) choose() []int {
	if h.count[Unsynced] == 0 {
		return nil
	}
	first, _ := h.find(h.nextSync)
	var chosen []int
	for n := range h.watchers {
		i := (first + n) % len(h.watchers)
		if h.watchers[i].state != Unsynced {
			continue
		}
		if len(chosen) == h.config.MaxPerSync {
			h.nextSync = h.watchers[i].id
			break
		}
		chosen = append(chosen, i)
	}
	return chosen
}

// cancelCompacted cancels a watcher whose next revision has been compacted. If its buffer is full, it returns false and
// a later round retries.
func (h *Hub) cancelCompacted(i int, compacted int64) bool {
	if h.config.Rules.SkipCompacted {
		h.edit(i).minRev = compacted
		return true
	}
	if len(h.watchers[i].queue) >= h.config.Buffer {
		return false
	}
	w := h.edit(i)
	h.send(w, Response{Watcher: w.id, Revision: h.store.Revision(), CompactRevision: compacted})
	w.compacted = compacted
	h.setState(w, Cancelled)
	return true
}

// history reads the events starting at revision from. It reads only the watcher's range if there is one watcher, and
// all keys otherwise.
func (h *Hub) history(behind []int, from int64) ([]mvcc.Event, error) {
	key, end := []byte{}, []byte{}
	if len(behind) == 1 {
		w := h.watchers[behind[0]]
		key, end = w.key, w.end
	}
	return h.store.History(key, end, from, h.store.Revision())
}

// catchUp sends w its events from history and returns their number. A batch never splits a revision.
func (h *Hub) catchUp(w *watcher, history []mvcc.Event) int {
	current := h.store.Revision()
	events, moreRev := h.batchFor(w, history)
	w.minRev = max(w.minRev, current+1)
	if moreRev != 0 {
		w.minRev = moreRev
	}
	if len(events) > 0 {
		r := Response{Watcher: w.id, Events: h.withPrev(w, events), Revision: current}
		if !h.sendOrRetain(w, r) {
			return len(events)
		}
	}
	h.setState(w, h.groupOf(w))
	return len(events)
}

// batchFor selects up to MaxBatchRevs revisions of w's events from history. moreRev is the first revision that did not
// fit, or 0.
func (h *Hub) batchFor(w *watcher, history []mvcc.Event) (events []mvcc.Event, moreRev int64) {
	var revs int
	var last int64
	for _, e := range history {
		rev := e.KV.ModRevision
		if rev < w.minRev || !w.wants(e.KV.Key) || !w.admits(&e) {
			continue
		}
		if rev != last {
			if revs == h.config.MaxBatchRevs {
				return events, rev
			}
			revs, last = revs+1, rev
		}
		events = append(events, e)
	}
	return events, 0
}
