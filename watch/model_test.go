package watch_test

import (
	"bytes"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/mvcc"
	"etcdscope/watch"
)

// consumer holds the options of a watcher and the events received from it.
type consumer struct {
	id       watch.ID
	key, end []byte
	start    int64
	prevKV   bool
	noPut    bool
	noDelete bool
	got      []mvcc.Event
	lastRev  int64 // last revision received in an event
	progress int64 // revision of the last progress notification
	gone     bool  // whether it was cancelled by a compaction
}

func (f *consumer) wants(e mvcc.Event) bool {
	if e.KV.ModRevision < f.start || e.Delete && f.noDelete || !e.Delete && f.noPut {
		return false
	}
	if f.end == nil {
		return bytes.Equal(e.KV.Key, f.key)
	}
	return bytes.Compare(e.KV.Key, f.key) >= 0 && (len(f.end) == 0 || bytes.Compare(e.KV.Key, f.end) < 0)
}

// model is a hub together with a list of all events, against which the hub is checked.
type model struct {
	config    watch.Config
	store     *mvcc.Store
	hub       *watch.Hub
	log       []mvcc.Event
	consumers []consumer
	compacted int64
}

func (w *model) clone(t *rapid.T) *model {
	b, err := w.store.Backend().Clone()
	if err != nil {
		t.Fatal(err)
	}
	c := *w
	c.store = w.store.Clone(b)
	c.hub = w.hub.Clone(c.store)
	w.log = slices.Clip(w.log)
	c.log = w.log
	c.consumers = slices.Clone(w.consumers)
	for i := range c.consumers {
		w.consumers[i].got = slices.Clip(w.consumers[i].got)
		c.consumers[i].got = w.consumers[i].got
	}
	if c.hub.Hash() != w.hub.Hash() || !reflect.DeepEqual(c.hub.View(), w.hub.View()) {
		t.Fatalf("a clone differs: %+v, want %+v", c.hub.View(), w.hub.View())
	}
	return &c
}

var drawKey = rapid.Custom(func(t *rapid.T) []byte {
	return []byte(rapid.StringMatching(`[a-c]{1,2}`).Draw(t, "key"))
})

func (w *model) write(t *rapid.T) {
	txn := w.store.Write()
	for range rapid.IntRange(1, 3).Draw(t, "operations") {
		if rapid.IntRange(0, 3).Draw(t, "operation") == 0 {
			txn.DeleteRange(drawKey.Draw(t, "key"), nil, false)
			continue
		}
		txn.Put(drawKey.Draw(t, "key"), rapid.SliceOfN(rapid.Byte(), 1, 3).Draw(t, "value"), 0, false)
	}
	if events := txn.End(); len(events) > 0 {
		w.log = append(w.log, events...)
		w.hub.Notify(w.store.Revision(), events)
	}
}

func (w *model) watch(t *rapid.T) {
	f := consumer{key: drawKey.Draw(t, "key"), prevKV: rapid.Bool().Draw(t, "prevKV")}
	f.end = rapid.OneOf(rapid.Just([]byte(nil)), rapid.Just([]byte{}), drawKey).Draw(t, "end")
	f.start = rapid.Int64Range(0, w.store.Revision()+3).Draw(t, "start")
	if rapid.IntRange(0, 3).Draw(t, "filter") == 0 {
		f.noPut, f.noDelete = rapid.Bool().Draw(t, "no puts"), rapid.Bool().Draw(t, "no deletes")
	}
	f.id = w.hub.Open(watch.Options{
		Key: f.key, End: f.end, StartRev: f.start, PrevKV: f.prevKV, NoPut: f.noPut, NoDelete: f.noDelete,
	})
	if f.start == 0 {
		f.start = w.store.Revision() + 1
	}
	w.consumers = append(w.consumers, f)
}

