package i18n

import "testing"

func TestEveryFaultEffectHasText(t *testing.T) {
	used := map[string]bool{}
	for _, code := range findInSource(t, "../../cluster/fuzz", `\n\t\{"(\w+)", (?:lost\(|func\(e )`) {
		used[code] = true
		checkText(t, "fault effect "+code, faultEffects[code])
	}
	checkAllUsed(t, faultEffects, used)
}

func TestEveryExemptionHasText(t *testing.T) {
	used := map[string]bool{}
	for _, code := range findInSource(t, "../../cluster/fuzz",
		`\n\t\{\s*"(\w+)",\s*(?:storageInvariants,|"(?:\w+ ?)+"(?: \+\s|,\s*func\(t ))`) {
		used[code] = true
		checkText(t, "exemption "+code, exemptFaults[code])
		checkText(t, "why "+code, exemptionReasons[code])
	}
	checkAllUsed(t, exemptFaults, used)
}

func TestViolationCount(t *testing.T) {
	for n, want := range map[int]string{1: "1 invariant", 2: "2 invariants"} {
		if got := ViolationCount(English, n); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	if got := Text("check.breaks").In(Chinese, "invariants", ViolationCount(Chinese, 2),
		"runs", RunCount(Chinese, 6)); got !=
		"6 次运行，违反了 2 个不变量：" {
		t.Errorf("%q", got)
	}
}
