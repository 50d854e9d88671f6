package tui

import (
	"testing"
	"time"

	"etcdscope/lessons"
)

// BenchmarkScreen draws and encodes a whole screen of a running sandbox, as every frame does: the stage, and the panes.
func BenchmarkScreen(b *testing.B) {
	b.Run("stage", func(b *testing.B) { benchmarkScreen(b, false) })
	b.Run("panes", func(b *testing.B) { benchmarkScreen(b, true) })
}

func benchmarkScreen(b *testing.B, panes bool) {
	for _, size := range []struct {
		name string
		w, h int
	}{{"80x24", 80, 24}, {"120x40", 120, 40}, {"200x60", 200, 60}} {
		b.Run(size.name, func(b *testing.B) {
			s := sandbox(b, size.w, size.h).press("space", "+", "+", "+", "+", "+")
			seePanes(s.m, panes)
			s.pass(time.Second)
			s.press("c", "c", "c")
			s.pass(100 * time.Millisecond)
			var buf []byte
			b.ReportAllocs()
			b.ResetTimer()
			for range b.N {
				s.m.draw()
				buf = s.m.f.AppendANSI(buf[:0])
			}
		})
	}
}

// BenchmarkFirstScreen is the work between the start of the program and its first picture.
func BenchmarkFirstScreen(b *testing.B) {
	for range b.N {
		s := open(b, Options{}, 120, 40)
		s.m.Frame()
	}
}

// TestADemoIsDrawnInTime holds that a frame reads no files: a film that cannot keep its pace takes three times as long.
func TestADemoIsDrawnInTime(t *testing.T) {
	demo := lessons.Demos()[0].Lessons[0]
	s := open(t, Options{Lesson: demo}, 80, 24).pass(time.Second)
	if n := testing.AllocsPerRun(20, s.m.draw); n > 1000 {
		t.Errorf("one frame of demo %s allocates %.0f times", demo.ID, n)
	}
}
