package tui

import (
	"testing"
	"time"
)

// TestDriverMatchesTerminal plays a lesson through Advance, as a recording does, and through ticks, as a terminal does.
// Every frame must be the same.
func TestDriverMatchesTerminal(t *testing.T) {
	o := Options{Lesson: courseLesson(t, "write")}
	led, live := open(t, o, 100, 34), open(t, o, 100, 34)
	led.m.SetDriver(&Driver{})
	live.m.SetDriver(&Driver{})
	show := func() {
		live.m.tick(live.at)
		live.m.Frame()
	}
	frames := 0
	for _, key := range []string{"s", "enter", "s", "enter", "s"} {
		show() // the first tick starts the clock
		led.m.Frame()
		for moves := true; moves; frames++ {
			moves = led.m.Advance(time.Second / 30)
			live.at = live.at.Add(time.Second / 30)
			show()
			if !led.m.Frame().Equal(live.m.frame) {
				t.Fatalf("frame %d, led:\n%s\nlive:\n%s", frames, led.m.Frame().Trimmed(), live.m.frame.Trimmed())
			}
		}
		led.press(key)
		live.press(key)
	}
	if frames < 300 {
		t.Fatalf("only %d frames", frames)
	}
}
