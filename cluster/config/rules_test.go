package config_test

import (
	"testing"

	"etcdscope/cluster/config"
)

// TestRules checks that every rule has a unique name and a source, and that each tagged rule sets its own field of
// RuleSet. It catches missing, misspelled and duplicated tags.
func TestRules(t *testing.T) {
	names, fields := map[string]bool{}, map[config.RuleSet]string{}
	for _, r := range config.Rules() {
		if r.Name == "" || r.Source == "" || names[r.Name] {
			t.Errorf("%+v: want a source, and a name that is not taken", r)
		}
		names[r.Name] = true
		c := config.Config{Off: []string{r.Name}}
		set := c.RuleSet()
		if own := r.Off == nil; own != (set == config.RuleSet{}) || !own && fields[set] != "" {
			t.Errorf("%s sets no field of RuleSet, or the same field as %q", r.Name, fields[set])
		}
		fields[set] = r.Name
	}
	for _, name := range append([]string{
		config.RuleMajority, config.RulePreVote, config.RuleLogCheck, config.RuleCompareLastTerm, config.RuleNoop,
		config.RuleReadIndex, config.RuleReadIndexNewRound, config.RuleLeaderOnlyLeaseExpiry,
	}, config.LivenessRules...) {
		if !names[name] {
			t.Errorf("rule %q does not exist", name)
		}
	}
}
