package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// TestStarterRulesFailAsDescribed disables each rule of the short list, presses the keys that it suggests, and checks
// for the failure.
func TestStarterRulesFailAsDescribed(t *testing.T) {
	leaders := func(s *user) (n int) {
		for _, m := range s.m.session.View().Members {
			if m.IsLeader() {
				n++
			}
		}
		return n
	}
	broken := func(name string) func(s *user) bool {
		return func(s *user) bool {
			for _, v := range s.m.session.Violations() {
				if v.Name == name {
					return true
				}
			}
			return false
		}
	}
	plays := map[string]struct {
		keys []string // a space runs for a while
		ends func(s *user) bool
	}{
		"fsync":       {[]string{"c", " ", "X", "0", " "}, broken("durability")},
		"majority":    {[]string{"P", "c", " "}, broken("durable_quorum")},
		"vote-once":   {[]string{"x", "A", " "}, broken("election_safety")},
		"checkquorum": {[]string{"P", " "}, func(s *user) bool { return leaders(s) == 2 }},
		"forward-proposals": {[]string{"follower", "c", " "}, func(s *user) bool {
			return s.m.session.View().Ops[0].State != api.OpDone
		}},
	}
	for i := range i18n.StarterRules {
		r := &i18n.StarterRules[i]
		s := paused(t, config.Config{Seed: 3}, 80, 24)
		s.write("run 1s")
		s.press("B", string(rune('1'+i)))
		if got := s.text(); !strings.Contains(got, r.Steps.In(i18n.English)) || s.m.dialogs.Top() != nil {
			t.Errorf("%s is off, and nothing says what to press:\n%s", r.Name, got)
		}
		for _, key := range plays[r.Name].keys {
			switch key {
			case " ":
				s.write("run 2s")
			case "follower":
				key = "1"
				if s.m.session.View().LeaderID() == 1 {
					key = "2"
				}
				s.press(key)
			default:
				s.press(key)
			}
		}
		if !plays[r.Name].ends(s) {
			t.Errorf("without %s, %v breaks nothing:\n%s", r.Name, plays[r.Name].keys, s.text())
		}
	}
}
