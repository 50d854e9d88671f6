package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"etcdscope/cluster/fuzz"
)

// TestCounterexampleIsRunnable saves each counterexample printed by check and passes it to run and play with the
// printed flags. run must report the same violation.
func TestStoryIsCopiedWhole(t *testing.T) {
	call := func(args ...string) string {
		var out, errs bytes.Buffer
		if run(args, terminal{in: strings.NewReader(""), out: &out, err: &errs}) == exitUsage {
			t.Fatalf("%s: %s", strings.Join(args, " "), errs.String())
		}
		return out.String()
	}
	const seeds = "37" // violates two invariants; the second has the shorter counterexample
	found := call("check", "--seeds", seeds, "--profile", "classroom", "--nodes", "3", "--rule", "persist-vote=off")
	stories := strings.Split(found, "\n\n")[2:]
	if len(stories) != 2 {
		t.Fatalf("not two stories: %s", found)
	}
	for _, story := range stories {
		file := filepath.Join(t.TempDir(), "story.txt")
		if err := os.WriteFile(file, []byte(story), 0o600); err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(story, "# etcdscope run story.txt ")
		line, _, _ := strings.Cut(rest, "\n")
		flags := append([]string{file}, strings.Fields(line)...)
		promise, _, _ := strings.Cut(strings.TrimPrefix(story, "# "), ":")
		if out := call(append([]string{"run"}, flags...)...); !strings.Contains(out, "violation "+promise+" ") {
			t.Errorf("run does not break %s: %s", promise, out)
		}
		call(append([]string{"play"}, flags...)...)
	}
}

// TestWarnUncovered checks that a command and a fault that never occurred are reported.
func TestUntriedIsSaid(t *testing.T) {
	var out bytes.Buffer
	f := findings{out: &out, Coverage: fuzz.Coverage{Commands: map[string]int{}, Effects: map[string]int{}}}
	for _, name := range fuzz.Commands() {
		f.Commands[name] = 1
	}
	for _, name := range fuzz.FaultEffects() {
		f.Effects[name] = 1
	}
	if f.untried(); out.Len() > 0 {
		t.Errorf("everything happened, and yet: %s", &out)
	}
	delete(f.Commands, "defrag")
	delete(f.Effects, "fsync")
	f.untried()
	const want = "\nThis never happened, so nothing is known about it: defrag, an fsync went wrong.\n"
	if out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
