package session

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/scopetest/effort"
)

// seen describes the session's position as the user sees it.
func seen(s *Session) string { return fmt.Sprintf("%s @%d %v", s.cur.name, s.Pos(), s.Now()) }

// TestStepsLeadBack makes random moves: commands, runs, seeks, branch switches, idle periods and changes of detail
// level. From any position, n steps in one direction and n in the other must visit the same positions in reverse.
func TestStepsLeadBack(t *testing.T) {
	effort.QuickChecks(t, 15)
	rapid.Check(t, func(t *rapid.T) {
		cfg := config.Config{Seed: rapid.Uint64Range(1, 50).Draw(t, "seed"), Nodes: 3}
		s, err := New(cfg, Options{NoCheck: true})
		if err != nil {
			t.Fatal(err)
		}
		defer func() {
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		}()
		lines := rapid.SampledFrom([]string{
			"run 137ms",
			"run 3s",
			"put x 1",
			"put x 1",
			"crash n1",
			"crash n1 n2 n3",
			"restart n1 n2 n3",
			"pause n1 n2 n3",
			"resume n1 n2 n3",
			"next",
			"prev",
			"tick",
			"tickback",
			"goto @100",
			"goto @700",
			"goto 1s",
			"goto 777ms",
			"undo",
			"fork",
			"branch A",
			"step",
			"back",
			"back 3",
		})
		for range rapid.IntRange(1, 8).Draw(t, "turns") {
			_, _ = s.Exec(lines.Draw(t, "line")) // a rejected command changes nothing
			s.SetDetail(rapid.SampledFrom([]event.Level{
				event.LevelBytes, event.LevelProtocol, event.LevelSummary,
			}).Draw(t, "detail"))
			n := rapid.IntRange(1, 12).Draw(t, "steps")
			if rapid.Bool().Draw(t, "forward first") {
				thereAndBack(t, s, n, s.Forward, s.Back)
			} else {
				thereAndBack(t, s, n, s.Back, s.Forward)
			}
		}
	})
}

// thereAndBack takes up to n steps in one direction and the same number back.
func thereAndBack(t *rapid.T, s *Session, n int, there, back func(int) error) {
	way := []string{seen(s)}
	for range n {
		if err := there(1); err != nil {
			t.Fatal(err)
		}
		if at := seen(s); at != way[len(way)-1] {
			way = append(way, at)
		}
	}
	for i := len(way) - 2; i >= 0; i-- {
		if err := back(1); err != nil {
			t.Fatal(err)
		}
		if at := seen(s); at != way[i] {
			t.Fatalf("the way back from %s leads to %s, the way there was %q", way[i+1], at, way)
		}
	}
}

// TestStepsInAQuietCluster checks that each step in an idle cluster takes one second.
func TestStepsInAQuietCluster(t *testing.T) {
	s := begin(t, config.Config{Seed: 1, Nodes: 3}, Options{})
	give(t, s, "run 5s")
	before := s.Now()
	for i := range 10 {
		give(t, s, "step")
		if d := s.Now() - before; i > 0 && d < idleStep || d > idleStep+s.config.Timing.Tick {
			t.Errorf("a step in a quiet cluster takes %v", d)
		}
		before = s.Now()
	}
	give(t, s, "back 10")
	if s.Now() != 5*1e6 {
		t.Errorf("ten steps on and ten back lead from 5 s to %v", s.Now())
	}
}
