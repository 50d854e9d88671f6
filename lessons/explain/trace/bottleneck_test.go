package trace_test

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/trace"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestBottleneckNamesTheFault injects one fault at a time, for various cluster sizes and seeds, and checks that it is
// reported as the bottleneck.
func TestBottleneckNamesTheFault(t *testing.T) {
	for _, c := range []struct {
		name  string
		lines string // {lead} is the leader and {via} the contacted member
		via   bool   // whether to contact a follower
		why   trace.Delay
		who   string // member expected in the bottleneck
	}{
		{"the leader's disk", "slow-disk {lead} 150ms\nput x 1 --via {lead}\nrun 900ms", false, trace.Disk, "{lead}"},
		{"the asked member's disk", "slow-disk {via} 150ms\nput x 1 --via {via}\nrun 900ms", true, trace.Disk, "{via}"},
		{"a link", "delay {lead} {via} 90ms\nput x 1 --via {via}\nrun 1900ms", true, trace.Link, "{via}"},
		{"a pause", "pause {via}\nput x 1 --via {via}\nrun 300ms\nresume {via}\nrun 500ms", true, trace.Paused, "{via}"},
		{"a cut", "isolate {lead}\nput x 1 --via {lead}\nrun 1500ms", false, trace.NoQuorum, "{lead}"},
		{"a crash", "put x 1 --via {via}\nrun 4ms\ncrash {via}\nrun 200ms", true, trace.Down, "{via}"},
	} {
		t.Run(c.name, func(t *testing.T) {
			for seed := range effort.Pick[uint64](4, 40, 40) {
				s, err := session.New(config.Config{Nodes: 3 + 2*int(seed%2), Seed: seed + 1}, session.Options{Dir: t.TempDir()})
				if err != nil {
					t.Fatal(err)
				}
				var out strings.Builder
				do(s, "run until size(leaders()) == 1\nrun 150ms", &out)
				lead := raft.ID(s.View().LeaderID())
				via := lead
				if c.via {
					via = lead%raft.ID(len(s.View().Members)) + 1
				}
				names := strings.NewReplacer("{lead}", fmt.Sprint("n", lead), "{via}", fmt.Sprint("n", via))
				do(s, names.Replace(c.lines), &out)
				w := trace.WritePathOf(run(s), s.View().FindWrite(""))
				blamed := []string{fmt.Sprint("n", w.Bottleneck.Member), fmt.Sprint("n", w.Bottleneck.Peer)}
				if want := names.Replace(c.who); w.Bottleneck.Normal || w.Bottleneck.Reason != c.why ||
					blamed[0] != want && blamed[1] != want {
					t.Errorf("seed %d: %s of %v is blamed, want %s of %s", seed+1, whys[w.Bottleneck.Reason],
						blamed, whys[c.why], want)
					writeWay(&out, len(s.View().Members), w)
					t.Log(out.String())
				}
				if err := s.Close(); err != nil {
					t.Error(err)
				}
			}
		})
	}
}
