package i18n

import (
	"slices"
	"strconv"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
)

// RunCount returns a count of runs, such as "3 runs".
func RunCount(l Lang, n int) string { return Text("count.runs").In(l, "n", Number(n)) }

// ViolationCount returns a count of violated invariants, such as "2 invariants".
func ViolationCount(l Lang, n int) string { return Text("count.invariants").In(l, "n", Number(n)) }

var faultEffects = Texts("fault-effect.*")

// FaultEffect describes an observed effect of a fault, given its code in package fuzz.
func FaultEffect(l Lang, code string) string { return faultEffects[code][l] }

var exemptFaults, exemptionReasons = Texts("exemption.*.fault"), Texts("exemption.*.why")

// Exemption describes a fault that Raft is not designed to tolerate, and why violations caused by it are not failures.
// The fault is identified by its code in package fuzz.
func Exemption(l Lang, code string) (fault, why string) {
	return exemptFaults[code][l], exemptionReasons[code][l]
}

// ProblemCount returns a count of problems, such as "1 problem".
func ProblemCount(l Lang, n int) string { return Text("count.problems").In(l, "n", Number(n)) }

// metrics names what package fuzz measures with and without a rule. timeMetrics lists those that are durations.
var (
	metrics     = Texts("counted.*")
	timeMetrics = []string{"answer", "leader", "told"}
)

// RuleBenefit compares the value of a metric with and without a rule. Times are in milliseconds, and a negative value
// means never.
func RuleBenefit(l Lang, name string, with, without int64) string {
	unit := ""
	if slices.Contains(timeMetrics, name) {
		unit = Text("missed.ms")[l]
	}
	number := func(n int64) string {
		if n < 0 {
			return Text("missed.never")[l]
		}
		return l.Pad() + strconv.FormatInt(n, 10) + unit
	}
	return locale.Format(Text("missed.compared")[l],
		"what", metrics[name][l], "with", number(with), "without", number(without))
}

// failuresWithoutRule describes the consequences of switching a rule off that no invariant detects.
var failuresWithoutRule = Texts("without.*")

// RuleViolation describes what goes wrong without a rule. v is the violation in its counterexample, or nil if there is
// none.
func RuleViolation(l Lang, rule string, v *invariant.Violation) string {
	text := failuresWithoutRule[rule][l]
	if v != nil {
		text = Violation(l, v)
	}
	return Text("missed.without")[l] + text
}

// RuleCoveredBy returns a sentence saying that disabling a rule has no effect unless a second rule, named by the
// argument by, is also disabled.
func RuleCoveredBy(l Lang, by string) string {
	return locale.Format(Text("missed.covered")[l], "rule", by)
}

// RuleKind describes what is lost without a safety rule or, if safety is false, without a progress rule.
func RuleKind(l Lang, safety bool) string {
	if safety {
		return Text("missed.safety")[l]
	}
	return Text("missed.progress")[l]
}
