package trace_test

import (
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/trace"
	"etcdscope/scopetest/effort"
)

// troubles are commands that delay writes or remove the delay.
var troubles = []string{
	"put x 1", "put x 2 --via n3", "put x 3 --via n1 --by c2", "isolate leader", "heal", "crash leader", "restart all",
	"pause n2", "resume n2", "slow-disk n3 80ms", "slow-disk leader 50ms", "delay n1 n2 50ms", "drop n1->n2 50%",
	"run 70ms", "run 400ms", "run 2500ms", "back 40",
}

// TestPathsAreContiguous checks that in any run the critical path covers the time from call to response without gaps,
// and that no leg has a negative duration.
func TestPathsAreContiguous(t *testing.T) {
	dir := t.TempDir()
	effort.QuickChecks(t, 20)
	rapid.Check(t, func(t *rapid.T) {
		cfg := config.Config{Seed: rapid.Uint64Range(1, 99).Draw(t, "seed"), Nodes: 3}
		s, err := session.New(cfg, session.Options{Dir: dir})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = s.Close() }()
		for range rapid.IntRange(3, 14).Draw(t, "lines") {
			_, _ = s.Exec(rapid.SampledFrom(troubles).Draw(t, "line")) // some are invalid in the current state
		}
		for _, o := range s.View().Writes() {
			w := trace.WritePathOf(run(s), o)
			at := w.Begin
			for i := range w.Path {
				l := &w.Path[i]
				if l.From != at || l.To < l.From || l.Unfinished && i < len(w.Path)-1 {
					t.Fatalf("%s: leg %d goes from %v to %v, the one before it ended at %v", w.Title, i, l.From, l.To, at)
				}
				at = l.To
			}
			if answered := w.State == api.OpDone; answered && at != w.End {
				t.Fatalf("%s: the path ends at %v, but the response arrived at %v", w.Title, at, w.End)
			}
		}
	})
}
