package i18n

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"etcdscope/cluster/invariant"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/raft"
)

func TestEveryInvariantHasText(t *testing.T) {
	used := map[string]bool{}
	for _, info := range invariant.Names() {
		used[info.Name] = true
	}
	for _, found := range findInSource(t, "../../cluster/fuzz", `fail\("(\w+)"`) {
		used[found] = true
	}
	for name := range used {
		i18ntest.CheckSentence(t, Invariant(English, name), Invariant(Chinese, name))
	}
	checkAllUsed(t, invariants, used)
}

// findInSource returns the first submatch of every match of pattern in the Go files of dir.
func findInSource(t *testing.T, dir, pattern string) (all []string) {
	t.Helper()
	files, _ := filepath.Glob(dir + "/*.go")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range regexp.MustCompile(pattern).FindAllSubmatch(text, -1) {
			all = append(all, string(found[1]))
		}
	}
	return all
}

func TestEveryViolationHasText(t *testing.T) {
	seen := []invariant.Violation{}
	for b := range invariant.NumViolationKinds {
		if b != invariant.RaftAssertionFailed {
			seen = append(seen, invariant.Violation{
				Kind: b, Member: 2, Peer: 3, Client: 1, Term: 4, Index: 7, Rev: 5, Conflict: 6, N: 2, Total: 3, Text: "x",
			})
		}
	}
	for _, f := range scenarioTraceEvents(t) {
		if f.Kind == raft.TraceViolation {
			seen = append(seen, invariant.Violation{Kind: invariant.RaftAssertionFailed, Member: 2, Trace: f})
		}
	}
	for i := range seen {
		i18ntest.CheckSentence(t, Violation(English, &seen[i]), Violation(Chinese, &seen[i]))
	}
}
