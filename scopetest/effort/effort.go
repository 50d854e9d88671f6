// Package effort scales this repository's randomized and exhaustive tests with one setting.
//
// The environment variable ETCDSCOPE_EFFORT selects a level:
//
//	quick  the default: a sample small enough to run after every edit
//	gate   what .ci/run uses to accept a change
//	full   what .ci/run full uses for the nightly soak tests
//
// The -rewrite flag raises quick to gate, so that it regenerates all golden files and not just a sample.
//
// Seeded tests start from the seed in ETCDSCOPE_SEED, or from 0 if it is not set. Both variables are read on every
// call, so that the go command's test cache sees that a result depends on them.
package effort

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"testing"
)

// Pick returns the argument for the current level. It panics if ETCDSCOPE_EFFORT names no level, so that a typo cannot
// turn a soak test into a quick one.
func Pick[T any](quick, gate, full T) T {
	switch level := os.Getenv("ETCDSCOPE_EFFORT"); level {
	case "", "quick":
		if flagValue("rewrite") == "true" {
			return gate
		}
		return quick
	case "gate":
		return gate
	case "full":
		return full
	default:
		panic(fmt.Sprintf("ETCDSCOPE_EFFORT is %q; want quick, gate or full", level))
	}
}

// Quick reports whether the level is quick.
func Quick() bool { return Pick(true, false, false) }

// Sample returns every nth item, starting with the first, at the quick level, and all items at the other levels.
func Sample[S ~[]E, E any](items S, n int) S {
	if !Quick() {
		return items
	}
	var sample S
	for i := 0; i < len(items); i += n {
		sample = append(sample, items[i])
	}
	return sample
}

// Seed returns the first seed that a seeded test should use. It panics if ETCDSCOPE_SEED is not an unsigned integer.
func Seed() uint64 {
	text := os.Getenv("ETCDSCOPE_SEED")
	if text == "" {
		return 0
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		panic(fmt.Sprintf("ETCDSCOPE_SEED is %q; want an unsigned integer", text))
	}
	return seed
}

// QuickChecks limits rapid.Check to n cases, instead of its usual 100, until t ends. It has an effect only at the quick
// level, and only if the number of cases was not set explicitly. The limit applies to the whole process, so t must not
// be a parallel test.
func QuickChecks(t testing.TB, n int) {
	t.Helper()
	checks := flag.Lookup("rapid.checks")
	if checks == nil {
		t.Fatal("effort.QuickChecks: the test does not import pgregory.net/rapid")
	}
	before := checks.Value.String()
	if !Quick() || before != "100" {
		return
	}
	set := func(value string) {
		if err := checks.Value.Set(value); err != nil {
			t.Fatal(err)
		}
	}
	set(strconv.Itoa(n))
	t.Cleanup(func() { set(before) })
}

// Main is a TestMain for packages whose tests run many simulations. It makes the garbage collector run less often,
// which saves about a fifth of the CPU time, because simulations allocate quickly but keep little alive. Benchmarks and
// an explicit GOGC are not affected.
func Main(m *testing.M) {
	flag.Parse()
	if os.Getenv("GOGC") == "" && flagValue("test.bench") == "" {
		debug.SetGCPercent(400)
	}
	m.Run()
}

// flagValue returns the value of a command-line flag, or "" if the flag is not defined.
func flagValue(name string) string {
	if f := flag.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}
