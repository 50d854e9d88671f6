package tui

import (
	"slices"
	"testing"
	"time"

	"etcdscope/tui/screentext"
)

// TestTapsAreKeys checks that buttons and keys produce the same run.
func TestTapsAreKeys(t *testing.T) {
	play := func(take func(s *user, c screentext.Choice, i int)) (given int, hash uint64) {
		s := open(t, Options{Lesson: courseLesson(t, "election")}, 60, 30)
		for range 200 {
			if s.m.lesson().player.View().Finished {
				return len(s.m.session.CommandEvents()), s.m.session.EventHash()
			}
			for i, c := range s.m.ScreenText().Choices {
				if c.Primary || s.m.clock.scripted() {
					take(s, c, i)
					break
				}
			}
			s.pass(time.Second)
		}
		t.Fatalf("the lesson does not end:\n%s\n%s", words(s.m), s.text())
		return 0, 0
	}
	keys, want := play(func(s *user, c screentext.Choice, _ int) { s.press(c.Key) })
	taps, got := play(func(s *user, c screentext.Choice, i int) { s.m.Choose(i, c.Text) })
	if want != got || keys != taps || keys == 0 {
		t.Fatalf("keys give %d commands and end in %x, taps give %d and end in %x", keys, want, taps, got)
	}
}

// TestButtonsStay checks that the buttons of free play keep their places, and that one reads the last write.
func TestButtonsStay(t *testing.T) {
	s := open(t, Options{Sandbox: true, SimpleWording: true}, 60, 30)
	keys := func() (all []string) {
		for _, c := range s.m.ScreenText().Choices {
			all = append(all, c.Key)
		}
		return all
	}
	before := keys()
	for _, line := range []string{"run 1s", "put 'my seat' ana", "run 1s", "crash leader", "isolate n1", "run 3s"} {
		if s.m.exec.run(line); !slices.Equal(keys(), before) {
			t.Errorf("after %s the buttons are %q, and before %q", line, keys(), before)
		}
	}
	s.m.Choose(1, "read the value")
	if got := s.m.session.Event(s.m.session.Pos()).CommandLine(); got != `get "my seat"` {
		t.Errorf("read gives %s", got)
	}
}
