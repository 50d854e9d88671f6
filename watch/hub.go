package watch

import (
	"cmp"
	"slices"

	"etcdscope/mvcc"
)

// Hub holds the watchers of one member. It is copy-on-write: a clone shares the watchers and the key table until either
// hub modifies them.
type Hub struct {
	store  *mvcc.Store
	config Config
	lastID ID

	watchers []*watcher // sorted by ID
	keys     keyTable
	owner    *owner // marks the watchers that this hub may modify in place
	shared   bool   // whether a clone shares the slices; see unshare

	count    [states]int
	waiting  int // number of watchers with queued responses
	nextSync ID  // first watcher of the next sync round, to prevent starvation
	touched  []ID
	copied   int // events copied for the current revision; see maxCopiedEvents

	late []mvcc.Event // events delayed by Rules.NotifyLate

	cancelled []Watcher // see Cancelled; immutable
}

// Config configures a Hub. Zero values select etcd's defaults: 128 buffered responses per watcher, 512 watchers per
// sync round, and 1000 revisions per batch.
type Config struct {
	Buffer, MaxPerSync, MaxBatchRevs int

	Rules Rules
}

// Defaults from etcd's mvcc/watchable_store.go and watcher_group.go.
const (
	defaultBuffer       = 128
	defaultMaxPerSync   = 512
	defaultMaxBatchRevs = 1000
)

// New returns a hub that watches s.
func New(s *mvcc.Store, c Config) *Hub {
	c.Buffer = cmp.Or(c.Buffer, defaultBuffer)
	c.MaxPerSync = cmp.Or(c.MaxPerSync, defaultMaxPerSync)
	c.MaxBatchRevs = cmp.Or(c.MaxBatchRevs, defaultMaxBatchRevs)
	return &Hub{store: s, config: c, owner: new(owner)}
}

// Clone returns an independent copy that watches s, which must be a clone of the hub's store.
func (h *Hub) Clone(s *mvcc.Store) *Hub {
	h.owner, h.shared = new(owner), true
	c := *h
	c.store, c.owner, c.touched = s, new(owner), nil
	return &c
}

// SetRules replaces the rules for subsequent operations.
func (h *Hub) SetRules(r Rules) { h.config.Rules = r }

// Restore switches the hub to a store restored from a snapshot. Synced watchers become unsynced, so that they catch up
// on the revisions between the old store and the new one.
func (h *Hub) Restore(s *mvcc.Store) {
	next := h.store.Revision() + 1
	h.store = s
	for i, w := range h.watchers {
		if w.state == Synced && !h.config.Rules.RestoreAsSynced {
			w = h.edit(i)
			w.minRev = max(w.minRev, next)
			h.setState(w, Unsynced)
		}
	}
}

// Watch adds a watcher that receives both puts and deletes. It is shorthand for [Hub.Open].
func (h *Hub) Watch(key, end []byte, startRev int64, prevKV bool) ID {
	return h.Open(Options{Key: key, End: end, StartRev: startRev, PrevKV: prevKV})
}

// Options selects the events that a watcher receives.
type Options struct {
	Key, End      []byte // key range, as in mvcc.Store.Range; retained, so must not be modified
	StartRev      int64  // first revision to deliver, which may be in the future; 0 means the next one
	PrevKV        bool   // include the previous version in each event
	NoPut         bool   // filter out puts
	NoDelete      bool   // filter out deletes
	EarlyProgress bool   // if StartRev is 0, allow progress notifications before the next write
	Request       uint64 // identifies the caller's request to observers; the hub does not use it
}

// Open adds a watcher.
func (h *Hub) Open(o Options) ID {
	current := h.store.Revision()
	h.lastID++
	w := &watcher{id: h.lastID, key: o.Key, end: o.End, prevKV: o.PrevKV, owner: h.owner}
	w.noPut, w.noDelete, w.request = o.NoPut, o.NoDelete, o.Request
	w.startRev = o.StartRev
	if o.StartRev == 0 {
		w.startRev, w.earlyProgress = current+1, o.EarlyProgress
	}
	w.minRev = w.startRev
	if w.minRev > current && h.config.Rules.IgnoreFutureStartRev {
		w.minRev = current + 1
	}
	if w.minRev <= current && !h.config.Rules.JoinWithoutCatchUp {
		w.state = Unsynced
	}
	h.unshare()
	h.watchers = append(h.watchers, w)
	h.keys.add(w)
	h.count[w.state]++
	return w.id
}

