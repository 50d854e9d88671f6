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
func TestCounterexampleIsRunnable(t *testing.T) {
	call := func(args ...string) string {
		var out, errs bytes.Buffer
		if run(args, terminal{in: strings.NewReader(""), out: &out, err: &errs}) == exitUsage {
			t.Fatalf("%s: %s", strings.Join(args, " "), errs.String())
		}
		return out.String()
	}
	const seeds = "37" // violates two invariants; the second has the shorter counterexample
	found := call("check", "--seeds", seeds, "--faults", "classroom", "--nodes", "3", "--rule", "persist-vote=off")
	scenarios := strings.Split(found, "\n\n")[2:]
	if len(scenarios) != 2 {
		t.Fatalf("want two counterexamples: %s", found)
	}
	for _, counterexample := range scenarios {
		file := filepath.Join(t.TempDir(), "repro.txt")
		if err := os.WriteFile(file, []byte(counterexample), 0o600); err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(counterexample, "# etcdscope run repro.txt ")
		line, _, _ := strings.Cut(rest, "\n")
		flags := append([]string{file}, strings.Fields(line)...)
		invariant, _, _ := strings.Cut(strings.TrimPrefix(counterexample, "# "), ":")
		if out := call(append([]string{"run"}, flags...)...); !strings.Contains(out, "violation "+invariant+" ") {
			t.Errorf("run does not violate %s: %s", invariant, out)
		}
		call(append([]string{"play"}, flags...)...)
	}
}

// TestWarnUncovered checks that a command and a fault that never occurred are reported.
func TestWarnUncovered(t *testing.T) {
	var out bytes.Buffer
	f := findings{out: &out, Coverage: fuzz.Coverage{Commands: map[string]int{}, Effects: map[string]int{}}}
	for _, name := range fuzz.Commands() {
		f.Commands[name] = 1
	}
	for _, name := range fuzz.FaultEffects() {
		f.Effects[name] = 1
	}
	if f.warnUncovered(); out.Len() > 0 {
		t.Errorf("warning despite full coverage: %s", &out)
	}
	delete(f.Commands, "defrag")
	delete(f.Effects, "fsync")
	f.warnUncovered()
	const want = "\nNever occurred, and therefore untested: defrag, an fsync failed.\n"
	if out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
