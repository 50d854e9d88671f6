package fuzz

import (
	"fmt"
	"hash/fnv"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/scopetest/effort"
)

// TestGenerate compares a few generated runs, and a checksum of a thousand, with the recorded ones. They are compared
// across versions, so they must not change by accident.
func TestGenerate(t *testing.T) {
	datadriven.RunTest(t, "testdata/generate", func(t *testing.T, d *datadriven.TestData) string {
		var seed, nodes int
		var name string
		d.ScanArgs(t, "profile", &name)
		d.MaybeScanArgs(t, "nodes", &nodes)
		profile, err := ParseProfile(name)
		if err != nil {
			t.Fatal(err)
		}
		if d.Cmd == "run" {
			d.ScanArgs(t, "seed", &seed)
			r := Generate(uint64(seed), profile, nodes)
			return r.Text()
		}
		sum := fnv.New64a()
		for seed := range uint64(1000) {
			r := Generate(seed+1, profile, nodes)
			_, _ = sum.Write([]byte(r.Text()))
		}
		return fmt.Sprintf("%016x\n", sum.Sum64())
	})
}

// TestReplay executes the accepted lines of a run again. All must be accepted and produce the same history.
func TestReplay(t *testing.T) {
	for seed := range effort.Pick[uint64](6, 40, 40) {
		r := Generate(seed, Chaos, 0)
		first, err := r.Play()
		if err != nil {
			continue // other tests report panics
		}
		again, err := first.Run.Play()
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if len(again.Lines) != len(first.Lines) || again.Hash != first.Hash {
			t.Fatalf("seed %d: the replay differs\n%s", seed, first.Text())
		}
	}
}
