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

// TestRules plays each story once with all rules in force and once without the rule that it is about. With them nothing
// is violated; without it something is, or clients are told something else, or members end with different keys. Rerun
// with -rewrite and read the difference.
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
				d.Fatalf(t, "%q is no rule", head)
			}
			m, err := s.Compare(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			on, off := m.With.String(), m.Without.String()
			if strings.Contains(on, "violated") {
				t.Errorf("%s: with all rules in force:\n%s", d.Pos, on)
			}
			if on == off {
				t.Errorf("%s: %s makes no difference:\n%s", d.Pos, s.Rule, on)
			}
			if m.With.Metric == "" && strings.HasSuffix(i18n.RuleViolation(i18n.English, s.Rule, m.FirstViolation()), " ") {
				t.Errorf("%s: package i18n does not say what goes wrong without %s", d.Pos, s.Rule)
			}
			return "with it:\n" + on + "without it:\n" + off
		})
	}
}

// TestEveryRuleHasAScenario wants a story for each rule. A rule that is no matter of safety has one that counts what it saves.
func TestEveryRuleHasAScenario(t *testing.T) {
	all, err := RuleScenarios()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range config.Rules() {
		i := slices.IndexFunc(all, func(s RuleScenario) bool { return s.Rule == r.Name })
		if i < 0 {
			t.Errorf("%s has no story", r.Name)
			continue
		}
		counts := slices.ContainsFunc(all[i].Lines, func(line string) bool { return strings.HasPrefix(line, "count ") })
		if counts == r.Safety {
			t.Errorf("%s is for safety: %t; its story counts: %t", r.Name, r.Safety, counts)
		}
	}
}
