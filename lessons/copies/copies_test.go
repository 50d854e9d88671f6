package copies

import (
	"testing"

	"pgregory.net/rapid"
)

// TestCrashAfterAck checks which strategies lose an acknowledged write.
func TestCrashAfterAck(t *testing.T) {
	for _, c := range []struct {
		kind  Kind
		w, r  int
		after Code
	}{
		{One, 0, 0, Rejected},
		{Async, 0, 0, Lost},
		{Semi, 0, 0, Lost},
		{Full, 0, 0, FreshRead},
		{Quorum, 1, 1, StaleRead},
		{Quorum, 2, 1, FreshRead},
		{Quorum, 2, 2, FreshRead},
	} {
		if answered, after := CrashAfterAck(c.kind, 3, c.w, c.r); answered.Code != Acknowledged || after.Code != c.after {
			t.Errorf("kind %d, W=%d, R=%d: %v, then %v", c.kind, c.w, c.r, answered, after)
		}
	}
}

// TestOneDeadCopyStopsFull checks that fully synchronous replication blocks while a replica is down.
func TestOneDeadCopyStopsFull(t *testing.T) {
	w := New(Full, 3, 0, 0)
	w.Toggle(3)
	w.Put()
	w.Step()
	if news := w.Step(); news.Code != Blocked {
		t.Errorf("%v", news)
	}
	w.Toggle(3)
	if news := w.Step(); news.Code != Acknowledged {
		t.Errorf("copy 3 is back: %v", news)
	}
}

// TestTooFew checks that with W+R=N a read can miss an acknowledged write.
func TestTooFew(t *testing.T) {
	w := New(Quorum, 2, 1, 1)
	w.Put()
	if news := w.Step(); news.Code != Acknowledged {
		t.Fatalf("one copy is enough for an answer: %v", news)
	}
	if news := w.Read(); news.Code != StaleRead {
		t.Errorf("the other copy has not heard of the write: %v", news)
	}
}

// TestOverlap checks that with W+R>N no read is stale, whichever replicas stop and restart.
func TestOverlap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, MaxReplicas).Draw(t, "n")
		w, r := rapid.IntRange(1, n).Draw(t, "w"), rapid.IntRange(1, n).Draw(t, "r")
		m := New(Quorum, n, w, r)
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			switch rapid.IntRange(0, 3).Draw(t, "what") {
			case 0:
				m.Put()
			case 1:
				m.Step()
			case 2:
				m.Toggle(rapid.IntRange(1, n).Draw(t, "copy"))
			case 3:
				if m.Read().Code == StaleRead && w+r > n {
					t.Fatalf("W=%d, R=%d, N=%d: an old value", w, r, n)
				}
			}
		}
	})
}
