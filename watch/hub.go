package watch

import (
	"cmp"
	"slices"

	"etcdscope/mvcc"
)

// Hub holds the watchers of one member. It is copy-on-write: a clone shares watchers and key table until one of the two
// hubs changes them.
type Hub struct {
	store  *mvcc.Store
	config Config
	lastID ID

	watchers []*watcher // by ID
	keys     keyTable
	owner    *owner // of the watchers that this hub may change in place
	shared   bool   // a clone shares the slices: unshare copies them

	count    [states]int
	waiting  int // watchers with responses
	nextSync ID  // where the next round starts, so that no watcher starves
	touched  []ID

	late []mvcc.Event // with Rules.NotifyLate: events that no watcher has been given yet

	cancelled []Watcher // for observers; never changed in place
}

// Config of a hub; zero values are etcd's (128 responses, 512 watchers a round, 1000 revisions a batch).
type Config struct {
	Buffer, MaxPerSync, MaxBatchRevs int

	Rules Rules
}

// etcd's sizes (mvcc/watchable_store.go, watcher_group.go).
const (
	defaultBuffer       = 128
	defaultMaxPerSync   = 512
	defaultMaxBatchRevs = 1000
)

// New returns a hub over s.
func New(s *mvcc.Store, c Config) *Hub {
	c.Buffer = cmp.Or(c.Buffer, defaultBuffer)
	c.MaxPerSync = cmp.Or(c.MaxPerSync, defaultMaxPerSync)
	c.MaxBatchRevs = cmp.Or(c.MaxBatchRevs, defaultMaxBatchRevs)
	return &Hub{store: s, config: c, owner: new(owner)}
}

// Clone returns an independent copy over s, a clone of this hub's store.
func (h *Hub) Clone(s *mvcc.Store) *Hub {
	h.owner, h.shared = new(owner), true
	c := *h
	c.store, c.owner, c.touched = s, new(owner), nil
	return &c
}

// SetRules switches rules on or off from now on; what was done under the old ones stays.
func (h *Hub) SetRules(r Rules) { h.config.Rules = r }

// Restore moves the hub to the store that a snapshot brought. No watcher has seen what lies between the two stores, so
// every synced watcher catches up from where the old store ended.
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

// Watch is Open without filters.
func (h *Hub) Watch(key, end []byte, startRev int64, prevKV bool) ID {
	return h.Open(Options{Key: key, End: end, StartRev: startRev, PrevKV: prevKV})
}

// Options choose the changes that a watcher gets.
type Options struct {
	Key, End []byte // [Key, End) as in Range; the hub keeps them: do not change them
	StartRev int64  // 0: from now on; a start in the future is silent until then
	PrevKV   bool   // with the version before each change
	NoPut    bool   // without puts
	NoDelete bool   // without deletes
	AtOnce   bool   // who starts from now on may hear of progress before the next write
	Request  uint64 // identifies the caller's request to observers; the hub does not use it
}

// Open adds a watcher.
func (h *Hub) Open(o Options) ID {
	current := h.store.Revision()
	h.lastID++
	w := &watcher{id: h.lastID, key: o.Key, end: o.End, prevKV: o.PrevKV, owner: h.owner}
	w.noPut, w.noDelete, w.request = o.NoPut, o.NoDelete, o.Request
	w.startRev = o.StartRev
	if o.StartRev == 0 {
		w.startRev, w.atOnce = current+1, o.AtOnce
	}
	w.minRev = w.startRev
	if w.minRev > current && h.config.Rules.FutureFiresEarly {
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

// Cancel removes a watcher; an unknown one is ignored.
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

// cancelledKept is how many removed watchers Cancelled returns.
const cancelledKept = 8

func (h *Hub) noteCancelled(w *watcher) {
	d := h.describe(w)
	d.State = Cancelled
	h.cancelled = append(slices.Clip(h.cancelled[max(0, len(h.cancelled)+1-cancelledKept):]), d)
}

// Cancelled returns the last eight watchers that Cancel removed, oldest first, as they were at that time. The caller
// must not modify the result.
func (h *Hub) Cancelled() []Watcher { return h.cancelled }

// Take removes and returns the responses waiting for id, oldest first: all of them or, with Rules.SplitRevisions, one
// event and the rest later.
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

// Waiting lists the watchers that have responses waiting, in order of ID.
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

// View lists all watchers in order of ID; the slice is new and the caller's.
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

// edit returns watcher i for a change, copied first if a clone may hold it.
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

// send queues r, or says that there is no room.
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

// give sends r, or makes w a victim that keeps it. A slow watcher is never skipped.
func (h *Hub) give(w *watcher, r Response) (sent bool) {
	if h.send(w, r) || h.config.Rules.DropWhenFull {
		return true
	}
	w.retained = r
	h.setState(w, Victim)
	return false
}
