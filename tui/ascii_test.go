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

// TestASCIIReachesEverything checks that --ascii draws only ASCII in English: in each view, on every page of every
// lesson, and in whatever random keys open.
func TestASCIIReachesEverything(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys create files
	t.Run("views", func(t *testing.T) {
		s := busy(useASCII(sandbox(t, 200, 60)))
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
		useASCII(sandbox(t, 100, 30)), useASCII(sandbox(t, 160, 40)),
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

// useASCII switches to an ASCII terminal.
func useASCII(s *user) *user {
	s.m.opt.ASCII, s.m.look.ascii = true, true
	s.m.look.setTheme(s.m.look.theme)
	return s
}

// ascii fails if the screen has a character that is not ASCII.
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
