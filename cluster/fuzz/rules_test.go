package fuzz

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// TestRules plays each scenario with and without its rule. With the rule, no invariant may be violated. Without it, the
// outcome must differ. Run it with -rewrite to update the outcomes, and review the diff.
func TestRules(t *testing.T) {
	files, err := filepath.Glob("rules/*")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no files in rules: %v", err)
	}
	for _, path := range effort.Sample(files, 4) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			head := d.Cmd
			for _, arg := range d.CmdArgs {
				head += " " + arg.String()
			}
			s, ok := parseRuleScenario(head + "\n" + d.Input + "\n----\n")
			if !ok {
				d.Fatalf(t, "%q is not a rule header", head)
			}
			m, err := s.Compare(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			on, off := m.With.String(), m.Without.String()
			if strings.Contains(on, "violated") {
				t.Errorf("%s: violation with all rules enabled:\n%s", d.Pos, on)
			}
			if on == off {
				t.Errorf("%s: %s makes no difference:\n%s", d.Pos, s.Rule, on)
			}
			if m.With.Metric == "" && strings.HasSuffix(i18n.RuleViolation(i18n.English, s.Rule, m.FirstViolation()), " ") {
				t.Errorf("%s: the catalog does not describe the effect of disabling %s", d.Pos, s.Rule)
			}
			return "with it:\n" + on + "without it:\n" + off
		})
	}
}

// TestEveryRuleHasAScenario also checks that a scenario has a metric exactly if its rule is not a safety rule.
func TestEveryRuleHasAScenario(t *testing.T) {
	all, err := RuleScenarios()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range config.Rules() {
		i := slices.IndexFunc(all, func(s RuleScenario) bool { return s.Rule == r.Name })
		if i < 0 {
			t.Errorf("%s has no scenario", r.Name)
			continue
		}
		counts := slices.ContainsFunc(all[i].Lines, func(line string) bool { return strings.HasPrefix(line, "count ") })
		if counts == r.Safety {
			t.Errorf("%s: safety rule = %t, but scenario has a metric = %t", r.Name, r.Safety, counts)
		}
	}
}