// take receives and checks the queued responses of f.
func (w *model) take(t *rapid.T, f *consumer) {
	responses := w.hub.Take(f.id)
	if len(responses) > w.config.Buffer {
		t.Fatalf("watcher %d: %d responses in a buffer of %d", f.id, len(responses), w.config.Buffer)
	}
	for _, r := range responses {
		if len(r.Events) == 0 {
			w.checkNotification(t, f, r)
			continue
		}
		revs := make(map[int64]bool)
		for _, e := range r.Events {
			revs[e.KV.ModRevision] = true
		}
		first, last := r.Events[0].KV.ModRevision, r.Events[len(r.Events)-1].KV.ModRevision
		switch {
		case r.Watcher != f.id || r.CompactRevision != 0 || f.gone:
			t.Fatalf("watcher %d got %+v", f.id, r)
		case len(revs) > w.config.MaxBatchRevs:
			t.Fatalf("watcher %d: %d revisions in a batch, limit %d", f.id, len(revs), w.config.MaxBatchRevs)
		case first <= f.lastRev || first <= f.progress:
			t.Fatalf("watcher %d: revision %d is split or comes back after %d", f.id, first, f.lastRev)
		case r.Revision < last || r.Revision > w.store.Revision():
			t.Fatalf("watcher %d: events up to %d in a response of revision %d", f.id, last, r.Revision)
		}
		f.lastRev = last
		f.got = append(f.got, r.Events...)
	}
	w.checkPrefix(t, f)
}

// checkNotification checks a response without events: a cancellation or a progress notification.
func (w *model) checkNotification(t *rapid.T, f *consumer, r watch.Response) {
	if r.CompactRevision != 0 {
		if f.gone || r.CompactRevision > w.compacted || f.start > w.compacted && f.lastRev >= w.compacted {
			t.Fatalf("watcher %d from %d is cancelled at %d, compacted at %d", f.id, f.start, r.CompactRevision, w.compacted)
		}
		f.gone = true
		return
	}
	if missing := w.wanted(f, r.Revision) - len(f.got); missing != 0 || r.Revision < f.progress {
		t.Fatalf("watcher %d: progress %d after %d, with %d events missing", f.id, r.Revision, f.progress, missing)
	}
	f.progress = r.Revision
}

// wanted returns the number of events up to rev that match f.
func (w *model) wanted(f *consumer, rev int64) (n int) {
	for _, e := range w.log {
		if e.KV.ModRevision <= rev && f.wants(e) {
			n++
		}
	}
	return n
}

// checkPrefix checks that f has received a prefix of its matching events, in order and without duplicates.
func (w *model) checkPrefix(t *rapid.T, f *consumer) {
	n := 0
	for _, e := range w.log {
		if n == len(f.got) {
			return
		}
		if !f.wants(e) {
			continue
		}
		// As in etcd, a put that creates a key has no Prev, even if the same transaction deleted the key.
		if creates := !e.Delete && e.KV.CreateRevision == e.KV.ModRevision; f.prevKV && !creates {
			e.Prev = w.before(e.KV.Key, e.KV.ModRevision)
		}
		if w.compacted > 0 && f.got[n].Prev == nil {
			e.Prev = nil // it was compacted before the event was sent
		}
		if !reflect.DeepEqual(f.got[n], e) {
			t.Fatalf("watcher %d: event %d is %+v, want %+v", f.id, n, f.got[n], e)
		}
		n++
	}
	if n < len(f.got) {
		t.Fatalf("watcher %d got extra events %+v", f.id, f.got[n:])
	}
}

// before returns the version of key just before rev, or nil.
func (w *model) before(key []byte, rev int64) (prev *mvcc.KeyValue) {
	for _, e := range w.log {
		if e.KV.ModRevision < rev && bytes.Equal(e.KV.Key, key) {
			prev = &e.KV
			if e.Delete {
				prev = nil
			}
		}
	}
	return prev
}

// drain syncs until all watchers have caught up, and checks that no event is missing.
func (w *model) drain(t *rapid.T) {
	for rounds := 0; w.hub.NeedsSync() || len(w.hub.Waiting()) > 0; rounds++ {
		if rounds > 10000 {
			t.Fatalf("watchers never catch up: %+v", w.hub.View())
		}
		for i := range w.consumers {
			w.take(t, &w.consumers[i])
		}
		needed := w.hub.NeedsSync()
		if w.hub.Sync() != needed {
			t.Fatalf("a round with empty buffers: changed %v, needed %v", !needed, needed)
		}
	}
	for i := range w.consumers {
		f := &w.consumers[i]
		want := w.wanted(f, w.store.Revision())
		if w.hub.RequestProgress(f.id) != (!f.gone && f.start <= w.store.Revision()) {
			t.Fatalf("watcher %d (cancelled %v, start %d): wrong RequestProgress result", f.id, f.gone, f.start)
		}
		if !f.gone && len(f.got) != want {
			t.Fatalf("watcher %d got %d events, want %d", f.id, len(f.got), want)
		}
	}
	if err := w.store.Err(); err != nil {
		t.Fatal(err)
	}
}

