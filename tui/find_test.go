package tui

import (
	"testing"
	"time"

	"etcdscope/cluster/config"
)

func (s *user) expect(predicate string) {
	s.t.Helper()
	if _, err := s.m.session.Exec("expect " + predicate); err != nil {
		s.t.Errorf("%v\n%s", err, s.text())
	}
}

func TestFindAStaleRead(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 80, 24).write("run 1s").press("/")
	s.want("stale-read", "A read misses an acknowledged write.")
	s.press("2").want("Searching for stale-read", "esc cancel")
	s.m.background.finish()
	s.want("--serializable", "run until stale_read()", "enter play it on a new branch")
	if s.press("enter"); !s.m.Playing() {
		t.Error("the result is not being played")
	}
	s.m.SkipPlayback()
	s.want("branch stale-read")
	s.expect("stale_read()")
	s.write("branch A").expect("count(put) == 0")
}

func TestSearchEndsWithoutChangingTheRun(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(s *user)
		want string
	}{
		"esc":       {func(s *user) { s.press("esc") }, "The search was canceled."},
		"not found": {func(s *user) { s.m.background.finish() }, "not found in 3 runs, which is not a proof"},
	} {
		s := paused(t, config.Config{Seed: 3, Nodes: 3}, 120, 40).write("run 1s")
		before := s.m.session.EventHash()
		s.write("find violated(election_safety) --runs 3").m.background.step()
		s.press("tab").want("run 1 of 3") // other keys keep working
		c.end(s)
		if s.want(c.want); s.m.background.busy() || s.m.session.EventHash() != before || s.m.dialogs.Top() != nil {
			t.Errorf("%s: the search has left something behind:\n%s", name, s.text())
		}
	}
}

func TestMovingCancelsTheSearch(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 120, 40).write("run 1s").write("find figure-8").press("x")
	if s.m.background.busy() {
		t.Error("the search continues from a position that the run has left")
	}
}

func TestFindIsRejectedInLessons(t *testing.T) {
	s := open(t, Options{Lesson: exampleLesson(t)}, 120, 40)
	s.write("find stale-read").want("find is not available here")
	s.write("counterexample fsync").want("counterexample is not available here")
}

// TestStopAtASplitVote follows only what the screen says.
func TestStopAtASplitVote(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 120, 40).write("run 1s").press("b").want("split-vote")
	s.press("2").want("press b and then p")
	s.press("b", "p").m.background.finish()
	s.press("enter").m.SkipPlayback()
	s.expect("split_vote()")
}

func TestBreakpointSurvivesPausing(t *testing.T) {
	s := paused(t, config.Config{Seed: 3}, 120, 40).write("run 1s").press("b", "1", "space", "space")
	for _, elections := range []string{"2", "3"} {
		s.press("x")
		for i := 0; i < 300 && s.m.clock.running; i++ {
			s.pass(200 * time.Millisecond).text()
		}
		s.want("stopped at breakpoint 1: election", "break: election")
		s.expect("count(elected) == " + elections + " and ticks_since(elected) == 0")
		s.press("space")
	}
	s.press("b").want("Hit 2 times.")
	if s.press("enter"); len(s.m.session.Breakpoints()) != 0 {
		t.Errorf("the breakpoint was not removed:\n%s", s.text())
	}
}
