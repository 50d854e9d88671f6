package cluster

import (
	"fmt"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// election steps c until a leader is elected. It returns the number of milestones, including the election itself, and
// the number of terms that it took.
func election(t *testing.T, c *Cluster) (stops, rounds int, leader raft.ID) {
	before := raft.Term(0)
	for _, m := range c.members {
		if m.Up() {
			before = max(before, m.Raft().Term)
		}
	}
	var e event.Event
	for end := c.Now() + 60*clock.Second; c.Now() < end && c.Step(&e); {
		if e.Milestone {
			stops++
		}
		for i := range e.Trace {
			if f := &e.Trace[i]; f.Kind == raft.TraceElected {
				return stops, int(f.Term - before), e.Member
			}
		}
	}
	t.Fatal("no leader was elected within a minute")
	return 0, 0, 0
}

// TestFewMilestonesPerElection limits how often a user must press "next" to reach an election: four times, plus two for
// each round without a winner.
func TestFewMilestonesPerElection(t *testing.T) {
	dir, runs, over := t.TempDir(), 0, 0
	for seed := uint64(1); seed <= effort.Pick[uint64](20, 200, 200); seed++ {
		for _, off := range [][]string{nil, {"prevote", "noop", "checkquorum"}} {
			cfg := config.Config{Seed: seed, Nodes: 3 + int(seed%7), Profile: config.ProfileNames()[seed/7%2], Off: off}
			what := fmt.Sprintf("seed %d, %d members, profile %s, without %v", seed, cfg.Nodes, cfg.Profile, off)
			if runs++; !twoElections(t, cfg, dir, what) {
				over++
			}
		}
	}
	if over > runs/20 {
		t.Errorf("%d of %d runs need more than 5 milestones to the first leader or 4 to the next", over, runs)
	}
}

// twoElections elects a leader, kills it and elects another. It reports whether both elections took few milestones.
func twoElections(t *testing.T, cfg config.Config, dir, what string) bool {
	c, err := New(cfg, dir)
	if err != nil {
		t.Fatal(err)
	}
	first, rounds, leader := election(t, c)
	if first > 4+2*(rounds-1) {
		t.Errorf("%s: %d milestones and %d rounds to the first leader", what, first, rounds)
	}
	var e event.Event
	for end := c.Now() + 3*c.config.Timing.Tick; c.Now() < end && c.Step(&e); {
	}
	if err := c.Do(ToMembers(opcode.Crash, leader), &e); err != nil {
		t.Fatal(err)
	}
	second, rounds, _ := election(t, c)
	if second > 4+2*(rounds-1) {
		t.Errorf("%s: %d milestones and %d rounds from a crash to the next leader", what, second, rounds)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	return first <= 5 && second <= 4
}