// Cancel removes a watcher. It ignores an unknown ID.
func (h *Hub) Cancel(id ID) {
	i, ok := h.find(id)
	if !ok {
		return
	}
	h.unshare()
	w := h.watchers[i]
	h.noteCancelled(w)
	h.count[w.state]--
	if len(w.queue) > 0 {
		h.waiting--
	}
	h.keys.remove(w)
	h.watchers = slices.Delete(h.watchers, i, i+1)
}

// cancelledKept is the maximum number of watchers that Cancelled returns.
const cancelledKept = 8

func (h *Hub) noteCancelled(w *watcher) {
	d := h.describe(w)
	d.State = Cancelled
	h.cancelled = append(slices.Clip(h.cancelled[max(0, len(h.cancelled)+1-cancelledKept):]), d)
}

// Cancelled returns the last eight watchers that Cancel removed, oldest first, as they were at that time. The caller
// must not modify the result.
func (h *Hub) Cancelled() []Watcher { return h.cancelled }

// Take removes and returns the queued responses of a watcher, oldest first. With Rules.SplitRevisions, it splits off
// only the first event of a response that has several.
func (h *Hub) Take(id ID) []Response {
	i, ok := h.find(id)
	if !ok || len(h.watchers[i].queue) == 0 {
		return nil
	}
	w := h.edit(i)
	if first := w.queue[0]; h.config.Rules.SplitRevisions && len(first.Events) > 1 {
		w.queue = slices.Clone(w.queue)
		w.queue[0].Events, first.Events = first.Events[1:], first.Events[:1:1]
		return []Response{first}
	}
	queue := w.queue
	w.queue = nil
	h.waiting--
	return queue
}

// Waiting returns the sorted IDs of the watchers that have queued responses.
func (h *Hub) Waiting() []ID {
	if h.waiting == 0 {
		return nil
	}
	ids := make([]ID, 0, h.waiting)
	for _, w := range h.watchers {
		if len(w.queue) > 0 {
			ids = append(ids, w.id)
		}
	}
	return ids
}

// View returns a newly allocated description of all watchers, sorted by ID.
func (h *Hub) View() []Watcher {
	all := make([]Watcher, len(h.watchers))
	for i, w := range h.watchers {
		all[i] = h.describe(w)
	}
	return all
}

func (h *Hub) find(id ID) (int, bool) {
	return slices.BinarySearchFunc(h.watchers, id, func(w *watcher, id ID) int { return cmp.Compare(w.id, id) })
}

// unshare copies the slices if a clone shares them.
func (h *Hub) unshare() {
	if h.shared {
		h.watchers, h.keys = slices.Clone(h.watchers), h.keys.clone()
		h.shared = false
	}
}

// edit returns a modifiable version of watcher i, copying it first if a clone may share it.
func (h *Hub) edit(i int) *watcher {
	w := h.watchers[i]
	if w.owner == h.owner {
		return w
	}
	h.unshare()
	c := *w
	c.owner, c.queue = h.owner, slices.Clip(c.queue)
	h.watchers[i] = &c
	return &c
}

func (h *Hub) setState(w *watcher, s State) {
	h.count[w.state]--
	w.state = s
	h.count[s]++
}

// send queues r and reports whether the buffer had space for it.
func (h *Hub) send(w *watcher, r Response) bool {
	if len(w.queue) >= h.config.Buffer {
		return false
	}
	if len(w.queue) == 0 {
		h.waiting++
	}
	w.queue = append(w.queue, r)
	return true
}

// sendOrRetain queues r. If the buffer is full, w becomes a victim and retains r, so that no event is lost.
func (h *Hub) sendOrRetain(w *watcher, r Response) (sent bool) {
	if h.send(w, r) || h.config.Rules.DropWhenFull {
		return true
	}
	w.retained = r
	h.setState(w, Victim)
	return false
}
