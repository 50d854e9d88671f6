package tui

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/dialog"
)

// stormKeys are all bound keys, and some that are not.
var stormKeys = sync.OnceValue(func() []string {
	keys := []string{
		"j", "k", "up", "down", "home", "end", "backspace", "delete", "ctrl+u", "ctrl+w", "ctrl+k", "ctrl+a", "f1", "é", "中",
		"\x1b", "alt+x", "G", "K", "Z", "：", "ｘ", "\u3000", "、", "“", "/",
	}
	for _, b := range allBindings() {
		keys = append(keys, b.keys...)
	}
	return keys
})

// stormHeap is how much memory a program may hold after its storm.
const stormHeap = 64 << 20

// TestStorm presses random keys, resizes and lets time pass in every mode. Nothing may panic, every frame must have the
// window's size, esc must close everything, and memory must stay bounded.
func TestStorm(t *testing.T) {
	lesson := exampleLesson(t)
	t.Chdir(t.TempDir()) // some keys create files
	places := []struct {
		name  string
		open  func(testing.TB) *user
		lines []string // typed after every goHome
	}{
		{"cluster view", func(t testing.TB) *user { return sandbox(t, 100, 30) }, nil},
		{"other views", func(t testing.TB) *user { return busy(sandbox(t, 100, 30)).press("tab") }, nil},
		{"before anybody knows the members", func(t testing.TB) *user { return sandbox(t, 100, 30) }, []string{
			"profile etcd",
		}},
		{"two runs", func(t testing.TB) *user { return sandbox(t, 100, 30) }, []string{
			"twin rule fsync off",
		}},
		{"a run with fewer members", func(t testing.TB) *user { return sandbox(t, 100, 30) }, []string{
			"twin nodes 1", "put a 1 --via n2", "run 50ms",
		}},
		{"lesson", func(t testing.TB) *user { return open(t, Options{Lesson: lesson}, 100, 30) }, nil},
		{"home", func(t testing.TB) *user { return open(t, Options{}, 100, 30) }, nil},
	}
	rounds := effort.Pick(1, 4, 4) // each round starts over, because the keys may have opened the menu
	steps := effort.Pick(1400, 30_000, 100_000)
	for i, place := range places {
		t.Run(place.name, func(t *testing.T) {
			for round := range rounds {
				before, s := heap(), place.open(t)
				storm(t, s, effort.Seed()+uint64(rounds*i+round), steps/len(places)/rounds, place.lines)
				if grown := heap() - before; grown > stormHeap {
					t.Errorf("%d MiB are held after the storm", grown>>20)
				}
			}
		})
	}
}

// heap returns the number of bytes in use.
func heap() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

func storm(t *testing.T, s *user, seed uint64, steps int, lines []string) {
	t.Helper()
	keys := stormKeys()
	for i := range uint64(steps) {
		draw := clock.Rand(seed, 1000, 0, 0, i)
		switch draw % 16 {
		case 0:
			s.size(int(draw>>8%230), int(draw>>16%70))
		case 1:
			s.pass(time.Duration(draw>>8%200) * time.Millisecond)
		case 2:
			s.size(100, 30)
		default:
			s.press(keys[draw>>8%uint64(len(keys))])
		}
		if draw>>40%8 == 0 {
			s.text()
		}
		if w, h := s.m.frame.Size(); draw>>40%8 == 0 && (w != s.m.w || h != s.m.h) {
			t.Fatalf("step %d: the frame is %dx%d, the window %dx%d", i, w, h, s.m.w, s.m.h)
		}
		if draw>>44%64 == 0 {
			s.goHome(t, i)
			for _, line := range lines {
				s.write(line)
			}
		}
	}
}

// goHome presses esc until nothing but the menu is open.
func (s *user) goHome(t *testing.T, step uint64) {
	t.Helper()
	s.size(100, 30) // keys do nothing in a window that is too small
	for range 6 {
		if s.calm() {
			return
		}
		s.press("esc")
	}
	if !s.calm() {
		t.Fatalf("step %d: esc does not lead home:\n%s", step, s.text())
	}
}

func (s *user) calm() bool {
	m := s.m
	if m.prompt.Open || len(m.dialogs) > 1 {
		return false
	}
	l, menu := m.dialogs.Top().(*dialog.List)
	return len(m.dialogs) == 0 || menu && l.Title == "etcdscope"
}
