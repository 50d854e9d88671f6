// Package budgettest checks in tests that untrusted input stays within the memory budget. It also works under js/wasm.
package budgettest

import (
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
)

// Within calls f and fails the test if the Go runtime had to grow beyond budget.Total for it. Garbage does not count,
// because the collector is told to stay below that limit. The test must not be parallel.
func Within(t testing.TB, f func()) {
	t.Helper()
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(budget.Total / 2))
	before := reserved()
	f()
	if after := reserved(); after > before && after > budget.Total {
		t.Fatalf("the process grew from %d to %d MiB", before>>20, after>>20)
	}
}

// reserved returns the bytes that the runtime has mapped. It never decreases, so it also reveals a peak that is over.
func reserved() uint64 {
	all := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
	metrics.Read(all)
	return all[0].Value.Uint64()
}

// Scripts returns short scripts for a three-member cluster that ask for gigabytes, each in a different way. The
// cheapest to refuse come first.
func Scripts() []string {
	const large, start = "put k v --val-size 10485760", "run 2s\n"
	const value = "put k v --val-size 1500000\nrun 1s\n"
	gets := "(then " + strings.Repeat("get k; ", 22) + "get k); "
	return []string{
		"txn then " + strings.Repeat(large+"; ", 100) + "get k\n",
		start + value + "txn then " + strings.Repeat(gets, 22) + "get k\nrun 1s\n",
		strings.Repeat(large+"\n", 400),
		start + strings.Repeat(large+" --tag t\nrun 1ms\n", 400),
		start + strings.Repeat("put k v --val-size 1500000\n", 2000) + "run 10s\n",
		start + value + strings.Repeat("put k --ignore-value\n", 3000) + "run 10s\n",
		start + "flag quota-backend-bytes -1\n" + strings.Repeat(value, 300),
		start + strings.Repeat("goto 2s\n"+strings.Repeat(value, 4), 60),
	}
}

// Mutate returns a variant of script in which some lines are repeated, dropped or taken from other Scripts. It stands
// in for the fuzzing engine, which does not run under js/wasm.
func Mutate(script string, seed uint64) string {
	all, drawn := Scripts(), uint64(0)
	below := func(n int) int {
		drawn++
		return int(clock.InRange(clock.Rand(seed, clock.ForElection, 0, 0, drawn), 0, int64(n-1)))
	}
	lines := slices.Collect(strings.Lines(script))
	for range 1 + below(4) {
		other := slices.Collect(strings.Lines(all[below(len(all))]))
		from, at := below(len(other)), below(len(lines))
		piece := other[from:min(len(other), from+1+below(3))]
		lines = slices.Replace(lines, at, at+below(len(lines)-at), slices.Repeat(piece, 1+below(200))...)
	}
	return strings.Join(lines, "")
}
