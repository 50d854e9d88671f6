package watch

import (
	"testing"

	"etcdscope/mvcc"
)

func TestPosition(t *testing.T) {
	backend, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer backend.Close()
	store, err := mvcc.Open(backend)
	if err != nil {
		t.Fatal(err)
	}
	hub := New(store, Config{Buffer: 1})
	id := hub.Open(Options{Key: []byte("x"), Request: 7})
	for _, step := range []struct {
		key            string
		position, sent int64
		retained       int
	}{{"y", 2, 2, 0}, {"x", 3, 2, 0}, {"y", 4, 2, 0}, {"x", 4, 2, 1}, {"y", 4, 2, 1}} {
		txn := store.Write()
		txn.Put([]byte(step.key), nil, 0, false)
		hub.Notify(store.Revision()+1, txn.End())
		if w := hub.View()[0]; w.Position != step.position || w.Sent != step.sent || w.Retained != step.retained {
			t.Errorf("revision %d: got %+v, want %+v", store.Revision(), w, step)
		}
	}
	hub.Cancel(id)
	if gone := hub.Cancelled(); len(gone) != 1 || gone[0].Request != 7 || gone[0].State != Cancelled {
		t.Errorf("cancelled: %+v", gone)
	}
}