// progress requests a progress notification for all watchers and for a random one.
func (w *model) progress(t *rapid.T) {
	ids := []watch.ID{}
	all := true
	for i := range w.consumers {
		f := &w.consumers[i]
		ids = append(ids, f.id)
		all = all && (f.gone || len(f.got) == w.wanted(f, w.store.Revision()))
	}
	if rev, ok := w.hub.RequestProgressAll(ids); ok && (!all || rev != w.store.Revision()) {
		t.Fatalf("stream progress at revision %d, all events delivered: %v", rev, all)
	}
	if len(ids) > 0 {
		w.hub.RequestProgress(rapid.SampledFrom(ids).Draw(t, "consumer"))
	}
}

// compact compacts at a random revision. It skips revisions that change a key twice, because compaction would keep only
// the second change.
func (w *model) compact(t *rapid.T) {
	rev := rapid.Int64Range(w.compacted+1, w.store.Revision()+1).Draw(t, "compact")
	twice := map[string]int{}
	for _, e := range w.log {
		if e.KV.ModRevision == rev {
			twice[string(e.KV.Key)]++
		}
	}
	for _, n := range twice {
		if n > 1 {
			return
		}
	}
	if rev > w.store.Revision() {
		return
	}
	if err := w.store.Compact(rev); err != nil {
		t.Fatal(err)
	}
	if rapid.Bool().Draw(t, "delete rows") {
		if _, err := w.store.CompactStep(0); err != nil {
			t.Fatal(err)
		}
	}
	w.compacted = rev
}

func (w *model) step(t *rapid.T) {
	steps := []string{"write", "write", "watch", "take", "sync", "commit", "cancel", "progress", "compact"}
	switch rapid.SampledFrom(steps).Draw(t, "step") {
	case "write":
		w.write(t)
	case "watch":
		w.watch(t)
	case "take":
		if len(w.consumers) > 0 {
			w.take(t, &w.consumers[rapid.IntRange(0, len(w.consumers)-1).Draw(t, "consumer")])
		}
	case "sync":
		before := w.hub.Hash()
		if changed := w.hub.Sync(); changed != (w.hub.Hash() != before) {
			t.Fatalf("Sync returned %v, but hash changed is %v", changed, !changed)
		}
	case "commit":
		if err := w.store.Commit(); err != nil {
			t.Fatal(err)
		}
	case "progress":
		w.progress(t)
	case "compact":
		w.compact(t)
	case "cancel":
		if len(w.consumers) > 3 {
			w.hub.Cancel(w.consumers[1].id)
			if w.hub.Take(w.consumers[1].id) != nil {
				t.Fatal("a cancelled watcher has responses")
			}
			w.consumers = slices.Delete(slices.Clone(w.consumers), 1, 2)
		}
	}
}

// For any interleaving of operations and any buffer size, each watcher must receive every matching event exactly once,
// in order, and with no revision split across responses.
func TestHubAgainstModel(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		b, err := mvcc.NewBackend(dir)
		if err != nil {
			t.Fatal(err)
		}
		s, err := mvcc.Open(b)
		if err != nil {
			t.Fatal(err)
		}
		c := watch.Config{
			Buffer:       rapid.IntRange(1, 6).Draw(t, "buffer"),
			MaxPerSync:   rapid.IntRange(1, 3).Draw(t, "per sync"),
			MaxBatchRevs: rapid.IntRange(1, 3).Draw(t, "batch"),
		}
		models := []*model{{config: c, store: s, hub: watch.New(s, c)}}
		defer func() {
			for _, w := range models {
				if err := w.store.Backend().Close(); err != nil {
					t.Error(err)
				}
			}
		}()
		for range rapid.IntRange(1, 80).Draw(t, "steps") {
			w := models[rapid.IntRange(0, len(models)-1).Draw(t, "model")]
			if len(models) < 3 && rapid.IntRange(0, 19).Draw(t, "clone") == 0 {
				models = append(models, w.clone(t))
			}
			w.step(t)
		}
		for _, w := range models {
			w.drain(t)
		}
	})
}
