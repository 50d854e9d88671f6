package main

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/fuzz"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// wrapWidth is the width in columns at which reports are wrapped.
const wrapWidth = 80

// printRuleEffects runs each rule's scenario with and without the rule and prints the difference, safety rules first.
func (a *app) printRuleEffects() error {
	o, err := a.sessions()
	if err != nil {
		return err
	}
	scenarios, err := fuzz.RuleScenarios()
	if err != nil {
		return err
	}
	for _, safety := range []bool{true, false} {
		if _, err := fmt.Fprintf(a.out, "%s\n\n", i18n.RuleKind(a.outputLang(), safety)); err != nil {
			return err
		}
		for _, r := range config.Rules() {
			if r.Safety != safety {
				continue
			}
			m, err := scenarios[slices.IndexFunc(scenarios,
				func(s fuzz.RuleScenario) bool { return s.Rule == r.Name })].Compare(o.Dir)
			if err != nil {
				return err
			}
			lines := append([]string{i18n.Rule(a.outputLang(), r.Name)}, describeComparison(a.outputLang(), m)...)
			if _, err := fmt.Fprintf(a.out, "%s\n%s\n", r.Name, indented(lines)); err != nil {
				return err
			}
		}
	}
	return nil
}

// describeComparison describes the metric that a rule improves, or the violation that occurs without it.
func describeComparison(l i18n.Lang, m *fuzz.Comparison) (lines []string) {
	if issuer := m.Config.Off; len(issuer) > 0 {
		lines = append(lines, i18n.RuleCoveredBy(l, issuer[0]))
	}
	if m.With.Metric != "" {
		return append(lines, i18n.RuleBenefit(l, m.With.Metric, m.With.Value, m.Without.Value))
	}
	return append(lines, i18n.RuleViolation(l, m.Rule, m.FirstViolation()))
}

// indented wraps and indents lines.
func indented(lines []string) string {
	const indent = "  "
	var b strings.Builder
	for _, line := range lines {
		for _, part := range frame.Wrap(frame.Safe(line), wrapWidth-len(indent)) {
			b.WriteString(indent + part + "\n")
		}
	}
	return b.String()
}
