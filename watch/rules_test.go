package watch_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/config/rule"
	"etcdscope/mvcc"
	"etcdscope/watch"
)

// fixture is a store and its hub.
type fixture struct {
	store *mvcc.Store
	hub   *watch.Hub
}

func (s *fixture) put(key, value string) {
	txn := s.store.Write()
	txn.Put([]byte(key), []byte(value), 0, false)
	events := txn.End()
	s.hub.Notify(s.store.Revision(), events)
}

// got takes the responses of a watcher and formats each in brackets.
func (s *fixture) got(id watch.ID) string {
	var all []string
	for _, r := range s.hub.Take(id) {
		var events []string
		for _, e := range r.Events {
			events = append(events, formatEvent(e))
		}
		switch {
		case r.CompactRevision != 0:
			events = append(events, fmt.Sprint("compacted ", r.CompactRevision))
		case len(events) == 0:
			events = append(events, fmt.Sprint("progress ", r.Revision))
		}
		all = append(all, fmt.Sprint(events))
	}
	return strings.Join(all, " ")
}

func (s *fixture) want(id watch.ID, want string) error {
	if got := s.got(id); got != want {
		return fmt.Errorf("the watcher got %s, want %s", got, want)
	}
	return nil
}

func (s *fixture) settle() {
	for i := 0; i < 100 && s.hub.Sync(); i++ {
		continue
	}
}

// checkRule checks that scenario succeeds with all rules enabled and fails with the named rule disabled.
func checkRule(t *testing.T, name string, c watch.Config, scenario func(s *fixture) error) {
	t.Helper()
	for _, off := range []bool{false, true} {
		if off {
			if err := rule.Switch(&c.Rules, name, false); err != nil {
				t.Fatal(err)
			}
		}
		store := openStore(t, t.TempDir())
		s := &fixture{store, watch.New(store, c)}
		err := scenario(s)
		switch {
		case !off && err != nil:
			t.Errorf("with all rules: %v", err)
		case off && err == nil:
			t.Errorf("the scenario passed with %s disabled", name)
		case off:
			t.Logf("without %s: %v", name, err)
		}
	}
}

