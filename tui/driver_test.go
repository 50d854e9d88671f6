package tui

import (
	"testing"
	"time"
)

// TestLedIsLive films a lesson, and plays it beside that as a terminal does: every picture is the same.
func TestLedIsLive(t *testing.T) {
	o := Options{Lesson: courseLesson(t, "write")}
	led, live := open(t, o, 100, 34), open(t, o, 100, 34)
	led.m.SetDriver(&Driver{})
	live.m.SetDriver(&Driver{})
	show := func() {
		live.m.clock.tick(live.at)
		live.m.Frame()
	}
	pictures := 0
	for _, key := range []string{"s", "enter", "s", "enter", "s"} {
		show() // the first picture starts the clock
		led.m.Frame()
		for moves := true; moves; pictures++ {
			moves = led.m.Advance(time.Second / 30)
			live.at = live.at.Add(time.Second / 30)
			show()
			if !led.m.Frame().Equal(live.m.frame) {
				t.Fatalf("picture %d, led:\n%s\nlive:\n%s", pictures, led.m.Frame().Trimmed(), live.m.frame.Trimmed())
			}
		}
		led.press(key)
		live.press(key)
	}
	if pictures < 300 {
		t.Fatalf("only %d pictures", pictures)
	}
}
