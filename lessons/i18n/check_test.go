package i18n

import "testing"

// TestEverySignHasItsWords finds what package fuzz counts, and what it excuses.
func TestEverySignHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for _, code := range inSource(t, "../../cluster/fuzz", `\n\t\{"(\w+)", (?:lost\(|func\(e )`) {
		used[code] = true
		clean(t, "sign "+code, signs[code])
	}
	stale(t, signs, used)
}

// TestEveryExcuseHasItsWords finds what package fuzz excuses.
func TestEveryExcuseHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for _, code := range inSource(t, "../../cluster/fuzz",
		`\n\t\{\s*"(\w+)",\s*(?:storageInvariants,|"(?:\w+ ?)+"(?: \+\s|,\s*func\(t ))`) {
		used[code] = true
		clean(t, "excuse "+code, excuses[code])
		clean(t, "why "+code, excuseReasons[code])
	}
	stale(t, excuses, used)
}

// TestPromisesAreCounted agrees a verb with its number.
func TestPromisesAreCounted(t *testing.T) {
	for n, want := range map[int]string{1: "1 invariant", 2: "2 invariants"} {
		if got := ViolationCount(English, n); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	if got := Text("check.breaks").In(Chinese, "promises", ViolationCount(Chinese, 2), "runs", Runs(Chinese, 6)); got !=
		"6 次运行，违反了 2 个不变量：" {
		t.Errorf("%q", got)
	}
}
