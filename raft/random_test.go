package raft_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"etcdscope/scopetest/effort"
)

// schedules is the number of random schedules at gate effort, split evenly between the generators.
const schedules = 10000

// sometimes lists the situations that at least one schedule must reach, as a coverage check.
var sometimes = []string{
	"commit in a joint configuration",
	"election in a joint configuration",
	"entries of older terms commit with one of the own term",
	"joint configuration entered",
	"joint configuration left",
	"leader commits what its own disk lacks",
	"leader crashes in a joint configuration",
	"leader crashes with entries that are not on its disk",
	"vote or acknowledgement superseded on disk",
	"read confirmed after a change of leaders",
	"read confirmed at a follower",
	"snapshot installed",
	"snapshot installed while candidate",
	"snapshot replaces a longer log",
	"transfer completed",
}

// playSeed runs the schedule for a seed, followed by a recovery phase.
func playSeed(g generator, seed int, off ...string) *sim {
	s := newSim(seed, off...)
	g.play(s)
	if len(s.checker.violations) == 0 {
		s.do("recover")
	}
	return s
}

// report describes a schedule's first violation, with a minimized script that reproduces it.
func (s *sim) report(g generator, seed int) string {
	name := s.checker.violatedNames()[0]
	return fmt.Sprintf("%s seed %d: %s\n%s", g.name, seed, s.checker.violations[0],
		script(shrink(s.lines, name, s.off...)))
}

// TestRandomSchedules searches for a schedule that violates an invariant.
func TestRandomSchedules(t *testing.T) {
	first, seeds := int(effort.Seed()), effort.Pick(150, schedules, 2*schedules)
	if testing.Short() || raceDetector {
		seeds = min(seeds, schedules/20)
	}
	often := map[string]int{}
	for _, g := range generators {
		elections, commits, reads, lines := 0, 0, 0, 0
		for seed := first; seed < first+seeds/len(generators); seed++ {
			s := playSeed(g, seed)
			if len(s.checker.violations) > 0 {
				t.Fatal(s.report(g, seed))
			}
			elections += len(s.checker.leaders)
			commits += int(s.checker.last())
			reads += s.checker.answered
			lines += len(s.lines)
			for what, n := range s.checker.coverage {
				often[what] += n
			}
		}
		t.Logf("%s: %d commands, %d elections, %d committed entries, %d reads served",
			g.name, lines, elections, commits, reads)
		if elections < seeds || commits < 4*seeds || reads < seeds/2 {
			t.Error("the schedules do too little to test anything")
		}
	}
	for _, what := range slices.Sorted(maps.Keys(often)) {
		t.Logf("%6d %s", often[what], what)
	}
	for _, what := range sometimes {
		if often[what] == 0 && seeds >= schedules {
			t.Errorf("it never happens: %s", what)
		}
	}
}

// TestNothingCrashesWithoutRules runs random schedules with rules disabled, some of them mid-run. Invariants may be
// violated, but no node may panic.
func TestNothingCrashesWithoutRules(t *testing.T) {
	first, seeds := int(effort.Seed()), effort.Pick(1, 4, 16)*len(switches)
	broken := 0
	for seed := first; seed < first+seeds; seed++ {
		luck := prng(seed)
		off := []string{switches[seed%len(switches)].Name}
		for range luck.below(3) {
			off = append(off, switches[luck.below(len(switches))].Name)
		}
		s := newSim(seed, off...)
		s.keepGoing = true
		fuzz(s)
		broken += min(1, len(s.checker.violations))
	}
	if t.Logf("%d of %d schedules violated an invariant", broken, seeds); broken < seeds/3 {
		t.Error("too few violations: the switches have no effect")
	}
}
