package watch

import (
	"bytes"

	"etcdscope/mvcc"
)

// State is which group a watcher is in (etcd watchable_store).
type State uint8

// The groups of etcd's watchable store.
const (
	Synced State = iota
	Unsynced
	Victim    // its buffer was full; the batch waits
	Cancelled // asked for a compacted revision
	states
)

// String is the name of the group.
func (s State) String() string {
	return [...]string{"synced", "unsynced", "victim", "cancelled"}[s]
}

// ID names a watcher inside its hub; IDs count up and are never reused.
type ID uint64

// Response is one batch for one watcher; it never splits a revision. Without events and compact revision it tells
// of progress: all changes up to Revision have come.
type Response struct {
	Watcher         ID
	Events          []mvcc.Event // shared with other watchers: read only
	Revision        int64        // of the store when the batch was made
	CompactRevision int64        // not 0: cancelled, the start revision was compacted
}

// Watcher describes one watcher.
type Watcher struct {
	ID       ID
	Key, End []byte
	StartRev int64 // 0 was asked: the revision after the store's
	NextRev  int64 // the next revision it has not been given
	State    State
	Queued   int // responses in its buffer
	Buffer   int // how many fit

	Request  uint64 // Options.Request
	Retained int    // number of events that a victim holds back
	// Position is the revision up to which all of the watcher's events were queued or sent. Unlike NextRev, it follows
	// the store while the watcher is synced and other keys change.
	Position int64
	// Sent is the revision up to which all of its events have left the hub. It is less than Position only while
	// responses are queued.
	Sent int64
	// CompactRevision is the compaction that cancelled the watcher, or 0.
	CompactRevision int64
}

// watcher is a cursor over the history of [key, end). It is copy-on-write: a hub copies it before the first change,
// because clones of the hub share it.
type watcher struct {
	id       ID
	key, end []byte
	startRev int64
	prevKV   bool
	noPut    bool
	noDelete bool
	atOnce   bool
	request  uint64
	owner    *owner // the mark of the hub that may change it in place

	state  State
	minRev int64        // everything of interest below it was queued, or is in retained
	queue  []Response   // at most Config.Buffer
	batch  []mvcc.Event // while Notify collects; empty otherwise

	retained Response // of a victim: what did not fit

	compacted int64 // the compaction that cancelled it, or 0
}

// owner marks the watchers that one hub may change in place. Marks are compared by address, which the field keeps
// distinct.
type owner struct{ _ byte }

// wants says whether key lies in the watcher's range; end as in mvcc.Store.Range.
func (w *watcher) wants(key []byte) bool {
	if w.end == nil {
		return bytes.Equal(key, w.key)
	}
	return bytes.Compare(key, w.key) >= 0 && (len(w.end) == 0 || bytes.Compare(key, w.end) < 0)
}

// admits says whether the filters let an event pass.
func (w *watcher) admits(e *mvcc.Event) bool {
	if e.Delete {
		return !w.noDelete
	}
	return !w.noPut
}

// describe returns the public description of w.
func (h *Hub) describe(w *watcher) Watcher {
	d := Watcher{
		ID: w.id, Key: w.key, End: w.end, StartRev: w.startRev, NextRev: w.minRev,
		State: w.state, Queued: len(w.queue), Buffer: h.config.Buffer,
		Request: w.request, Retained: len(w.retained.Events), Position: w.minRev - 1, CompactRevision: w.compacted,
	}
	switch {
	case d.Retained > 0:
		d.Position = w.retained.Events[0].KV.ModRevision - 1
	case w.state == Synced && len(h.late) > 0:
		d.Position = h.late[0].KV.ModRevision - 1
	case w.state == Synced:
		d.Position = h.store.Revision()
	}
	d.Sent = d.Position
	if len(w.queue) > 0 && len(w.queue[0].Events) > 0 {
		d.Sent = min(d.Sent, w.queue[0].Events[0].KV.ModRevision-1)
	}
	return d
}
