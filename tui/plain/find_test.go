package plain

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
)

func TestFindBreakAndCounterexample(t *testing.T) {
	rest := converse(t, Options{Config: config.Config{Seed: 7, Nodes: 3}}, "play", "find", "find stale-read",
		"break election", "crash", "run 5s", "break", "find false --runs 2", "counterexample vote-once", "invariants")
	for _, want := range []string{
		"figure-8: An entry on a majority is overwritten.", "run until stale_read()", "That value is stale.",
		"This is branch stale-read.", "becomes the leader of term", "stopped at breakpoint 1: election.",
		"1. election, hit 1 time", "not found in 2 runs, which is not a proof",
		"Without vote-once, Election Safety is violated.", "Election Safety (election_safety), violated at event",
		"Log Matching (log_matching), holds.",
	} {
		_, after, ok := strings.Cut(rest, want)
		if !ok {
			t.Fatalf("want %q in:\n%s", want, rest)
		}
		rest = after
	}
}
