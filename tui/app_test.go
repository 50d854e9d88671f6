package tui

import (
	"strings"
	"testing"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/theme"
)

// user drives an App without a terminal. Time passes only when the test says so.
type user struct {
	t testing.TB
	m *App
	// at is the simulated wall time.
	at time.Time
}

func open(t testing.TB, o Options, w, h int) *user {
	t.Helper()
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o.Theme = &dark
	if o.Sessions.Dir == "" {
		o.Sessions.Dir = t.TempDir()
	}
	o.Onboarding = (*App).ShowHome
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	s := &user{t: t, m: m, at: time.Unix(0, 0)}
	s.size(w, h)
	return s
}

// sandbox opens free play with a seed.
func sandbox(t testing.TB, w, h int) *user {
	t.Helper()
	o := Options{Config: config.Config{Seed: 7}, Sessions: session.Options{Dir: t.TempDir()}}
	s, err := session.New(o.Config, o.Sessions)
	if err != nil {
		t.Fatal(err)
	}
	o.Session, o.Title = s, "sandbox"
	return open(t, o, w, h)
}

func (s *user) size(w, h int) { s.m.Resize(w, h) }

// press sends keys, in Bubble Tea's spelling.
func (s *user) press(keys ...string) *user {
	for _, k := range keys {
		s.m.Key(k)
	}
	return s
}

// write types a line at the prompt and sends it.
func (s *user) write(line string) *user {
	s.press(":")
	for _, r := range line {
		if r == ' ' {
			s.press("space")
		} else {
			s.press(string(r))
		}
	}
	return s.press("enter")
}

// pass lets wall time go by, frame by frame.
func (s *user) pass(d time.Duration) *user {
	for end := s.at.Add(d); s.at.Before(end); {
		s.at = s.at.Add(time.Second / 30)
		s.m.tick(s.at)
	}
	return s
}

// text returns the screen without colors.
func (s *user) text() string {
	s.m.dirty = true
	return s.m.Frame().Trimmed()
}

func (s *user) view() *state.View { return s.m.session.View() }

func TestHomeHasALeader(t *testing.T) {
	if s := open(t, Options{}, 120, 40); s.view().Leader() == nil {
		t.Fatalf("there is no leader:\n%s", s.text())
	}
}

// TestSpeedScalesTime compares the virtual time that passes in a steady cluster at two speeds.
func TestSpeedScalesTime(t *testing.T) {
	passed := func(keys ...string) clock.Time {
		s := sandbox(t, 80, 24).write("run 1s").press(keys...).press("space")
		s.text()
		return s.pass(2*time.Second).m.clock.shown - clock.Second
	}
	normal, fast := passed(), passed("+", "+")
	if normal < 30*clock.Millisecond || normal > 100*clock.Millisecond || fast < 39*normal/10 || fast > 41*normal/10 {
		t.Fatalf("two seconds are %v at 1x and %v at 4x", normal, fast)
	}
}

// TestPausedNeedsNoTicks checks that a paused program schedules no work, and so uses no CPU.
func TestPausedNeedsNoTicks(t *testing.T) {
	s := sandbox(t, 80, 24).press("space")
	s.pass(200 * time.Millisecond)
	s.press("space")
	if at, moves := s.m.clock.nextTick(); moves {
		t.Fatalf("a paused program wakes up at %v", at)
	}
}

func TestTooSmallStopsTime(t *testing.T) {
	s := sandbox(t, 40, 10).press("space")
	s.pass(time.Second)
	if s.view().Event != 0 {
		t.Fatal("time went on in a window that shows nothing")
	}
	for w := range 70 {
		for h := range 25 {
			s.size(w, h)
			s.text()
		}
	}
}

func TestStepBackIsTheSamePlace(t *testing.T) {
	s := sandbox(t, 120, 40)
	s.press("n").pass(2 * time.Second).press("n").pass(2 * time.Second).press(".")
	before := s.text()
	s.press(".", ".", ".", ",", ",", ",")
	if after := s.text(); clockless(before) != clockless(after) {
		t.Fatalf("three steps there and back changed the screen:\n%s\n%s", before, after)
	}
}

// clockless drops the timeline and the key bar, which show that the future is known the second time.
func clockless(s string) string {
	lines := splitLines(s)
	return strings.Join(lines[:len(lines)-2], "\n")
}

func splitLines(s string) []string { return strings.Split(strings.TrimSuffix(s, "\n"), "\n") }

func TestLessonsOfTheCourseOpen(t *testing.T) {
	for _, chapter := range lessons.Course() {
		for _, l := range effort.Sample(chapter.Lessons, 9) {
			for _, lang := range i18n.Langs() {
				s := open(t, Options{Lesson: l, Lang: lang}, 80, 24)
				if text := s.text(); text == "" {
					t.Fatalf("%s shows nothing", l.ID)
				}
			}
		}
	}
}
