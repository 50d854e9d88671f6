package i18n

import (
	"slices"
	"strconv"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
)

// Runs is a number of runs.
func Runs(l Lang, n int) string { return Text("count.runs").In(l, "n", Number(n)) }

// ViolationCount says how many promises are broken, in the middle of a sentence.
func ViolationCount(l Lang, n int) string { return Text("count.promises").In(l, "n", Number(n)) }

// signs say what a fault has done in a run.
var signs = Texts("fault-effect.*")

// FaultEffect says what a fault has done, by its code in package fuzz.
func FaultEffect(l Lang, code string) string { return signs[code][l] }

// excuses are faults that may break promises, and excuseReasons say why.
var excuses, excuseReasons = Texts("exemption.*.fault"), Texts("exemption.*.why")

// Exemption says which fault may break promises, by its code in package fuzz, and why.
func Exemption(l Lang, code string) (fault, why string) {
	return excuses[code][l], excuseReasons[code][l]
}

// Problems is a number of things to fix.
func Problems(l Lang, n int) string { return Text("count.problems").In(l, "n", Number(n)) }

// counted is what the stories of package fuzz count to show what a rule is worth, and inMillis is what of it is a time.
var (
	counted  = Texts("counted.*")
	inMillis = []string{"answer", "leader", "told"}
)

// RuleBenefit says what a rule is worth: what a story counts with it and without. Below 0 is never.
func RuleBenefit(l Lang, name string, with, without int64) string {
	unit := ""
	if slices.Contains(inMillis, name) {
		unit = Text("missed.ms")[l]
	}
	number := func(n int64) string {
		if n < 0 {
			return Text("missed.never")[l]
		}
		return l.Pad() + strconv.FormatInt(n, 10) + unit
	}
	return locale.Format(Text("missed.compared")[l],
		"what", counted[name][l], "with", number(with), "without", number(without))
}

// without says what a story without its rule ends with, where that is no promise that is watched.
var without = Texts("without.*")

// RuleViolation says what goes wrong without a rule: v is the promise that its story breaks, or nil.
func RuleViolation(l Lang, rule string, v *invariant.Violation) string {
	text := without[rule][l]
	if v != nil {
		text = Violation(l, v)
	}
	return Text("missed.without")[l] + text
}

// RuleCoveredBy says that a rule makes a difference only where another one is off.
func RuleCoveredBy(l Lang, by string) string {
	return locale.Format(Text("missed.covered")[l], "rule", by)
}

// RuleKind says what is lost without a rule that is for safety, or without another one.
func RuleKind(l Lang, safety bool) string {
	if safety {
		return Text("missed.safety")[l]
	}
	return Text("missed.progress")[l]
}
