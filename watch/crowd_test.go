package watch

import (
	"fmt"
	"testing"

	"etcdscope/mvcc"
)

// TestLargeRevisionForManyWatchers checks that the events queued at once are limited, and that every watcher still gets
// the whole revision exactly once.
func TestLargeRevisionForManyWatchers(t *testing.T) {
	const watchers, keys = 300, 1000
	backend, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer backend.Close()
	store, err := mvcc.OpenWith(backend, mvcc.Rules{})
	if err != nil {
		t.Fatal(err)
	}
	h := New(store, Config{})
	for range watchers {
		h.Watch([]byte{0}, []byte{}, 0, false)
	}
	txn := store.Write()
	for i := range keys {
		txn.Put(fmt.Append(nil, i), nil, 0, false)
	}
	events := txn.End()
	h.Notify(store.Revision(), events)
	got := map[ID]int{}
	for more := true; more; more = h.Sync() {
		queued := 0
		for _, id := range h.Waiting() {
			for _, r := range h.Take(id) {
				got[id], queued = got[id]+len(r.Events), queued+len(r.Events)
			}
		}
		if queued > maxCopiedEvents+keys {
			t.Errorf("%d events were queued at once", queued)
		}
	}
	for id := ID(1); id <= watchers; id++ {
		if got[id] != keys {
			t.Fatalf("watcher %d got %d events, want %d", id, got[id], keys)
		}
	}
}
