package tui

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
	"etcdscope/scopetest/effort"
)

// TestASCIIReachesEverything walks through all screens in English with --ascii: each view, every page of
// every lesson, and whatever random keys open. No sign stands there that such a terminal does not have.
func TestASCIIReachesEverything(t *testing.T) {
	t.Chdir(t.TempDir()) // some of the keys make files
	t.Run("views", func(t *testing.T) {
		s := busy(plainSigns(sandbox(t, 200, 60)))
		for _, name := range cue.Screens() {
			s.write("show " + name).ascii(t)
			s.press("z").ascii(t)
			s.press("z", "j", "enter").ascii(t)
			s.press("esc", "esc")
		}
	})
	for _, chapter := range effort.Sample(lessons.Course(), 3) {
		for i, l := range effort.Sample(chapter.Lessons, 9) {
			if testing.Short() && i > 0 { // one of each chapter
				break
			}
			t.Run(l.ID, func(t *testing.T) {
				s := open(t, Options{Lesson: l, ASCII: true}, 120, 40)
				for range len(l.Steps) {
					for _, key := range []string{"b", "h", "h", "s", "enter", "a", "enter"} {
						s.press(key).ascii(t)
					}
				}
			})
		}
	}
	places := []*user{
		plainSigns(sandbox(t, 100, 30)), plainSigns(sandbox(t, 160, 40)),
		open(t, Options{ASCII: true}, 80, 24),
	}
	for i, s := range places {
		for n := range effort.Pick[uint64](150, 1500, 1500) {
			draw := clock.Rand(uint64(i), 1001, 0, 0, n)
			if key := stormKeys()[draw>>8%uint64(len(stormKeys()))]; key[0] < utf8.RuneSelf {
				s.press(key)
			}
			if draw%8 == 0 {
				s.pass(100 * time.Millisecond)
			}
			s.ascii(t)
		}
	}
}

// plainSigns is a screen on a terminal that has nothing but ASCII.
func plainSigns(s *user) *user {
	s.m.opt.ASCII, s.m.look.ascii = true, true
	s.m.look.setTheme(s.m.look.theme)
	return s
}

// ascii fails where a sign of the screen is no ASCII.
func (s *user) ascii(t *testing.T) {
	t.Helper()
	for line := range strings.Lines(s.text()) {
		if i := strings.IndexFunc(line, func(r rune) bool { return r > '~' }); i >= 0 {
			r, _ := utf8.DecodeRuneInString(line[i:])
			t.Errorf("%q in %s", r, line)
			return
		}
	}
}
