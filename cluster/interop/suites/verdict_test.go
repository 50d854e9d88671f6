package suites

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// outcome is the result of a test or subtest. Greater is better.
type outcome int

const (
	failed        outcome = iota + 1
	subtestFailed         // failed because a subtest failed
	failsOnEtcd           // also fails against etcd
	skipped
	passed
)

// outcomes maps the full names of a test and its subtests to their results.
type outcomes map[string]outcome

var (
	begins = regexp.MustCompile(`(?m)^=== RUN +(\S+)$`)
	ends   = regexp.MustCompile(`(?m)^ *--- (PASS|FAIL|SKIP): (\S+) \(`)
	words  = map[string]outcome{"PASS": passed, "FAIL": failed, "SKIP": skipped}
)

// parseOutcomes parses the -test.v output of one test. A test that started but did not finish has failed. If the binary
// exited early, the top-level test has failed, because some subtests may not have started.
func parseOutcomes(test, log string, whole bool) outcomes {
	o := outcomes{test: failed}
	for _, m := range begins.FindAllStringSubmatch(log, -1) {
		o[m[1]] = failed
	}
	for _, m := range ends.FindAllStringSubmatch(log, -1) {
		o[m[2]] = words[m[1]]
	}
	for _, name := range o.with(failed) {
		for i := range name {
			if name[i] == '/' && o[name[:i]] == failed {
				o[name[:i]] = subtestFailed
			}
		}
	}
	if !whole {
		o[test] = failed
	}
	return o
}

// with returns the names of the tests with the given outcome.
func (o outcomes) with(end outcome) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(o)), func(name string) bool { return o[name] != end })
}

// better merges another attempt, keeping the better outcome for each name.
func (o outcomes) better(try outcomes) {
	for name, end := range try {
		o[name] = max(o[name], end)
	}
}

func TestOutcomes(t *testing.T) {
	const log = `=== RUN   TestA
=== RUN   TestA/one
=== RUN   TestA/two/deep
=== RUN   TestA/three
--- FAIL: TestA (0.00s)
    --- PASS: TestA/one (0.00s)
    --- FAIL: TestA/two/deep (0.00s)
    --- SKIP: TestA/three (0.00s)
`
	hung, _, _ := strings.Cut(log, "=== RUN   TestA/two")
	for _, c := range []struct {
		log   string
		whole bool
		want  outcomes
	}{
		{log, true, outcomes{"TestA": subtestFailed, "TestA/one": passed, "TestA/two/deep": failed, "TestA/three": skipped}},
		{hung, false, outcomes{"TestA": failed, "TestA/one": failed}},
		{"--- PASS: TestA (0.00s)\n", false, outcomes{"TestA": failed}},
		{"", true, outcomes{"TestA": failed}},
	} {
		if got := parseOutcomes("TestA", c.log, c.whole); !maps.Equal(got, c.want) {
			t.Errorf("got %v, want %v, of:\n%s", got, c.want, c.log)
		}
	}
}
