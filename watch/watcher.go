package watch

import (
	"bytes"

	"etcdscope/mvcc"
)

// State is the watcher group that a watcher belongs to in etcd's watchable store.
type State uint8

// The states of a watcher.
const (
	Synced State = iota
	Unsynced
	Victim    // its buffer was full, so it retains a batch
	Cancelled // its next revision was compacted, or it was removed
	states
)

// String returns the name of the state.
func (s State) String() string {
	return [...]string{"synced", "unsynced", "victim", "cancelled"}[s]
}

// ID identifies a watcher within its hub. IDs increase and are never reused.
type ID uint64

// Response is a batch of events for one watcher. It never splits a revision. A response with no events and no
// CompactRevision is a progress notification: all events up to Revision have been delivered.
type Response struct {
	Watcher         ID
	Events          []mvcc.Event // shared with other watchers; must not be modified
	Revision        int64        // store revision when the response was created
	CompactRevision int64        // if non-zero, the watcher was cancelled by a compaction at this revision
}

// Watcher describes one watcher.
type Watcher struct {
	ID       ID
	Key, End []byte
	StartRev int64 // Options.StartRev, with 0 resolved to the next revision
	NextRev  int64 // first revision not yet delivered
	State    State
	Queued   int // number of responses in the buffer
	Buffer   int // capacity of the buffer

	Request  uint64 // Options.Request
	Retained int    // number of events that a victim holds back
	// Position is the revision up to which all of the watcher's events were queued or sent. Unlike NextRev, it follows
	// the store while the watcher is synced and other keys change.
	Position int64
	// Sent is the revision up to which the caller has taken all of the watcher's events from the hub. It is less than
	// Position only while responses are queued.
	Sent int64
	// CompactRevision is the compaction that cancelled the watcher, or 0.
	CompactRevision int64
}

// watcher is a cursor over the history of [key, end). It is copy-on-write: call Hub.edit before modifying it.
type watcher struct {
	id            ID
	key, end      []byte
	startRev      int64
	prevKV        bool
	noPut         bool
	noDelete      bool
	earlyProgress bool
	request       uint64
	owner         *owner // token of the hub that may modify it in place

	state  State
	minRev int64        // all matching events below it are queued, sent or retained
	queue  []Response   // at most Config.Buffer
	batch  []mvcc.Event // events collected during Notify; otherwise empty

	retained Response // the response that did not fit in a victim's buffer

	compacted int64 // the compaction that cancelled it, or 0
}

// owner is a copy-on-write ownership token that marks the watchers a hub may modify in place. Tokens are compared by
// address, so the type must not have size zero.
type owner struct{ _ byte }

// wants reports whether key is in the watcher's range.
func (w *watcher) wants(key []byte) bool {
	if w.end == nil {
		return bytes.Equal(key, w.key)
	}
	return bytes.Compare(key, w.key) >= 0 && (len(w.end) == 0 || bytes.Compare(key, w.end) < 0)
}

// admits reports whether e passes the watcher's filters.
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
