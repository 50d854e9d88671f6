package session

import (
	"reflect"
	"runtime"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/scopetest/effort"
)

// TestPackedEventsAreTheSame round-trips all events of a busy run through packing.
func TestPackedEventsAreTheSame(t *testing.T) {
	s := busy(t, 9, Options{NoCheck: true})
	forms := map[form]int{}
	for _, x := range s.branches {
		for i := range x.events.len() / chunkEvents {
			whole := x.events.blocks[i].open()
			p := newPacked(whole)
			for k := range p.brief {
				forms[p.brief[k].form]++
			}
			for k, e := range p.unpack() {
				if !reflect.DeepEqual(e, whole[k]) {
					t.Fatalf("event %d came back as %+v, it was %+v", whole[k].ID, e, whole[k])
				}
			}
		}
	}
	for f := nothing; f <= other; f++ {
		if forms[f] == 0 {
			t.Errorf("no event was packed in form %d: insufficient coverage", f)
		}
	}
}

// TestLast compares the chunked search with a linear scan, on a nested branch.
func TestLast(t *testing.T) {
	s := begin(t, config.Config{Seed: 3}, Options{NoCheck: true})
	give(t, s, "run 1s", "put x 1", "run 12s", "put x 2", "run 12s", "goto 14s", "put x 3", "run 12s", "goto 15s",
		"put x 4", "run 500ms")
	for _, what := range []search{
		milestones, atLeast(event.LevelBytes), atLeast(event.LevelProtocol), atLeast(event.LevelSummary),
	} {
		want := uint64(0)
		for id := uint64(1); id <= s.End(); id++ {
			if what.is(s.Event(id)) {
				want = id
			}
			if effort.Quick() && id%11 != 0 {
				continue
			}
			if got := s.cur.last(id, what); got != want {
				t.Fatalf("the last up to event %d is %d, want %d", id, got, want)
			}
		}
	}
}

// TestPackedEventsKeepTheirPointers checks that a referenced event keeps its address after packing, and that an
// unreferenced one keeps its value.
func TestPackedEventsKeepTheirPointers(t *testing.T) {
	s := begin(t, config.Config{Seed: 5, Nodes: 3}, Options{NoCheck: true})
	give(t, s, "run 2s")
	held, want := s.Event(40), *s.Event(700)
	for s.cur.events.blocks[700/chunkEvents].unpacked != nil {
		give(t, s, "run 5s")
	}
	runtime.GC()
	if s.Event(40) != held {
		t.Error("a referenced event changed its address")
	}
	if got := s.Event(700); !reflect.DeepEqual(*got, want) {
		t.Errorf("event 700 is now %+v; it was %+v", *got, want)
	}
}

// TestQuietHistoryIsSmall checks memory use when stepping an idle cluster for a long time.
func TestQuietHistoryIsSmall(t *testing.T) {
	s := begin(t, config.Config{Seed: 1}, Options{CheckpointBytes: 1})
	give(t, s, "run 2s")
	before, events := live(), s.Pos()
	give(t, s, "step 300")
	grown, events := live()-before, s.Pos()-events
	if each := grown / int64(events); each > 120 {
		t.Errorf("%d events of a quiet cluster take %d bytes each, %d MiB together", events, each, grown>>20)
	}
	runtime.KeepAlive(s)
}

// live returns the heap memory in use.
func live() int64 {
	runtime.GC()
	runtime.GC() // collects objects that had finalizers
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// TestMarksWithoutNames checks that marking a position again keeps its name and that other positions get the next
// letter.
func TestMarksWithoutNames(t *testing.T) {
	s := begin(t, config.Config{Seed: 1, Nodes: 3}, Options{})
	give(t, s, "run 1s")
	for _, letter := range []string{"a", "b", "c"} {
		for range 2 {
			if got := s.SetMark("", ""); got != letter {
				t.Errorf("the mark at event %d is called %s, want %s", s.Pos(), got, letter)
			}
		}
		give(t, s, "step")
	}
	if n := len(s.cur.marks); n != 3 {
		t.Errorf("%d marks for three moments", n)
	}
}
