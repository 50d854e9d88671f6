package search

import (
	"context"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/fuzz"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// TestCoverage checks that a search exercises every command and observes every fault effect.
func TestCoverage(t *testing.T) {
	var all fuzz.Coverage
	c := Search{First: 1, Last: 400, Profile: fuzz.Chaos, Dir: t.TempDir()}
	sampled := testing.Short() || effort.Quick()
	if sampled {
		c.Last = effort.Pick[uint64](10, 40, 40)
	}
	for v, err := range c.Results(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		all.Add(&v.Coverage)
	}
	for _, name := range fuzz.Commands() {
		if all.Commands[name] == 0 && !sampled {
			t.Errorf("%s was never accepted", name)
		}
	}
	for _, name := range fuzz.FaultEffects() {
		if all.Effects[name] == 0 && !sampled {
			t.Errorf("effect %s was never observed", name)
		}
	}
}

// TestInterrupted cancels a practically endless search and checks that results arrive in order until it stops.
func TestInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	c := Search{First: 1, Last: 1 << 40, Profile: fuzz.Calm, Nodes: 1, Dir: t.TempDir()}
	seed := uint64(0)
	for v, err := range c.Results(ctx) {
		if err != nil {
			t.Fatal(err)
		}
		if seed++; v.Seed != seed {
			t.Fatalf("seed %d comes after seed %d", v.Seed, seed-1)
		}
		if seed == 5 {
			interrupt()
		}
	}
	if seed < 5 || seed > 1000 {
		t.Errorf("the search ended after %d seeds", seed)
	}
}

// TestShrink disables a rule and checks that the counterexample is short and still reproduces the violation.
func TestShrink(t *testing.T) {
	c := Search{
		First: 1, Last: 1000, Profile: fuzz.Classroom, Nodes: 3, DisabledRules: []string{"persist-vote"}, Dir: t.TempDir(),
	}
	for v, err := range c.Results(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		if len(v.Failures) == 0 {
			continue
		}
		smallest := c.Shrink(context.Background(), &v.Failures[0])
		if n := len(smallest.Counterexample.Lines); n > 8 {
			t.Errorf("%d lines: %s", n, Script(i18n.English, &smallest))
		}
		again, err := smallest.Counterexample.Check(c.Dir)
		if err != nil || !again.Failed(smallest.Name) {
			t.Errorf("the counterexample does not reproduce the violation (%v): %s", err, Script(i18n.English, &smallest))
		}
		if !strings.Contains(Script(i18n.English, &smallest), "--rule persist-vote=off") {
			t.Errorf("the script lacks the --rule flag: %s", Script(i18n.English, &smallest))
		}
		return
	}
	t.Error("no run fails without persist-vote")
}

// TestScript checks the script for a counterexample in which two writes get the same revision.
func TestScript(t *testing.T) {
	r := fuzz.Run{
		Config: config.Config{Nodes: 3, Seed: 4, Profile: "paper", Off: []string{"vote-once"}},
		Lines:  []string{"put k3 8", "run 60", "put probe 1 --by c9 --via leader", "run 30", "run 1"},
	}
	v, err := r.CheckUntil(t.TempDir(), "linearizable")
	if err != nil || !v.Failed("linearizable") {
		t.Fatalf("failures: %v, error: %v", v.Failures, err)
	}
	b := v.Failures[len(v.Failures)-1]
	b.OriginalNodes = 5
	const want = `# Invariant: No response is older than one that completed before its request.
# Violation: Client 9's write got revision 2, which an earlier write has.
# Seed 4, reduced from 5 members to 3. Save these lines as repro.txt, then run:
# etcdscope run repro.txt --nodes 3 --seed 4 --profile paper --rule vote-once=off
put k3 8
run 60 ticks
put probe 1 --by c9 --via leader
run 30 ticks
`
	if got := Script(i18n.English, &b); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
