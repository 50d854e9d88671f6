package tui

import (
	"testing"
	"time"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
)

// BenchmarkScreen draws and encodes a whole frame of a running sandbox, in every view.
func BenchmarkScreen(b *testing.B) {
	for _, name := range cue.Views() {
		b.Run(name, func(b *testing.B) { benchmarkScreen(b, name) })
	}
}

func benchmarkScreen(b *testing.B, name string) {
	for _, size := range []struct {
		name string
		w, h int
	}{{"80x24", 80, 24}, {"120x40", 120, 40}, {"200x60", 200, 60}} {
		b.Run(size.name, func(b *testing.B) {
			s := sandbox(b, size.w, size.h).write("show "+name).write("run 1s").press("space", "+", "+", "+", "+", "+")
			s.pass(time.Second)
			s.press("c", "c", "c")
			s.pass(100 * time.Millisecond)
			var buf []byte
			b.ReportAllocs()
			b.ResetTimer()
			for range b.N {
				s.m.draw()
				buf = s.m.frame.AppendANSI(buf[:0])
			}
		})
	}
}

// BenchmarkFirstScreen measures the time from the start to the first frame.
func BenchmarkFirstScreen(b *testing.B) {
	for range b.N {
		s := open(b, Options{}, 120, 40)
		s.m.Frame()
	}
}

// TestDemoFrameIsCheap checks that drawing a frame parses no lessons, which would slow playback to a third.
func TestDemoFrameIsCheap(t *testing.T) {
	demo := lessons.Demos()[0].Lessons[0]
	s := open(t, Options{Lesson: demo}, 80, 24).pass(time.Second)
	if n := testing.AllocsPerRun(20, s.m.draw); n > 1000 {
		t.Errorf("one frame of demo %s allocates %.0f times", demo.ID, n)
	}
}
