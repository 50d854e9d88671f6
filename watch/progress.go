package watch

// RequestProgress queues a progress notification: a response without events, meaning that all events up to its revision
// have been delivered. It returns false and queues nothing if the watcher is not synced or its buffer is full.
func (h *Hub) RequestProgress(id ID) bool {
	i, ok := h.find(id)
	if !ok || !h.canNotifyProgress(h.watchers[i]) || len(h.watchers[i].queue) >= h.config.Buffer {
		return false
	}
	return h.send(h.edit(i), Response{Watcher: id, Revision: h.store.Revision()})
}

// RequestProgressAll returns the revision up to which all the given watchers of one client stream have received their
// events. The caller must send it immediately as a stream-wide progress notification, so ok is false if any of the
// watchers has queued responses or is not synced.
func (h *Hub) RequestProgressAll(ids []ID) (rev int64, ok bool) {
	for _, id := range ids {
		i, found := h.find(id)
		if !found {
			continue
		}
		if w := h.watchers[i]; w.state != Cancelled && !h.canNotifyProgress(w) || len(w.queue) > 0 {
			return 0, false
		}
	}
	return h.store.Revision(), true
}

// canNotifyProgress reports whether w is up to date. A progress notification that overtook events would make the client
// skip them when it resumes.
func (h *Hub) canNotifyProgress(w *watcher) bool {
	if h.config.Rules.ProgressWhenUnsynced {
		return true
	}
	return w.state == Synced && (w.earlyProgress || h.store.Revision() >= w.startRev)
}
