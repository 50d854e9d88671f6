package tui

import (
	"runtime"
	"testing"
	"time"

	"etcdscope/scopetest/effort"
)

// TestHeldKeysKeepUp holds keys for up to half a minute and checks that they are handled faster than they repeat.
func TestHeldKeysKeepUp(t *testing.T) {
	const every = time.Second / 30
	repeats := effort.Pick(200, 900, 900)
	for _, key := range []string{"c", "M"} {
		s := sandbox(t, 160, 50)
		s.write("run until size(leaders()) == 1").press("space")
		before, start := len(s.view().Ops)+len(s.m.session.Marks()), time.Now()
		for range repeats {
			s.m.Key(key)
			s.m.Frame()
			s.pass(every)
		}
		if took := time.Since(start); took > time.Duration(repeats)*every {
			t.Errorf("%d times %s took %v", repeats, key, took)
		}
		if n := len(s.view().Ops) + len(s.m.session.Marks()) - before; n < repeats/9 {
			t.Errorf("%s did something %d times only", key, n)
		}
	}
}

// TestLongLineIsCheap types a line that is far longer than the screen.
func TestLongLineIsCheap(t *testing.T) {
	s := sandbox(t, 80, 24).press(":")
	start := time.Now()
	for range 1000 {
		s.m.Key("x")
		s.m.Frame()
	}
	if took := time.Since(start); took > 5*time.Second || len(s.m.prompt.Value()) != 1000 {
		t.Errorf("%d signs took %v", len(s.m.prompt.Value()), took)
	}
}

// TestHeldStepNeedsLittleMemory steps far through an idle cluster, and then back.
func TestHeldStepNeedsLittleMemory(t *testing.T) {
	s := sandbox(t, 80, 24)
	s.write("run until size(leaders()) == 1").write("run 11s")
	heap := func() uint64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m.HeapAlloc >> 20
	}
	before, steps := heap(), effort.Pick[uint64](300, 1800, 1800)
	var visited []uint64
	for range steps {
		visited = append(visited, s.m.session.Pos())
		s.press(".")
	}
	if grown := heap() - before; grown > steps/6 {
		t.Errorf("%d events take %d MB", s.m.session.Pos(), grown)
	}
	for i := range 20 {
		want := visited[len(visited)-1-i]
		if s.press(","); s.m.session.Pos() != want {
			t.Fatalf(", leads to event %d, . came from %d", s.m.session.Pos(), want)
		}
	}
}
