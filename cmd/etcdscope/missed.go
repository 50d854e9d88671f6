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

// missedWidth is that of the plainest terminal.
const missedWidth = 80

// missRules prints for each rule what becomes of a story without it: first those that keep a promise.
func (a *app) missRules() error {
	o, err := a.sessions()
	if err != nil {
		return err
	}
	stories, err := fuzz.RuleScenarios()
	if err != nil {
		return err
	}
	for _, safety := range []bool{true, false} {
		if _, err := fmt.Fprintf(a.out, "%s\n\n", i18n.RuleKind(a.words(), safety)); err != nil {
			return err
		}
		for _, r := range config.Rules() {
			if r.Safety != safety {
				continue
			}
			m, err := stories[slices.IndexFunc(stories,
				func(s fuzz.RuleScenario) bool { return s.Rule == r.Name })].Compare(o.Dir)
			if err != nil {
				return err
			}
			lines := append([]string{i18n.Rule(a.words(), r.Name)}, missed(a.words(), m)...)
			if _, err := fmt.Fprintf(a.out, "%s\n%s\n", r.Name, indented(lines)); err != nil {
				return err
			}
		}
	}
	return nil
}

// missed says what the rule of a story saves, or else what goes wrong without it.
func missed(l i18n.Lang, m *fuzz.Comparison) (lines []string) {
	if by := m.Config.Off; len(by) > 0 {
		lines = append(lines, i18n.RuleCoveredBy(l, by[0]))
	}
	if m.With.Metric != "" {
		return append(lines, i18n.RuleBenefit(l, m.With.Metric, m.With.Value, m.Without.Value))
	}
	return append(lines, i18n.RuleViolation(l, m.Rule, m.FirstViolation()))
}

// indented breaks lines where they are too long.
func indented(lines []string) string {
	const indent = "  "
	var b strings.Builder
	for _, line := range lines {
		for _, part := range frame.Wrap(frame.Safe(line), missedWidth-len(indent)) {
			b.WriteString(indent + part + "\n")
		}
	}
	return b.String()
}
