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

// TestHistories plays a thousand random runs and compares their hashes with the recorded ones. A saved session holds
// commands and no events: where the same commands lead to other events, the engine's version has to change, so that
// such a session is refused instead of showing something else. -rewrite records anew.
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
		t.Fatalf("%d runs have another history than before (seeds %.80v): raise session.EngineVersion, then -rewrite",
			len(moved), moved)
	}
	if rewrite {
		if err := os.WriteFile(path, []byte(strings.Join(now, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if strings.Join(before, "\n") != strings.Join(now, "\n") {
		t.Errorf("%s is older than the engine or what is drawn: go test ./cluster/fuzz -run Histories -rewrite", path)
	}
}

// histories plays the first random runs: for each the seed, a hash of its commands, and the hashes of all events
// and of the last state.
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

// changedRuns lists the seeds whose commands are the same and whose history is another one.
func changedRuns(before, now []string) (seeds []string) {
	for i := 1; i < min(len(before), len(now)); i++ {
		old, is := strings.Fields(before[i]), strings.Fields(now[i])
		if len(old) > 2 && len(is) > 2 && old[1] == is[1] && before[i] != now[i] {
			seeds = append(seeds, is[0])
		}
	}
	return seeds
}
