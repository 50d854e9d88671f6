package fuzz

import (
	"flag"
	"fmt"
	"hash/fnv"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"

	"etcdscope/cluster/session"
	"etcdscope/scopetest/effort"
)

// TestHistories executes up to a thousand generated runs and compares their hashes with the recorded ones. A saved
// session stores commands, not events. If the same commands now produce different events, session.EngineVersion must be
// increased, so that old sessions are rejected instead of replaying differently. Run it with -rewrite to record again.
func TestHistories(t *testing.T) {
	const path = "testdata/histories"
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	before := strings.Split(strings.TrimSpace(string(data)), "\n")
	runs, rewrite := 1000, flag.Lookup("rewrite").Value.String() == "true"
	if (testing.Short() || effort.Quick()) && !rewrite {
		runs = effort.Pick(60, 100, 100)
		before = before[:min(len(before), runs+1)]
	}
	now := append([]string{"engine " + session.EngineVersion}, histories(runs)...)
	moved := changedRuns(before, now)
	if len(moved) > 0 && before[0] == now[0] {
		t.Fatalf("%d runs have different histories (seeds %.80v): increase session.EngineVersion, then -rewrite",
			len(moved), moved)
	}
	if rewrite {
		if err := os.WriteFile(path, []byte(strings.Join(now, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if strings.Join(before, "\n") != strings.Join(now, "\n") {
		t.Errorf("%s is out of date; run go test ./cluster/fuzz -run Histories -rewrite", path)
	}
}

// histories executes the runs for the first seeds. It returns one line per run, with the seed, a hash of the commands,
// the event hash and the state hash.
func histories(runs int) []string {
	out := make([]string, runs)
	seeds := make(chan int)
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := range seeds {
				r := Generate(uint64(i+1), Chaos, 0)
				p, err := r.Play()
				if err != nil {
					out[i] = fmt.Sprintf("%d %v", i+1, err)
					continue
				}
				text := fnv.New32a()
				_, _ = fmt.Fprintf(text, "%d %s %q", r.Config.Nodes, r.Config.Profile, r.Lines)
				out[i] = fmt.Sprintf("%d %08x %016x %016x", i+1, text.Sum32(), p.Hash, p.State)
			}
		})
	}
	for i := range out {
		seeds <- i
	}
	close(seeds)
	workers.Wait()
	return out
}

// changedRuns returns the seeds for which the commands are unchanged but the hashes differ.
func changedRuns(before, now []string) (seeds []string) {
	for i := 1; i < min(len(before), len(now)); i++ {
		old, is := strings.Fields(before[i]), strings.Fields(now[i])
		if len(old) > 2 && len(is) > 2 && old[1] == is[1] && before[i] != now[i] {
			seeds = append(seeds, is[0])
		}
	}
	return seeds
}
