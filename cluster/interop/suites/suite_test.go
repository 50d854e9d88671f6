package suites

import (
	"context"
	"flag"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const (
	tries     = 3               // the suites are timing-sensitive
	timeLimit = 6 * time.Minute // per attempt; the slowest test takes 2 minutes
)

// suite is a third-party test suite. Each test runs in its own process.
type suite struct {
	program    string
	exceptions map[string]string // expected failures and their reasons
	longest    []string          // started first
	size       int               // number of tests and subtests, excluding exceptions

	// ours runs a test against the simulator. real, if not nil, runs it against etcd.
	ours, real func(t *testing.T, test string) (outcomes, string)
}

// run runs the tests, atOnce at a time.
func (s *suite) run(t *testing.T, atOnce int) {
	list, err := exec.CommandContext(t.Context(), s.program, "-test.list", "^Test").Output()
	check(t, err)
	tests := strings.Fields(string(list))
	slices.SortStableFunc(tests, func(a, b string) int { return slices.Index(s.longest, b) - slices.Index(s.longest, a) })
	var mu sync.Mutex
	var running sync.WaitGroup
	all, places := outcomes{}, make(chan struct{}, atOnce)
	for _, test := range tests {
		places <- struct{}{}
		running.Go(func() {
			defer func() { <-places }()
			t.Run(test, func(t *testing.T) {
				o := s.runWithRetries(t, test)
				mu.Lock()
				defer mu.Unlock()
				all.better(o)
			})
		})
	}
	running.Wait()
	s.summarize(t, all)
}

// runWithRetries runs a test, retrying on failure. A persistent failure must be an exception or also fail against etcd.
func (s *suite) runWithRetries(t *testing.T, test string) outcomes {
	best := outcomes{}
	var wrong []string
	var log string
	for try := 1; try == 1 || try <= tries && len(wrong) > 0; try++ {
		if try > 1 {
			t.Logf("TRY %d, because of %s:\n%s", try, strings.Join(wrong, ", "), excerpt(log))
		}
		var o outcomes
		o, log = s.ours(t, test)
		best.better(o)
		wrong = slices.DeleteFunc(best.with(failed), func(name string) bool { return s.exceptions[name] != "" })
	}
	var real outcomes
	if len(wrong) > 0 && s.real != nil {
		real, _ = s.real(t, test)
	}
	for _, name := range wrong {
		if real[name] == failed {
			t.Logf("EXCUSED: %s fails against etcd, too", name)
			best[name] = failsOnEtcd
		} else {
			t.Errorf("%s has failed %d times", name, tries)
		}
	}
	if t.Failed() {
		t.Log(excerpt(log))
	}
	return best
}

// summarize prints the totals. It checks that every exception failed and, in a full run, that no test is missing.
func (s *suite) summarize(t *testing.T, all outcomes) {
	good, both := len(all.with(passed)), len(all.with(failsOnEtcd))
	t.Logf("SUM of tests and subtests: %d passed, %d skip themselves, %d failed (%d must), %d fail against etcd, too",
		good, len(all.with(skipped)), len(all.with(failed)), len(s.exceptions), both)
	whole := !strings.Contains(flag.Lookup("test.run").Value.String(), "/")
	for name := range s.exceptions {
		if end, ran := all[name]; end != failed && (ran || whole) {
			t.Errorf("%s does not fail: take it out of the exceptions", name)
		}
	}
	if n := good + both + len(all.with(subtestFailed)); whole && (n < s.size || both > n/10) {
		t.Errorf("%d tests and subtests have passed, want about %d", good, s.size)
	}
}

// try runs one test once, in dir.
func (s *suite) try(t *testing.T, test, dir string, env []string, args ...string) (outcomes, string) {
	ctx, cancel := context.WithTimeout(t.Context(), timeLimit+time.Minute)
	defer cancel()
	args = append([]string{"-test.v", "-test.run", "^" + test + "$", "-test.timeout", timeLimit.String()}, args...)
	cmd := exec.CommandContext(ctx, s.program, args...)
	cmd.Dir, cmd.Env, cmd.WaitDelay = dir, append(os.Environ(), env...), 10*time.Second
	out, err := cmd.CombinedOutput()
	log := string(out)
	if err != nil {
		log += "\n" + err.Error()
	}
	return parseOutcomes(test, log, finalLine.Match(out)), log
}

// finalLine matches the line that a test binary prints when it completes.
var finalLine = regexp.MustCompile(`(?m)^(PASS|FAIL)$`)

// excerpt returns the parts of a log around the first error and at the end.
func excerpt(log string) string {
	lines := slices.DeleteFunc(strings.Split(log, "\n"), chatter.MatchString)
	first := max(0, slices.IndexFunc(lines, complaint.MatchString)-10)
	if lines = lines[first:]; len(lines) > 100 {
		lines = slices.Concat(lines[:60], []string{"..."}, lines[len(lines)-40:])
	}
	for i, line := range lines {
		lines[i] = "| " + line[:min(len(line), 300)]
	}
	return strings.Join(lines, "\n")
}

var (
	chatter   = regexp.MustCompile(`\tINFO\t|--- (PASS|SKIP)`)
	complaint = regexp.MustCompile(`Error Trace:|^panic:|--- FAIL|timed out|could not start`)
)
