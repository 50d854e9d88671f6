package twin

import (
	"fmt"
	"slices"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/whatif"
)

// TestWithoutAChaosFault checks that the right side gets every command of chaos but the omitted one, including those
// that chaos issues after the twin was created.
func TestWithoutAChaosFault(t *testing.T) {
	for _, load := range []string{"run 1ms", "workload"} {
		p := begin(t, config.Config{Seed: 7, Nodes: 3}).do("run 500ms; " + load + "; chaos pause; run 3s")
		first := p.s.ChaosEvents()[0]
		p.do(fmt.Sprintf("twin without @%d", first.ID))
		if got := p.twin.Difference().Omitted; !slices.Equal(got, []string{first.CommandLine()}) {
			t.Errorf("%s: the twin omits %q, want %q", load, got, first.CommandLine())
		}
		known := len(p.s.ChaosEvents())
		if p.do("run 3s"); len(p.s.ChaosEvents()) == known {
			t.Fatalf("%s: chaos has issued no further command", load)
		}
		resume := p.s.ChaosEvents()[1] // has nothing to resume on the right
		left := slices.DeleteFunc(whatif.Commands(p.s), func(e *event.Event) bool {
			return e.ID == first.ID || e.ID == resume.ID
		})
		if got, want := timedLines(p.twin.Right().CommandEvents()), timedLines(left); !slices.Equal(got, want) {
			t.Errorf("%s: the right side got\n%q, want\n%q", load, got, want)
		}
		p.do(fmt.Sprintf("goto @%d", first.ID))
		if l, r := anyPaused(p.s), anyPaused(p.twin.Right()); !l || r {
			t.Errorf("%s: a member is paused: left %t, right %t; want only left", load, l, r)
		}
	}
}

func timedLines(commands []*event.Event) (lines []string) {
	for _, e := range commands {
		lines = append(lines, fmt.Sprint(e.At, " ", e.CommandLine()))
	}
	return lines
}

func anyPaused(s *session.Session) bool {
	for _, m := range s.View().Members {
		if m.Paused {
			return true
		}
	}
	return false
}

func TestResumeOfAnOmittedPause(t *testing.T) {
	p := begin(t, config.Config{Seed: 7}).do("run 500ms; pause n1")
	pause := p.s.Pos()
	p.do(fmt.Sprintf("pause n2; run 100ms; resume n1 n2; twin without @%d", pause))
	if _, err := p.twin.Rejected(); err != nil || anyPaused(p.twin.Right()) {
		t.Errorf("n2 was not resumed on the right: %v", err)
	}
}
