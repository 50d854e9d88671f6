package watch_test

import (
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/config/rule"
	"etcdscope/mvcc"
	"etcdscope/watch"
)

// Disabling any combination of watch and store rules must not cause a panic, an endless sync or a backend error.
func TestRulesOffNeverPanic(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		c := watch.Config{Buffer: rapid.IntRange(1, 3).Draw(t, "buffer"), MaxPerSync: 2, MaxBatchRevs: 2}
		var stored mvcc.Rules
		for _, r := range rule.All[watch.Rules]() {
			*r.Off(&c.Rules) = rapid.IntRange(0, 2).Draw(t, r.Name) == 0
		}
		for _, r := range rule.All[mvcc.Rules]() {
			*r.Off(&stored) = rapid.IntRange(0, 4).Draw(t, r.Name) == 0
		}
		b, err := mvcc.NewBackend(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		s, err := mvcc.OpenWith(b, stored)
		if err != nil {
			t.Fatal(err)
		}
		w := &model{config: c, store: s, hub: watch.New(s, c)}
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			w.stepUnchecked(t)
		}
		for range 300 { // lagging watchers must still catch up
			for _, f := range w.consumers {
				w.hub.Take(f.id)
			}
			w.hub.Sync()
		}
		if w.hub.NeedsSync() || w.store.Err() != nil {
			t.Fatalf("%+v: %+v, %v", c.Rules, w.hub.View(), w.store.Err())
		}
	})
}

// stepUnchecked is like step, but does not check the responses.
func (w *model) stepUnchecked(t *rapid.T) {
	switch rapid.IntRange(0, 7).Draw(t, "step") {
	case 0, 1:
		w.write(t)
	case 2:
		w.watch(t)
	case 3:
		w.hub.Sync()
	case 4:
		for _, f := range w.consumers {
			w.hub.RequestProgress(f.id)
		}
	case 5:
		for _, f := range w.consumers {
			w.hub.Take(f.id)
		}
	case 6:
		if rev := w.store.Revision(); rev > w.store.CompactRevision() {
			if err := w.store.Compact(rev); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := w.store.CompactStep(3); err != nil {
			t.Fatal(err)
		}
	case 7:
		w.hub.Restore(w.store)
	}
}