// A watcher that starts at the compacted revision receives a delete at that revision.
func TestTombstoneAtCompactedRevision(t *testing.T) {
	for _, off := range []bool{false, true} {
		b, err := mvcc.NewBackend(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		store, err := mvcc.OpenWith(b, mvcc.Rules{DropTombstone: off})
		if err != nil {
			t.Fatal(err)
		}
		s := &fixture{store, watch.New(store, watch.Config{})}
		s.put("a", "1")
		txn := store.Write()
		txn.DeleteRange([]byte("a"), nil, false)
		s.hub.Notify(3, txn.End())
		if err := store.Compact(3); err != nil {
			t.Fatal(err)
		}
		if _, err := store.CompactStep(0); err != nil {
			t.Fatal(err)
		}
		w := s.hub.Watch([]byte("a"), nil, 3, false)
		s.settle()
		if err := s.want(w, "[3:-a]"); (err != nil) != off {
			t.Errorf("rule off %v: %v", off, err)
		}
	}
}

// A progress notification for a revision is sent only after its events.
func TestNotifyLate(t *testing.T) {
	checkRule(t, "watch-notified-first", watch.Config{}, func(s *fixture) error {
		w := s.hub.Watch([]byte("a"), nil, 0, false)
		s.put("a", "1")
		if rev, ok := s.hub.RequestProgressAll([]watch.ID{w}); ok {
			return fmt.Errorf("progress at revision %d before its events", rev)
		}
		s.settle()
		return s.want(w, "[2:a=1]")
	})
}

// A watcher that starts at a past revision receives every event exactly once.
func TestJoinWithoutCatchUp(t *testing.T) {
	checkRule(t, "watch-catches-up", watch.Config{}, func(s *fixture) error {
		s.put("a", "1")
		s.put("a", "2")
		w := s.hub.Watch([]byte("a"), nil, 2, false)
		s.put("a", "3")
		s.settle()
		return s.want(w, "[2:a=1 3:a=2 4:a=3]")
	})
}

// An unsynced watcher gets no progress notification.
func TestProgressRequiresSync(t *testing.T) {
	checkRule(t, "watch-progress-synced", watch.Config{}, func(s *fixture) error {
		s.put("a", "1")
		w := s.hub.Watch([]byte("a"), nil, 2, false)
		if rev, ok := s.hub.RequestProgressAll([]watch.ID{w}); ok {
			return fmt.Errorf("stream progress at revision %d before event 2", rev)
		}
		s.hub.RequestProgress(w)
		s.settle()
		s.hub.RequestProgress(w)
		return s.want(w, "[2:a=1] [progress 2]")
	})
}

// A slow watcher eventually receives every event.
func TestDropWhenFull(t *testing.T) {
	checkRule(t, "watch-victim-retries", watch.Config{Buffer: 1}, func(s *fixture) error {
		w := s.hub.Watch([]byte("a"), nil, 0, false)
		for i := range 3 {
			s.put("a", fmt.Sprint(i))
		}
		var all []string
		for range 4 {
			all = append(all, s.got(w))
			s.settle()
		}
		if got := strings.Join(all, ""); got != "[2:a=0][3:a=1][4:a=2]" {
			return fmt.Errorf("the watcher got %s", got)
		}
		return nil
	})
}

// A watcher at a compacted revision is cancelled.
func TestCompactedWatcherIsCancelled(t *testing.T) {
	checkRule(t, "watch-compacted-cancels", watch.Config{}, func(s *fixture) error {
		s.put("a", "1")
		s.put("a", "2")
		s.put("a", "3")
		if err := s.store.Compact(4); err != nil {
			return err
		}
		w := s.hub.Watch([]byte("a"), nil, 2, false)
		s.settle()
		return s.want(w, "[compacted 4]")
	})
}

// Events contained in a snapshot are delivered exactly once.
func TestRestoreResyncs(t *testing.T) {
	checkRule(t, "watch-restore-resyncs", watch.Config{}, func(s *fixture) error {
		s.put("a", "1")
		b, err := s.store.Backend().Clone()
		if err != nil {
			return err
		}
		defer b.Close()
		ahead := s.store.Clone(b)
		w := s.hub.Watch([]byte("a"), nil, 2, false)
		idle := s.hub.Watch([]byte("z"), nil, 0, false)
		s.settle()
		for i := range 3 {
			txn := ahead.Write()
			txn.Put([]byte("a"), []byte(fmt.Sprint("snap", i)), 0, false)
			txn.End()
		}
		if err := ahead.Compact(3); err != nil {
			return err
		}
		s.store = ahead
		s.hub.Restore(ahead)
		s.settle()
		s.put("a", "9")
		return errors.Join(s.want(w, "[2:a=1] [3:a=snap0 4:a=snap1 5:a=snap2] [6:a=9]"), s.want(idle, ""))
	})
}

// A watcher that starts at a future revision receives no earlier events.
func TestFutureRevision(t *testing.T) {
	checkRule(t, "watch-future-waits", watch.Config{}, func(s *fixture) error {
		w := s.hub.Watch([]byte("a"), nil, 4, false)
		for i := range 4 {
			s.put("a", fmt.Sprint(i))
		}
		return s.want(w, "[4:a=2] [5:a=3]")
	})
}

// The events of one transaction are delivered in one response.
func TestSplitRevisions(t *testing.T) {
	checkRule(t, "watch-whole-revisions", watch.Config{MaxBatchRevs: 1}, func(s *fixture) error {
		w := s.hub.Watch([]byte("a"), []byte("c"), 0, false)
		txn := s.store.Write()
		txn.Put([]byte("a"), []byte("1"), 0, false)
		txn.Put([]byte("b"), []byte("1"), 0, false)
		s.hub.Notify(2, txn.End())
		return s.want(w, "[2:a=1 2:b=1]")
	})
}

// With RevisionPerChange, one transaction produces one response per revision.
func TestNotifyOfSeveralRevisions(t *testing.T) {
	b, err := mvcc.NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	store, err := mvcc.OpenWith(b, mvcc.Rules{RevisionPerChange: true})
	if err != nil {
		t.Fatal(err)
	}
	s := &fixture{store, watch.New(store, watch.Config{})}
	w := s.hub.Watch([]byte("a"), []byte("c"), 0, false)
	txn := store.Write()
	txn.Put([]byte("a"), []byte("1"), 0, false)
	txn.Put([]byte("b"), []byte("1"), 0, false)
	events := txn.End()
	s.hub.Notify(store.Revision(), events)
	if err := s.want(w, "[2:a=1] [3:b=1]"); err != nil {
		t.Error(err)
	}
	if err := s.want(s.hub.Watch([]byte("a"), []byte("c"), 0, false), ""); err != nil {
		t.Error(err)
	}
}
