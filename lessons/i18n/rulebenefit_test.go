package i18n

import "testing"

func TestRuleBenefitText(t *testing.T) {
	both := func(what string, say func(Lang) string) {
		checkText(t, what, String{say(English), say(Chinese)})
	}
	for name := range metrics {
		for _, without := range []int64{-1, 3} {
			both(name, func(l Lang) string { return RuleBenefit(l, name, 2, without) })
		}
	}
	for rule := range failuresWithoutRule {
		both(rule, func(l Lang) string { return RuleViolation(l, rule, nil) })
	}
	both("covered", func(l Lang) string { return RuleCoveredBy(l, "vote-once") })
	both("safety", func(l Lang) string { return RuleKind(l, true) })
	both("progress", func(l Lang) string { return RuleKind(l, false) })
}
