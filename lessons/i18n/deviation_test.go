package i18n

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/i18ntest"
)

// maxDeviationColumns is the space for one deviation in a terminal of 80 columns.
const maxDeviationColumns = 76

func TestEveryDeviationHasText(t *testing.T) {
	c := config.Config{Flags: config.Flags{LeaseCheckpoint: true}}
	for _, r := range config.Rules() {
		c.Off = []string{r.Name}
		u := explain.Deviation{DisabledRules: c.DisabledEtcdRules()}
		en, zh := Deviation(English, u, 1), Deviation(Chinese, u, 1)
		if !c.EnabledInEtcd(r.Name) {
			if en != "" || zh != "" {
				t.Errorf("etcd does not follow %s: %q, %q", r.Name, en, zh)
			}
			continue
		}
		if en == "" || zh == "" || strings.Contains(en, r.Name) && strings.Contains(r.Name, "-") {
			t.Errorf("%s has no description: %q, %q", r.Name, en, zh)
		}
		if max(columns(en), columns(zh)) > maxDeviationColumns {
			t.Errorf("%s does not fit in %d columns: %q, %q", r.Name, maxDeviationColumns, en, zh)
		}
		i18ntest.CheckSpacing(t, zh)
	}
	for _, rule := range deviationOrder {
		if config.ValidateRule(rule) != nil {
			t.Errorf("%s is not a rule", rule)
		}
	}
}

func TestDeviationOfSeveralRules(t *testing.T) {
	paper, timers := explain.Deviation{DisabledRules: config.RulesNotInPaper}, Text("deviation-more.timers")
	for _, c := range []struct {
		u      explain.Deviation
		most   int
		en, zh string
	}{
		{
			paper, 1, `Rules of etcd are off: "a leader without a quorum steps down" and 5 more.`,
			"关掉了 etcd 的规则：失去 quorum 的 Leader 退位；还有 5 条。",
		},
		{
			explain.Deviation{DisabledRules: []string{"fsync", "prevote"}, ShortTimeout: true},
			2,
			`Rules of etcd are off: "members wait for fsync", "elections start with PreVote".`,
			"关掉了 etcd 的规则：节点等待 fsync 完成；选举前先做 PreVote。",
		},
		{explain.Deviation{ShortTimeout: true}, 1, timers[English], timers[Chinese]},
		{explain.Deviation{}, 1, "", ""},
	} {
		if en, zh := Deviation(English, c.u, c.most), Deviation(Chinese, c.u, c.most); en != c.en || zh != c.zh {
			t.Errorf("%v: %q, %q", c.u, en, zh)
		}
	}
}
